import { hasNextSibling, MAX_INDENT } from '#broker/observe/trace/model/trace-text.ts';
import type { Incident, Span, Tie, Trace } from '#broker/observe/trace/model/trace.ts';

export type TraceRow = Span | Incident;

/** The rows of the waterfall: the incidents, then the spans. */
export function rowsOf({ incidents, spans }: Trace): TraceRow[] {
  return [...incidents, ...spans];
}

export function isSpan(row: TraceRow): row is Span {
  return 'depth' in row;
}

/** Names a row in a way that holds while the trace grows and its rows move. */
export function keyOf(row: TraceRow): string {
  if (!isSpan(row)) return `${row.kind} ${row.about.join(' ')} ${row.at}`;
  const { call, kind, stream, sequence, consumer, delivery, target, at } = row;
  if (row.message !== undefined) return `saved ${row.id}`;
  return call === null
    ? [kind, stream, sequence, consumer, delivery, target, sequence ?? at].join(' ')
    : `call ${call}`;
}

/** For each span, a bit for each level at which the line of the tree goes on below its row. */
export function linesOf(spans: readonly Span[]): number[] {
  const hasNext = hasNextSibling(spans);
  const lines: number[] = [];
  for (const { id, parent, depth } of spans) {
    const own = hasNext[id] ? 1 << (Math.min(depth, MAX_INDENT) - 1) : 0;
    lines[id] = parent === null ? 0 : (lines[parent] ?? 0) | own;
  }
  return lines;
}

const EVIDENCE: Record<Tie['by'], string> = {
  sequence: 'Both name the same sequence of the stream.',
  'reply subject': 'Both have the same reply subject.',
  traceparent: 'Both have the same id in their traceparent.',
  'same message': 'Subject, headers and payload are equal.',
  'same id': 'It repeats an id of the message above it.',
  time: 'No id ties it. The program had only this message at the time.',
};

/** Says what a tie rests on, and what is not known about it. */
export function explainTie({ by, certainty }: Tie): string {
  if (certainty === 'known') return EVIDENCE[by];
  if (certainty === 'message')
    return `${EVIDENCE[by]} The program had several deliveries of that message, and any can be the cause.`;
  return `${EVIDENCE[by]} ${by === 'time' ? 'That' : 'Another cause fits too, so that'} is a guess.`;
}
