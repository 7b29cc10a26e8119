import type { Command } from 'commander';
import { formatCount } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { WatchedProgram } from '#broker/observe/program/model/program.ts';
import type { Cli } from '#cli/cli.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';
import { waitFor, withLab, type Lab } from '#cli/lab.ts';
import { valueOf } from '#cli/lab.ts';
import { addRunCommands, runnerLines } from './run-programs.ts';

export function programsCommand(command: Command, cli: () => Cli): void {
  addRunCommands(command, cli);
  command
    .option('-f, --follow', 'keep watching, and say what each gap did to the messages of a program')
    .action((options: { follow?: boolean }) =>
      withLab(cli(), async (lab) => {
        cli().interrupt.endWithReader();
        const stop = options.follow ? follow(lab, cli()) : null;
        const isMeasured = (all: WatchedProgram[]) =>
          all.every(({ perSecond, nodes }) => perSecond !== null || nodes.length === 0);
        const programs = await waitFor(lab, 'program.list', null, isMeasured, {
          what: 'Measuring the programs',
          withinMs: 30_000,
        });
        const ofProject = await valueOf(lab, 'runner.list', null);
        const lines = (style: Style) => [
          ...(ofProject.length > 0 ? [...runnerLines(ofProject, style), ''] : []),
          ...programLines(programs, style),
        ];
        if (stop === null) return cli().out.answer(programs, lines);
        cli().out.item({ programs }, lines);
        await Promise.race([cli().interrupt.requested(), lab.lost]).finally(stop);
      }),
    );
}

/**
 * Prints the description of each gap (a period in which a program's publishes got no ack) when it ends, and again when
 * more is known about it.
 */
function follow(lab: Lab, { out }: Cli): () => void {
  const reported = new Map<string, string | null>();
  return lab.host.watch('program.list', null, (programs) => {
    for (const { name, story, gaps } of programs) {
      if (story === null || story === reported.get(name) || gaps.at(-1)?.endedAt === null) continue;
      reported.set(name, story);
      out.item({ program: name, gap: gaps.at(-1), story }, () => story);
    }
  });
}

function programLines(programs: readonly WatchedProgram[], style: Style): string[] {
  if (programs.length === 0) return ['No program is connected. `jetlab connect` shows how to connect one.'];
  const figures = [
    'Publishes/s',
    'Answers/s',
    'To the ack',
    'Taken/s',
    'Acked/s',
    'Received/s',
    'Replies/s',
    'Reconnects',
  ];
  const rows = programs.map(
    ({ name, language, nodes, notWatched, perSecond, otherPerSecond, answerMs, reconnects }) => {
      const rates = notWatched === null ? { ...perSecond, ...otherPerSecond } : null;
      const rate = (count: number | undefined) => formatCount(count ?? null);
      return [
        style.strong(name),
        language ?? '–',
        [...new Set(nodes)].join(' ') || 'gone',
        rate(rates?.published),
        rate(rates?.answered),
        formatLength(answerMs?.median ?? null),
        rate(rates?.taken),
        rate(rates?.acked),
        rate(rates?.received),
        rate(rates?.replied),
        formatCount(reconnects),
      ];
    },
  );
  const columns = [
    ...['Program', 'Client', 'Nodes'].map((title) => ({ title })),
    ...figures.map((title) => ({ title, align: 'right' as const })),
  ];
  const notes = programs.flatMap(({ name, notWatched, story }) =>
    notWatched === null ? (story ?? []) : `${name}: ${notWatched}`,
  );
  return [...table(columns, rows), ...(notes.length > 0 ? ['', ...notes] : [])];
}
