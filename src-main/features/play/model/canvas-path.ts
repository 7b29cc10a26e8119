import { subjectMatches } from '#basics/subject/subject.ts';
import { RECEIVED_WITHIN_MS } from '#broker/observe/call/model/call.ts';
import { nameOfSpan, type Span, type Trace } from '#broker/observe/trace/model/trace.ts';
import type { ElementId } from '#features/design/model/system/system.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { flowsOf } from './ledger/ledger.ts';
import type { PlanLine, PlayPlan } from './plan.ts';
import type { TraceStep } from './status.ts';

type Line = [from: ElementId | null, to: ElementId];

const LOST = new Set<Span['outcome']>(['given-up', 'removed', 'terminated']);

/** The lines of the canvas that the spans of a trace lie on. */
export function pathOf({ spans, at: began, readAt }: Trace, plan: PlayPlan, planned: string): TraceStep[] {
  const [root] = spans;
  const subjectOf = ({ subject }: Span): ElementId => {
    if (subject === root?.subject) return `subject ${planned}`;
    return (
      plan.publications.find(({ name }) => subjectMatches(subject, toPattern(name)))?.element ?? `subject ${subject}`
    );
  };
  const readersOf = (isOwn: (line: PlanLine) => boolean) => plan.lines.filter(isOwn).flatMap(flowsOf);
  const linesOf = (span: Span): Line[] => {
    const { kind, program, stream, consumer, outcome } = span;
    const above = span.parent === null ? undefined : spans[span.parent];
    const source: ElementId = `stream ${above?.stream}`;
    if (consumer !== null) {
      const ends = readersOf((line) => line.consumer?.stream === stream && line.consumer.name === consumer);
      const own = ends.filter(([, to]) => to === `service ${program}`);
      const start = ends
        .slice(0, 1)
        .flatMap(([from]): Line[] => (from.startsWith('consumer ') ? [[`stream ${stream}`, from]] : []));
      if (outcome === 'waited') return [];
      return [...(kind === 'input' ? start : []), ...(own.length > 0 ? own : ends)];
    }
    if (kind === 'send') {
      const publisher: ElementId | null = plan.services.includes(program ?? '') ? `service ${program}` : null;
      if (/^\$(?:KV|O)\./.test(span.subject) && span !== root) return [[publisher, `stream ${stream}`]];
      return [
        [publisher, subjectOf(span)],
        ...(outcome === 'stored' ? [[subjectOf(span), `stream ${stream}`] satisfies Line] : []),
      ];
    }
    if (above === undefined || kind === 'absence' || kind === 'wait') return [];
    const isCopy = above.sequence !== null && (kind === 'stored' || span.result.startsWith('republished'));
    const arrival: Line[] =
      subjectOf(span) === subjectOf(above) ? [] : [[isCopy ? source : subjectOf(above), subjectOf(span)]];
    if (kind === 'input') return [...arrival, [subjectOf(span), `service ${program}`]];
    return isCopy && !span.name.startsWith('republished')
      ? [[source, `stream ${stream}`]]
      : [...arrival, [subjectOf(span), `stream ${stream}`]];
  };
  const steps = spans
    .filter(({ isCounted }) => isCounted)
    .flatMap((span) =>
      linesOf(span).map(([from, to]): TraceStep => {
        const outcome = to.startsWith('service ') ? outcomeOf(span) : 'passed';
        const text = [nameOfSpan(span), span.result].filter(Boolean).join(': ');
        return { from, to, node: span.node, afterMs: Math.max(0, span.at - began), outcome, text };
      }),
    );
  // The last span on a line says how the message has fared there.
  const last = [...new Map(steps.map((step) => [`${step.from} ${step.to}`, step])).values()];
  // Only the design knows who should have got a message over core NATS.
  const isOver = readAt - began > RECEIVED_WITHIN_MS;
  const missed = plan.lines
    .filter(
      ({ through, subjects }) => through.kind === 'core' && subjects.includes(planned) && !plan.mapsTo[planned]?.length,
    )
    .filter((line) => !flowsOf(line).some(([from, to]) => last.some((step) => step.from === from && step.to === to)))
    .flatMap((line) =>
      flowsOf(line).map(([from, to], at): TraceStep => {
        const text = `${line.readers[at]} has not received it`;
        return { from, to, node: null, afterMs: 0, outcome: isOver ? 'lost' : 'waiting', text };
      }),
    );
  return [...last, ...missed];
}

function outcomeOf({ outcome, endedAt, level }: Span): TraceStep['outcome'] {
  if (LOST.has(outcome)) return 'lost';
  if (level === 'unknown') return 'unknown';
  return endedAt === null || level !== 'ok' ? 'waiting' : 'passed';
}
