import type { Command } from 'commander';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import type { Cli } from '#cli/cli.ts';
import { CONFIRM_STOP, confirmFaults } from '#cli/confirm-stop.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { valueOf, withLab } from '#cli/lab.ts';
import { OutputFile } from '#cli/output-file.ts';
import { readTextFile } from '#cli/text-file.ts';
import { stopsReplicas } from '../model/lesson/node-stops.ts';
import { lectureLines, trialLines } from './format-lecture.ts';
import { problemLines } from './format-lesson.ts';

export function lectureCommand(lecture: Command, cli: () => Cli): void {
  lecture
    .command('list')
    .description('list the lectures, and how long the lab needs for them on this machine')
    .action(() =>
      withLab(cli(), async (lab) => {
        const lectures = await valueOf(lab, 'lecture.list', null);
        cli().out.answer(lectures, (style) => lectureLines(lectures, style));
      }),
    );

  lecture
    .command('check <file>')
    .description('check a lecture file and show its errors; needs no lab')
    .action(async (path: string) => {
      const { parseLecture } = await import('../service/lecture/lecture-files.ts');
      const { file, problems } = parseLecture(readTextFile(path, SMALL_FILE));
      cli().out.answer({ file: path, id: file?.id ?? null, problems }, (style) =>
        file === null
          ? problemLines(path, problems, style, 'lecture')
          : [`${path} is a valid lecture: ${file.title}, ${file.scenes.length} scenes.`],
      );
      if (file === null) process.exitCode = EXIT.fail;
    });

  lecture
    .command('try <id>')
    .description('play every scene as fast as the lab allows, and say how long each takes on this machine')
    .option('--scene <id>', 'only this scene')
    .option('--rounds <n>', 'how often to play it', '1')
    .option(...CONFIRM_STOP)
    .action(
      (id: string, { scene = null, rounds, confirm }: { scene?: string | null; rounds: string; confirm?: string }) =>
        withLab(cli(), async (lab) => {
          const stops = (await valueOf(lab, 'lecture.list', null)).find((item) => item.id === id)?.stops;
          if (stops) await confirmFaults(lab, cli(), { cause: stopsReplicas('lecture'), stops }, confirm);
          if (!cli().out.isJson)
            cli().out.remark('Playing the scenes. The result comes at the end, which can take minutes.');
          const trial = await Promise.race([
            lab.host.call('lecture.try', { id, scene, rounds: Number(rounds) }),
            lab.lost,
          ]);
          cli().out.answer(trial, (style) => trialLines(trial, style));
          if (trial.scenes.some(({ failure }) => failure !== null)) process.exitCode = EXIT.fail;
        }),
    );

  lecture
    .command('save <id> <file>')
    .description('write a lecture to a file for another machine; replaces only a file of this lecture')
    .action((id: string, path: string) =>
      withLab(cli(), async (lab) => {
        const known = (await valueOf(lab, 'lecture.list', null)).find((item) => item.id === id);
        const { text } = await lab.host.call('lecture.read', { file: known?.file ?? `${id}.yaml` });
        const { parseLecture } = await import('../service/lecture/lecture-files.ts');
        const own = { test: (old: string) => old === text || parseLecture(old).file?.id === id };
        new OutputFile(path, { name: `the lecture ${id}`, own }).write(text);
        const states = known?.states ?? [];
        cli().out.answer({ file: path, states }, () => [
          `Wrote ${path}.`,
          ...(states.length === 0 ? [] : [`It does not contain the saved lab states ${states.join(', ')}.`]),
        ]);
      }),
    );

  lecture
    .command('add <file>')
    .description('add a lecture file to the workspace')
    .option('--replace', 'replace the lecture with the same id')
    .action((path: string, { replace = false }: { replace?: boolean }) =>
      withLab(cli(), async (lab) => {
        const added = await lab.host.call('lecture.save', { text: readTextFile(path, SMALL_FILE), replace });
        cli().out.answer(added, (style) =>
          added.at === 'kept'
            ? [`Added the lecture ${added.id}.`]
            : problemLines(path, added.problems, style, 'lecture'),
        );
        if (added.at === 'refused') process.exitCode = EXIT.fail;
      }),
    );
}
