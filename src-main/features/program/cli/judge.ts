import { createInterface } from 'node:readline';
import type { Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { faultError } from '#broker/cluster/fault/model/fault-errors.ts';
import { awaitVerdict, VERDICT_TIMEOUT_MS } from '#broker/observe/program/index.ts';
import type { WatchedProgram } from '#broker/observe/program/model/program.ts';
import { DEFAULT_PATIENCE_MS } from '#broker/observe/verdict/model/evidence.ts';
import { millis } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { facts, table } from '#cli/format/table.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';

const HELP = `
Each line of the input is a question, and the end of the input ends the watch:
  verdict   what became of the program's messages since the watch began; an empty line asks the same
  answers   what it answered to each delivery: ack, nak and its delay, term`;

/** How long a program that has just connected may take to appear in the topic `program.list`. */
const LISTED_MS = 2_000;

interface Watch {
  program: string;
  from: number;
  patienceMs: number;
}

export function judgeCommand(command: Command, cli: () => Cli): void {
  command
    .option('--patience <time>', 'how long the program may take to send a message again (default: 8s)', millis)
    .addHelpText('after', HELP)
    .action((program: string, { patience = DEFAULT_PATIENCE_MS }: { patience?: number }) =>
      withLab(cli(), async (lab) => {
        const { out, interrupt } = cli();
        const stops = (['program.ledger', 'program.list'] as const).map((name) =>
          lab.host.watch(name, null, () => undefined),
        );
        const stop = () => stops.forEach((each) => each());
        await Promise.all([valueOf(lab, 'program.ledger', null), valueOf(lab, 'program.list', null)]);
        const watch = { program, from: Date.now(), patienceMs: patience };
        interrupt.endWithReader();
        out.item({ watching: program }, () => `Watching ${program}. Press Enter for the verdict.`);
        const lines = createInterface(process.stdin);
        const serve = async () => {
          for await (const line of lines) {
            await answer(line.trim(), watch, lab, cli()).catch((thrown: unknown) => {
              const error = toErrorData(thrown, 'judge');
              out.item({ error }, () => [error.message, error.help]);
            });
          }
        };
        await Promise.race([serve(), interrupt.requested(), lab.lost]).finally(() => {
          lines.close();
          stop();
        });
      }),
    );
}

async function answer(question: string, { program, from, patienceMs }: Watch, lab: Lab, { out }: Cli): Promise<void> {
  if (!['', 'verdict', 'answers'].includes(question))
    throw commandError('bad-input', { name: 'judge', issues: ['write verdict or answers'] });
  await requireWatched(program, lab);
  if (question === 'answers') {
    const answers = await lab.host.call('program.answers', { program, from });
    const columns = ['Message', 'Delivery', 'Answer', 'Delay'].map((title) => ({ title }));
    const rows = answers.map((item) => [
      `${item.stream} #${item.sequence}`,
      String(item.delivery),
      item.answer ?? '–',
      formatLength(item.delayMs),
    ]);
    return out.item({ answers }, () => table(columns, rows));
  }
  const asked = { programs: [program], from, patienceMs, timeoutMs: VERDICT_TIMEOUT_MS };
  const verdict = await awaitVerdict(asked, (period) => lab.host.call('program.verdict', period));
  const { published, taken, lost, storedTwice, handledTwice, open } = verdict;
  const figures = {
    Published: published,
    Taken: taken,
    Lost: lost,
    'Stored twice': storedTwice,
    'Handled twice': handledTwice,
    Open: open,
  };
  out.item({ verdict }, () => [
    ...facts(Object.entries(figures).map(([name, count]) => [name, String(count)])),
    ...verdict.mistakes.map(({ did }) => did),
    ...verdict.unknown,
  ]);
}

/**
 * Throws if Jetlab has not observed the program. Without observations, the verdict would always be that no harm was
 * done.
 */
async function requireWatched(name: string, { host }: Lab): Promise<void> {
  let all: WatchedProgram[] = [];
  const listed = Promise.withResolvers<void>();
  const timer = setTimeout(listed.resolve, LISTED_MS);
  const stop = host.watch('program.list', null, (programs) => {
    all = programs.filter(({ notWatched }) => notWatched === null);
    if (all.some((program) => program.name === name)) listed.resolve();
  });
  await listed.promise;
  clearTimeout(timer);
  stop();
  const known = all.map((program) => program.name);
  if (!known.includes(name)) throw faultError('program-unknown', { name, known });
}
