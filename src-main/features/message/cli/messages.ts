import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { Option, type Command } from 'commander';
import { isJetlabError, JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatDateAndClock } from '#basics/text/elapsed.ts';
import { integer, timeOf } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { waitFor, withLab, type Lab } from '#cli/lab.ts';
import { Outage } from '#cli/outage.ts';
import { messageError } from '../model/errors.ts';
import { describeMasked, WITH_SECRETS } from '../model/masked-secrets.ts';
import type { WholeMessage } from '../model/message.ts';
import { contentLines, textOf } from './format-payload.ts';
import { Missed } from './missed.ts';
import { prepareMasks } from './prepare-masks.ts';

const USUAL_LAST = 10;
const PAGE = 500;
const FOLLOW_MS = 200;
const EXPORT_PIECE_BYTES = 600_000;
/** The timeout for a search or an export. It is a whole day, because a large stream can take hours. */
const JOB = { withinMs: 24 * 3_600_000 };

interface Options {
  last?: number;
  from?: number;
  to?: number;
  since?: number;
  until?: number;
  subject?: string;
  search?: string;
  follow?: boolean;
  export?: 'ndjson' | 'csv';
  withSecrets?: boolean;
}

/** The messages with `from <= seq <= to` that match the filter. */
interface Range {
  stream: string;
  filter: string | null;
  from: number;
  to: number;
}

export function messagesCommand(command: Command, cli: () => Cli): void {
  const sequence = integer(1, Number.MAX_SAFE_INTEGER);
  const ranges = ['from', 'to', 'since', 'until'];
  command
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
        'only messages with this text in the payload or the value of a header, in any case; not with --last, --from, --to, --follow or --export',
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
    .action((stream: string, options: Options) =>
      withLab(cli(), async (lab) => {
        cli().interrupt.endWithReader();
        remarkTimes(cli(), options);
        if (options.search !== undefined) return search(lab, cli(), stream, options.search, options);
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

/**
 * Prints the messages of a range, and returns how many it printed.
 *
 * @param onRead called before each message, so that the caller knows where to resume after a failed read. It returns
 * whether to print the message
 */
async function print(
  { host }: Lab,
  cli: Cli,
  { stream, filter, from, to }: Range,
  onRead: (message: WholeMessage) => boolean = () => true,
): Promise<number> {
  let [count, next] = [0, from];
  while (next <= to) {
    const { messages } = await host.call('message.read', {
      stream,
      seq: next,
      filter,
      limit: Math.min(PAGE, to - next + 1),
    });
    const wanted = messages.filter(({ seq }) => seq <= to);
    for (const message of wanted) if (onRead(message)) printMessage(cli, message);
    count += wanted.length;
    const last = messages.at(-1);
    if (last === undefined) break;
    next = last.seq + 1;
    if (process.stdout.writableNeedDrain) await once(process.stdout, 'drain');
  }
  return count;
}

function printMessage({ out }: Cli, message: WholeMessage): void {
  const { seq, subject, time, payload } = message;
  out.item({ ...message, text: textOf(payload) }, (style) => [
    `${style.strong(String(seq))}  ${subject}  ${style.faint(formatDateAndClock(Date.parse(time)))}`,
    ...contentLines(message, style),
  ]);
}

/**
 * Prints a range and then new messages as they arrive, and continues after an election or a restart. It polls the
 * stream instead of creating a consumer, which would take messages from a work queue. It names the new messages that
 * the stream has deleted between two polls.
 *
 * @param lastTime when the stream stored its last message before the command began
 */
async function follow(
  lab: Lab,
  cli: Cli,
  range: Range,
  { lastTime, deletesAcked }: { lastTime: string; deletesAcked: boolean },
): Promise<void> {
  const { stream, filter } = range;
  let isOver = false;
  void cli.interrupt.requested().then(() => (isOver = true));
  const outage = new Outage(cli);
  const firstFrom = async (seq: number, filter: string | null) =>
    (await lab.host.call('message.read', { stream, filter, seq, limit: 1 })).messages[0];
  let [from, seenAt] = [range.from, Date.parse(lastTime)];
  let [isLive, mayBeNew] = [false, false];
  const missed = new Missed();
  /** The sequences up to this one were given out before the command began. */
  let before = range.to;
  /** A read with a filter cannot tell a deleted message from one on another subject. */
  const readFilter = () => (deletesAcked && isLive ? null : filter);
  const skipTo = (seq: number): void => {
    missed.add(Math.max(from, before + 1), seq - 1);
    from = Math.max(from, seq);
  };
  const onRead = ({ seq, time, subject }: WholeMessage): boolean => {
    if (readFilter() === null) skipTo(seq);
    [from, seenAt] = [seq + 1, Math.max(seenAt, Date.parse(time))];
    return filter === null || subjectMatches(subject, filter);
  };
  const remarkMissed = (): void => {
    const sentence = missed.take(stream, filter);
    if (sentence !== null) cli.out.remark(sentence);
  };
  while (!isOver) {
    try {
      // After an error, check whether the stream has started over: a restart empties a memory stream, which then reuses
      // its sequences.
      const oldest = mayBeNew ? await firstFrom(1, null) : undefined;
      if (oldest !== undefined) mayBeNew = false;
      if (oldest !== undefined && oldest.seq < from && Date.parse(oldest.time) > seenAt) {
        cli.out.remark(`${stream} has begun again at sequence ${oldest.seq}.`);
        [from, before] = [oldest.seq, 0];
      }
      // The state is read first, so that no message up to its last sequence can be stored after the read below.
      const state = isLive ? (await lab.host.call('stream.get', { name: stream })).state : null;
      const first = (await firstFrom(from, readFilter()))?.seq;
      if (state !== null && readFilter() === null) skipTo(first ?? state.last_seq + 1);
      else if (state !== null) {
        skipTo(Math.min(state.first_seq, first ?? Infinity));
        from = Math.max(from, first ?? state.last_seq + 1);
      }
      remarkMissed();
      outage.end();
      if (!isLive && (first ?? Infinity) > range.to) {
        isLive = true;
        cli.out.remark(`Following ${stream}. Press Ctrl C to stop.`);
        continue;
      }
      if (first !== undefined) {
        // Ends each round at a fixed sequence, so that Ctrl C works however fast messages arrive.
        const to = Math.min(first + 20 * PAGE, isLive ? Infinity : range.to);
        await print(lab, cli, { stream, filter: readFilter(), from: first, to }, onRead);
        remarkMissed();
        if (from > to || !isLive) continue;
      }
    } catch (error) {
      // Treat a missing stream as temporary after an outage: a lab that changes its size or login mode restores its
      // streams only after its servers are back.
      outage.note(error, mayBeNew && isJetlabError(error, 'stream-not-found'));
      mayBeNew = true;
    }
    await delay(FOLLOW_MS);
  }
  process.exitCode = EXIT.interrupted;
}

async function search(
  lab: Lab,
  cli: Cli,
  stream: string,
  text: string,
  { subject, since, until }: Options,
): Promise<void> {
  const time =
    since === undefined && until === undefined
      ? null
      : { from: since ?? null, to: until === undefined ? null : until - 1 };
  const query = {
    filter: subject ?? null,
    text: { value: text, isCaseSensitive: false },
    regex: null,
    jsonPath: null,
    header: null,
    size: null,
    time,
  };
  const { id } = await lab.host.call('message.startSearch', { stream, query });
  const state = await waitFor(lab, 'message.search', { id }, (now) => now?.at !== 'running', {
    ...JOB,
    what: 'The search',
  });
  if (state?.at !== 'done')
    throw messageError('search-failed', { stream, reason: state?.problem ?? 'It was stopped.' });
  for (const { seq } of state.rows) await print(lab, cli, { stream, filter: null, from: seq, to: seq });
  const { found, scanned, unjudged, rows } = state;
  cli.out.remark(
    [
      `${formatCount(found)} of ${formatCountOf(scanned, 'message')} matched.`,
      ...(found > rows.length ? [`These are the first ${formatCount(rows.length)}.`] : []),
      ...(unjudged > 0 ? [`${formatCountOf(unjudged, 'payload')} could not be checked.`] : []),
    ].join(' '),
  );
}

async function exportRange(
  lab: Lab,
  cli: Cli,
  { stream, filter, from, to }: Range,
  format: 'ndjson' | 'csv',
  withSecrets: boolean,
): Promise<void> {
  if (from > to) return;
  const { out } = cli;
  if (!withSecrets) await prepareMasks(cli, lab.host);
  const interrupted = cli.interrupt.requested();
  const { id, file } = await lab.host.call('transfer.export', {
    stream,
    format,
    subject: filter,
    from,
    to,
    withSecrets,
  });
  let isInterrupted = false;
  // The export runs in the host, and would go on without this command.
  void interrupted.then(() => {
    isInterrupted = true;
    return lab.host.call('transfer.cancel', { id }).catch(() => undefined);
  });
  try {
    const isOver = (jobs: readonly { id: string; at: string }[]) =>
      jobs.some((job) => job.id === id && job.at !== 'running');
    const job = (await waitFor(lab, 'transfer.jobs', null, isOver, { ...JOB, what: 'The export' })).find(
      (own) => own.id === id,
    );
    if (job?.error) throw JetlabError.fromData(job.error as ErrorData);
    if (job?.at !== 'done') throw messageError('export-cancelled', { stream });
    for (let offset = 0, size = 1; offset < size; offset += EXPORT_PIECE_BYTES) {
      if (isInterrupted) throw messageError('export-cancelled', { stream });
      const piece = await lab.host.call('transfer.read', { file, offset, length: EXPORT_PIECE_BYTES });
      ({ size } = piece);
      if (!out.data(Buffer.from(piece.base64, 'base64'))) await once(process.stdout, 'drain');
    }
    const masked = describeMasked(job.masked);
    if (masked !== null) out.remark(`${masked} --with-secrets keeps the values.`);
  } catch (error) {
    if (!isInterrupted) throw error;
    process.exitCode = EXIT.interrupted;
  } finally {
    await lab.host.call('transfer.removeFile', { file });
  }
}
