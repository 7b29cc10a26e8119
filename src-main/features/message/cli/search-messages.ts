import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { waitFor, type Lab } from '#cli/lab.ts';
import { messageError } from '../model/errors.ts';
import type { SearchState } from '../model/message.ts';
import { textQuery } from '../model/text-query.ts';
import { print, JOB, type Options } from './message-range.ts';

const PROGRESS_MS = 3_000;

/** Searches one stream, or all with `null`, and prints each match as it is found. Ctrl C stops it. */
export async function search(
  lab: Lab,
  cli: Cli,
  stream: string | null,
  text: string,
  { subject, since, until }: Options,
): Promise<void> {
  const time =
    since === undefined && until === undefined
      ? null
      : { from: since ?? null, to: until === undefined ? null : until - 1 };
  const query = { ...textQuery(text), filter: subject ?? null, time };
  const { id } = await lab.host.call('message.startSearch', { stream, query });
  let isInterrupted = false;
  void cli.interrupt.requested().then(() => {
    isInterrupted = true;
    // If the host is gone, the wait below says so.
    return lab.host.call('message.stopSearch', { id }).catch(() => null);
  });

  let [printed, remarkedAt] = [0, performance.now()];
  const isDue = (): boolean => performance.now() - remarkedAt >= PROGRESS_MS;
  const hasNews = (now: SearchState | null): boolean => now?.at !== 'running' || now.rows.length > printed || isDue();
  for (;;) {
    const state = await waitFor(lab, 'message.search', { id }, hasNews, { ...JOB, what: 'The search' });
    for (const { stream: holder, seq } of state?.rows.slice(printed) ?? []) {
      if (isInterrupted) break;
      await print(lab, cli, { stream: holder, filter: null, from: seq, to: seq, namesStream: stream === null });
      printed += 1;
    }
    if (isInterrupted) {
      process.exitCode = EXIT.interrupted;
      return cli.out.remark(`Stopped after ${formatCountOf(state?.scanned ?? 0, 'message')}.`);
    }
    if (state?.at !== 'running') return conclude(cli, stream ?? 'all streams', state);
    if (!isDue()) continue;
    remarkedAt = performance.now();
    const { scanned, total } = state;
    cli.out.remark(`Searched ${formatCount(scanned)} of ${formatCountOf(Math.max(total, scanned), 'message')} …`);
  }
}

/** @throws JetlabError `search-failed` unless every message was checked */
function conclude({ out }: Cli, stream: string, state: SearchState | null): void {
  if (state === null) throw messageError('search-failed', { stream, reason: 'Jetlab has forgotten it.' });
  const { at, problem, found, scanned, unjudged, rows, skipped, remarks } = state;
  out.remark(
    [
      `${formatCount(found)} of ${formatCountOf(scanned, 'message')} matched.`,
      ...(found > rows.length ? [`These are the first ${formatCount(rows.length)}.`] : []),
      ...(unjudged > 0 ? [`${formatCountOf(unjudged, 'payload')} could not be checked.`] : []),
      ...remarks,
    ].join(' '),
  );
  if (at !== 'done') throw messageError('search-failed', { stream, reason: problem ?? 'It was stopped.' });
  if (skipped.length > 0) throw messageError('search-failed', { stream, reason: `Not searched: ${skipped.join(' ')}` });
}
