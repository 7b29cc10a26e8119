import type { Style } from '#cli/format/style.ts';
import { formatClock } from '#domain/text/elapsed.ts';
import type { Retention } from '../model/retention/retention.ts';

/** Formats the explanation of what keeps a message in its stream, and what will delete it. */
export function retentionLines(
  { stream, seq, subject, at, keeps, ends, isUnchecked }: Retention,
  style: Style,
): string[] {
  return [
    style.strong(`Message ${seq} of ${stream}${subject === '' ? '' : `, on ${subject}`}`),
    ...keeps,
    ...(isUnchecked ? [] : ['', ends.length === 0 ? 'None of the present settings ends it.' : 'What ends it:']),
    ...ends.map(({ text }) => `- ${text}`),
    '',
    style.faint(`Read at ${formatClock(at)}.`),
  ];
}
