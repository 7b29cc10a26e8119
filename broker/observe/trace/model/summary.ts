import type { Level } from '../../call/model/call.ts';
import { incidentsOf } from './incidents.ts';
import { sentenceOf } from './sentence.ts';
import type { Incident, Span, SpanTree, Trace, TraceSummary } from './trace.ts';
import { isFailedSend, Way } from './way.ts';

/** Gives the spans of a message their sentence, their figures, and the incidents that touched them. */
export function traceOf(tree: SpanTree, all: readonly Incident[]): Trace {
  const incidents = incidentsOf(tree, all);
  return { ...tree, ...summaryOf(tree, incidents), incidents };
}

export function summaryOf(tree: SpanTree, incidents: readonly Incident[]): TraceSummary {
  const way = new Way(tree);
  const { start, last } = way;
  return {
    sentence: sentenceOf(way, incidents),
    level: levelOf(way, tree),
    isOpen: tree.spans.some(({ endedAt }) => endedAt === null),
    at: start,
    totalMs: last === undefined ? 0 : way.endOf(last) - start,
    waitingMs: last === undefined ? 0 : waitingOf(way.before(last), way),
    programs: [...new Set(tree.spans.flatMap(({ program }) => program ?? []))],
  };
}

/** A trace is `ok` only if the log has all of it. */
function levelOf(way: Way, { notes, isCut }: SpanTree): Level {
  const { failures, spans } = way;
  if (failures.length > 0) return failures.every(({ outcome }) => outcome === 'not-received') ? 'warning' : 'error';
  if (spans.some(({ level }) => level === 'error' || level === 'warning')) return 'warning';
  if (way.open.length > 0) return 'open';
  return isCut || notes.length > 0 || spans.some(({ level }) => level === 'unknown') ? 'unknown' : 'ok';
}

/** The time that the waits of a way cover together. A failed publish waits until its next attempt. */
function waitingOf(spans: readonly Span[], way: Way): number {
  const waits = spans.flatMap((span, place) => {
    const next = spans[place + 1];
    if (span.kind === 'wait') return { from: span.at, to: way.endOf(span) };
    return isFailedSend(span) && next?.parent === span.parent ? { from: span.at, to: next.at } : [];
  });
  let [sum, until] = [0, way.start];
  for (const { from, to } of waits.sort((a, b) => a.from - b.from)) {
    sum += Math.max(0, to - Math.max(until, from));
    until = Math.max(until, to);
  }
  return sum;
}
