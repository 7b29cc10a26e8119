import { fnv1a } from '#basics/subject/transform/partition.ts';
import { describeTie, nameOfSpan, type Incident, type Span, type Trace } from '#broker/observe/trace/model/trace.ts';

/* The JSON encoding of OTLP's `ExportTraceServiceRequest`, with the attributes of OpenTelemetry's messaging conventions. */

const [INTERNAL, SERVER, CLIENT, PRODUCER, CONSUMER] = [1, 2, 3, 4, 5];
const STATUS_ERROR = 2;
/** The service of the spans in which no program has the message. */
const NATS = 'nats';

type Values = Record<string, string | number | boolean | null>;

/**
 * Traces as OTLP JSON, with a service for each program. A viewer shows a parent as a fact, so a guess is a link. What
 * did not happen is an event of the span above it.
 */
export function otlpOf(traces: readonly Trace[]): string {
  const byService = Map.groupBy(traces.flatMap(spansOf), ({ service }) => service);
  const resourceSpans = [...byService].map(([service, all]) => ({
    resource: { attributes: attributesOf({ 'service.name': service }) },
    scopeSpans: [{ scope: { name: 'jetlab' }, spans: all.map(({ span }) => span) }],
  }));
  return `${JSON.stringify({ resourceSpans }, null, 2)}\n`;
}

function spansOf({ id, spans, incidents, readAt }: Trace): { service: string; span: object }[] {
  const seed = `${spans[0]?.at} ${spans[0]?.subject}`;
  const traceId = id !== null && /^[\da-f]{32}$/.test(id) ? id : hexOf(seed, 4);
  const idOf = (place: number | string) => hexOf(`${seed} ${place}`, 2);
  const absences = Map.groupBy(
    spans.filter(({ kind }) => kind === 'absence'),
    ({ parent }) => parent,
  );
  const timesOf = ({ at, endedAt }: Span | Incident) => ({
    startTimeUnixNano: nanosOf(at),
    endTimeUnixNano: nanosOf(endedAt ?? readAt),
  });
  const own = spans.flatMap((span) => {
    if (span.kind === 'absence') return [];
    const { parent, tie, name, target, level, result } = span;
    const above = parent === null ? null : idOf(parent);
    const events = (absences.get(span.id) ?? []).map((absence) => ({
      timeUnixNano: nanosOf(absence.at),
      name: nameOfSpan(absence),
      attributes: attributesOf({ 'jetlab.outcome': absence.outcome, 'jetlab.result': absence.result }),
    }));
    return {
      service: span.program ?? NATS,
      span: {
        traceId,
        spanId: idOf(span.id),
        ...(above && (tie?.certainty === 'guess' ? { links: [{ traceId, spanId: above }] } : { parentSpanId: above })),
        name: `${name} ${target || span.subject}`.trim(),
        kind: kindOf(span),
        ...timesOf(span),
        attributes: attributesOf(valuesOf(span)),
        ...(events.length > 0 && { events }),
        status: level === 'error' ? { code: STATUS_ERROR, message: result } : {},
      },
    };
  });
  const faults = incidents.map((incident, at) => ({
    service: NATS,
    span: {
      traceId,
      spanId: idOf(`incident ${at}`),
      parentSpanId: idOf(0),
      name: incident.title,
      kind: INTERNAL,
      ...timesOf(incident),
      attributes: attributesOf({ 'jetlab.incident': incident.kind, 'jetlab.result': incident.result }),
      status: {},
    },
  }));
  return [...own, ...faults];
}

function kindOf({ kind, name, outcome }: Span): number {
  if (kind === 'send') return name === 'publish' ? PRODUCER : CLIENT;
  if (kind === 'input') return outcome === 'replied' ? SERVER : CONSUMER;
  return INTERNAL;
}

function valuesOf(span: Span): Values {
  return {
    'messaging.system': 'nats',
    'messaging.operation.type': span.kind === 'send' ? 'send' : span.kind === 'input' ? 'process' : null,
    'messaging.destination.name': span.subject,
    'messaging.consumer.group.name': span.consumer,
    'jetlab.stream': span.stream,
    'jetlab.sequence': span.sequence,
    'jetlab.delivery': span.delivery,
    'jetlab.node': span.node,
    'jetlab.outcome': span.outcome,
    'jetlab.result': span.result,
    'jetlab.tied_by': span.tie && describeTie(span.tie),
    'jetlab.open': span.endedAt === null || null,
  };
}

function attributesOf(values: Values) {
  return Object.entries(values).flatMap(([key, value]) => {
    if (value === null || value === '') return [];
    if (typeof value === 'number') return { key, value: { intValue: String(value) } };
    return { key, value: typeof value === 'string' ? { stringValue: value } : { boolValue: value } };
  });
}

/** A number of nanoseconds since the epoch does not fit into a double. */
function nanosOf(at: number): string {
  return `${Math.round(at * 1_000)}000`;
}

/** An id that is the same in each export of one trace. */
function hexOf(seed: string, words: number): string {
  return Array.from({ length: words }, (_, word) => fnv1a(`${word} ${seed}`).toString(16).padStart(8, '0')).join('');
}
