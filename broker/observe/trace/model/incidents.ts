import type { Incident, Span, SpanTree } from './trace.ts';

/** A shorter span was not held up by a fault of a node. */
const HELD_UP_MS = 250;

/** The incidents that touched a trace, each after its cause. */
export function incidentsOf({ spans, readAt }: SpanTree, all: readonly Incident[]): Incident[] {
  const counted = spans.filter(({ isCounted }) => isCounted);
  const own = all.filter((incident) => counted.some((span) => touches(incident, span, readAt)));
  const causes = new Set(own.map(({ cause }) => cause));
  return all
    .filter((incident) => own.includes(incident) || (incident.event !== null && causes.has(incident.event)))
    .toSorted((a, b) => a.at - b.at || Number(a.kind !== 'fault') - Number(b.kind !== 'fault'));
}

/** Whether an incident is about what a span needed, at its time. Being at the same time alone is not enough. */
export function touches(incident: Incident, span: Span, now: number): boolean {
  const end = span.endedAt ?? now;
  if (incident.at > end || (incident.endedAt ?? now) < span.at || span.kind === 'absence') return false;
  const isTroubled = span.level === 'error' || span.level === 'warning' || end - span.at >= HELD_UP_MS;
  if (!isTroubled) return false;
  const needs = [span.stream, span.consumer && `${span.stream}/${span.consumer}`, span.node, span.program];
  return incident.about.some((name) => needs.includes(name));
}

/** How long an incident and a span went on together. */
export function overlapOf(incident: Incident, span: Span, now: number): number {
  return Math.min(incident.endedAt ?? now, span.endedAt ?? now) - Math.max(incident.at, span.at);
}
