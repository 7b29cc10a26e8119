import { Option, type Command } from 'commander';
import { formatDateAndClock } from '#basics/text/elapsed.ts';
import { integer, timeOf } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { withLab, type Lab } from '#cli/lab.ts';
import { WITH_SECRETS } from '../model/masked-secrets.ts';
import { exportRange } from './export-messages.ts';
import { follow } from './follow-messages.ts';
import { print, PAGE, type Options, type Range } from './message-range.ts';
import { search } from './search-messages.ts';

const USUAL_LAST = 10;
export function messagesCommand(command: Command, cli: () => Cli): void {
  const sequence = integer(1, Number.MAX_SAFE_INTEGER);
  const ranges = ['from', 'to', 'since', 'until'];
  command
    .hook('preAction', () => requireStream(command))
    .hook('preAction', () => requireOrdered(command))
    .option(
      '--last <n>',
      `the newest messages (default: ${USUAL_LAST}, unless you give a range or export)`,
      integer(0, 1_000_000),
    )
    .addOption(new Option('--from <seq>', 'the first sequence').argParser(sequence).conflicts('since'))
    .addOption(new Option('--to <seq>', 'the last sequence').argParser(sequence).conflicts('until'))
    .option('--since <time>', 'stored at or after this time: 14:30, 2026-11-21, or 2h for two hours ago', timeOf)
    .option('--until <time>', 'stored before this time', timeOf)
    .option('--subject <subject>', 'only this subject; wildcards are allowed')
    .addOption(
      new Option(
        '--search <text>',
        'only messages with this text in the payload or the value of a header, in any case; without a stream, in all streams and buckets, and in subjects too; not with --last, --from, --to, --follow or --export',
      ).conflicts(['last', 'from', 'to', 'follow', 'export']),
    )
    .addOption(
      new Option('-f, --follow', 'then show new messages until you press Ctrl C').conflicts(['to', 'until', 'export']),
    )
    .addOption(
      new Option('--export <format>', 'write a file to standard output; the window can import ndjson').choices([
        'ndjson',
        'csv',
      ]),
    )
    .option(...WITH_SECRETS)
    .action((stream: string | undefined, options: Options) =>
      withLab(cli(), async (lab) => {
        cli().interrupt.endWithReader();
        remarkTimes(cli(), options);
        if (stream === undefined || options.search !== undefined)
          return search(lab, cli(), stream ?? null, options.search ?? '', options);
        const isWhole = options.export !== undefined || ranges.some((name) => name in options);
        const { state, config } = await lab.host.call('stream.get', { name: stream });
        const range = await rangeOf(lab, stream, state, { ...(isWhole ? {} : { last: USUAL_LAST }), ...options });
        if (options.export !== undefined)
          return exportRange(lab, cli(), range, options.export, options.withSecrets === true);
        const deletesAcked = config.retention === 'workqueue' || config.retention === 'interest';
        if (options.follow) return follow(lab, cli(), range, { lastTime: state.last_ts, deletesAcked });
        if ((await print(lab, cli(), range)) === 0 && options.last !== 0)
          cli().out.remark(`${stream} has no such message.`);
      }),
    );
}

function requireStream(command: Command): void {
  if (command.args.length === 0 && command.opts<Options>().search === undefined)
    command.error("error: missing required argument 'stream'", { code: 'commander.missingArgument' });
}

/**
 * Refuses a range that ends before it begins. Its empty result would wrongly suggest that the stream has no such
 * messages.
 */
function requireOrdered(command: Command): void {
  const { from = 0, to = Infinity, since = -Infinity, until = Infinity } = command.opts<Options>();
  const refuse = (text: string) => command.error(`error: ${text}`, { code: 'commander.conflictingOption' });
  if (from > to) refuse(`--from ${from} is after --to ${to}`);
  if (since > until) refuse('the time of --since is after the time of --until');
}

/**
 * Prints how `--since` and `--until` were understood, with the date. A time of day that is later than now means
 * yesterday, which may surprise the user.
 */
function remarkTimes({ out }: Cli, { since, until }: Options): void {
  const times = Object.entries({ since, until }).flatMap(([name, time]) =>
    time === undefined ? [] : `${name} ${formatDateAndClock(time)}`,
  );
  if (times.length > 0) out.remark(`Messages ${times.join(' ')}.`);
}

async function rangeOf(
  { host }: Lab,
  stream: string,
  { first_seq: first, last_seq: last }: { first_seq: number; last_seq: number },
  options: Options,
): Promise<Range> {
  const filter = options.subject ?? null;
  const firstAt = async (time: number): Promise<number> =>
    (await host.call('message.locate', { stream, time, filter })).seq ?? last + 1;
  const from = Math.max(1, first, options.since === undefined ? (options.from ?? 1) : await firstAt(options.since));
  const to = Math.min(last, options.until === undefined ? (options.to ?? last) : (await firstAt(options.until)) - 1);
  if (options.last === undefined) return { stream, filter, from, to };
  // Find the first of the last N messages by counting backwards. Subtracting N would not work, because sequences have
  // gaps.
  let start = to + 1;
  for (let left = options.last, seq = to; left > 0 && seq >= from;) {
    const limit = Math.min(left, PAGE);
    const page = await host.call('message.page', {
      stream,
      seq,
      towards: 'older',
      filter,
      limit,
      columns: [],
      withPreview: false,
    });
    const rows = page.rows.filter((row) => row.seq <= seq).slice(-left);
    start = rows[0]?.seq ?? start;
    left -= rows.length;
    seq = Math.min(page.from, seq) - 1;
  }
  return { stream, filter, from: Math.max(from, start), to };
}
