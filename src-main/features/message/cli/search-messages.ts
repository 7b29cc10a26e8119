import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { waitFor, type Lab } from '#cli/lab.ts';
import { messageError } from '../model/errors.ts';
import { print, JOB, type Options } from './message-range.ts';

export async function search(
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
