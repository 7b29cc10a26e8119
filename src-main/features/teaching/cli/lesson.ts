import { basename } from 'node:path';
import type { Command } from 'commander';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import type { FileProblem } from '#basics/yaml/file-problem.ts';
import type { Cli } from '#cli/cli.ts';
import { CONFIRM_STOP, confirmFaults } from '#cli/confirm-stop.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { valueOf, withLab } from '#cli/lab.ts';
import { OutputFile } from '#cli/output-file.ts';
import { readTextFile } from '#cli/text-file.ts';
import { stopsReplicas } from '../model/lesson/node-stops.ts';
import { driveLesson } from '../service/lesson/drive-lesson.ts';
import { drivenLines, lessonLines, problemLines, stepLines } from './format-lesson.ts';

export function lessonCommand(lesson: Command, cli: () => Cli): void {
  lesson
    .command('list')
    .description('list the lessons and the progress of the chosen learner')
    .action(() =>
      withLab(cli(), async (lab) => {
        const lessons = await valueOf(lab, 'lesson.list', null);
        cli().out.answer(lessons, (style) => lessonLines(lessons, style));
      }),
    );

  lesson
    .command('check <file>')
    .description('check a lesson file and show its errors; needs no lab')
    .action(async (path: string) => {
      const { parseLesson } = await import('../service/lesson/file/parse-lesson.ts');
      const { file, problems } = parseLesson(readTextFile(path, SMALL_FILE));
      cli().out.answer({ file: path, id: file?.id ?? null, problems: problems as FileProblem[] }, (style) =>
        file === null
          ? problemLines(path, problems, style)
          : [`${path} is a valid lesson: ${file.title}, ${file.steps.length} steps.`],
      );
      if (file === null) process.exitCode = EXIT.fail;
    });

  lesson
    .command('run <id>')
    .description('run a whole lesson: do every step, check every condition, and restore the lab')
    .requiredOption('--auto', 'let Jetlab do all the steps, without questions')
    .option(...CONFIRM_STOP)
    .action((id: string, { confirm }: { confirm?: string }) =>
      withLab(cli(), async (lab) => {
        const { out } = cli();
        const stops = (await valueOf(lab, 'lesson.list', null)).find((item) => item.id === id)?.stops;
        if (stops) await confirmFaults(lab, cli(), { cause: stopsReplicas('lesson'), stops }, confirm);
        const driven = await Promise.race([
          driveLesson(lab.host, id, (step) => {
            if (!out.isJson) out.lines(stepLines(step, out.style));
          }),
          lab.lost,
        ]);
        out.answer(driven, (style) => drivenLines(driven, style));
      }),
    );

  lesson
    .command('progress [file]')
    .description('write the progress of the chosen learner to a file for the teacher; replaces only a progress file')
    .action((path: string | undefined) =>
      withLab(cli(), async (lab) => {
        const { file, text } = await lab.host.call('lesson.progress', null);
        const own = { test: (old: string) => JSON.parse(old).jetlab === 'progress' };
        new OutputFile(path ?? file, { name: 'a progress file', own }).write(text);
        cli().out.answer({ file: path ?? file }, () => [`Wrote ${path ?? file}.`]);
      }),
    );

  lesson
    .command('sheet [files...]')
    .description('print a table of all learners, or of those whose progress files are given')
    .option('--html', 'print a page instead of CSV')
    .action((paths: string[], { html = false }: { html?: boolean }) =>
      withLab(cli(), async (lab) => {
        const files = paths.map((path) => ({ name: basename(path), text: readTextFile(path, SMALL_FILE) }));
        const sheet = await lab.host.call('lesson.sheet', { format: html ? 'html' : 'csv', files });
        cli().out.document(sheet, sheet.text);
      }),
    );
}
