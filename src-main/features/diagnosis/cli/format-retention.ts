import { formatCountOf } from '#basics/text/count.ts';
import { formatClock } from '#basics/text/elapsed.ts';
import { spanTable, traceLines } from '#broker/observe/trace/model/trace-text.ts';
import type { Trace } from '#broker/observe/trace/model/trace.ts';
import type { Style } from '#cli/format/style.ts';
import type { Retention } from '../model/retention/retention.ts';

const MAX_LINES = 12;

/** Formats the output of `jetlab why message`: its trace, what keeps it in its stream, and what will delete it. */
export function messageLines(
  retention: Retention,
  trace: Trace | undefined,
  style: Style,
  isVerbose: boolean,
): string[] {
  const { stream, seq, subject, at, keeps, ends, isUnchecked } = retention;
  const title = `Message ${seq} of ${stream}${subject === '' ? '' : `, on ${subject}`}`;
  const kept = [
    ...keeps,
    ...(isUnchecked ? [] : [ends.length === 0 ? 'None of the present settings ends it.' : 'What ends it:']),
    ...ends.map(({ text }) => `- ${text}`),
  ];
  const [sentence = title, ...spans] = trace ? traceLines(trace) : [];
  if (isVerbose)
    return [
      style.strong(sentence),
      ...(trace ? [...spans, '', style.strong(title)] : []),
      ...kept,
      '',
      style.faint(`Read at ${formatClock(at)}.`),
    ];
  const table = trace ? [...spanTable(trace), ''] : [];
  if (1 + table.length + kept.length <= MAX_LINES) return [style.strong(sentence), ...table, ...kept];
  const shown = kept.slice(0, MAX_LINES - 3);
  const rest = [
    trace && `its trace with ${formatCountOf(trace.spans.length, 'span')}`,
    shown.length < kept.length && 'all that can end it',
  ];
  return [style.strong(sentence), ...shown, '', style.faint(`--verbose shows ${rest.filter(Boolean).join(', and ')}.`)];
}
