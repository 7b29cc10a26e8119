import { isBucketStream } from '#basics/nats/bucket-stream.ts';
import { isMqttStream } from '#basics/nats/mqtt-streams.ts';
import { isSameValue, type FieldChange } from '#features/config/model/config-diff.ts';
import { diffConsumerConfig } from '#features/config/model/consumer/index.ts';
import { diffStreamConfig, lossOf } from '#features/config/model/stream/index.ts';
import {
  consumerFilters,
  consumerName,
  isServerField,
  streamSubjects,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
} from '../document.ts';
import { firstAccountOnly } from '../isolation/accounts.ts';
import { describeLeftOut, leftOut, type AssetKind } from './left-out.ts';
import { withoutServerFields, type LiveAssets } from './live.ts';

export interface FieldDifference {
  field: string;
  plan: unknown;
  live: unknown;
  /** Why the server refuses the change; `null` if it accepts it. */
  refused: string | null;
  /** The stored data that the change deletes; `null` if there is none. */
  loses: string | null;
}

export interface Difference {
  kind: 'stream' | 'consumer' | 'mapping' | 'role';
  /** The name of the stream (`ORDERS`), consumer (`ORDERS/billing`) or role, or the subject of the mapping. */
  name: string;
  state: 'plan-only' | 'live-only' | 'differs' | 'same' | 'silent';
  fields: FieldDifference[];
  /** What was not compared, and why. */
  skipped?: string | undefined;
  /** The values that an apply keeps, because the design leaves them out. */
  kept?: Record<string, unknown> | undefined;
}

/**
 * Compares a design with the cluster. Only the configuration fields that the design sets are compared, because an apply
 * leaves the other fields unchanged. In a new stream or consumer, they get the server's defaults.
 */
export function compareWithLive(design: Design, live: LiveAssets): Difference[] {
  const own = firstAccountOnly(design);
  return [
    ...compareStreams(own, live),
    ...compareConsumers(own, live),
    ...compareMappings(own, live),
    ...compareRoles(own, live),
  ];
}

/**
 * Whether a stream belongs to a bucket or to the servers' MQTT listener. A design need not list such a stream, and an
 * apply never deletes it. Without its streams, the MQTT listener would refuse every client until a restart.
 */
function hasOtherOwner(stream: string): boolean {
  return isBucketStream(stream) || isMqttStream(stream);
}

function compareStreams(design: Design, live: LiveAssets): Difference[] {
  const there = new Map(live.streams.map((stream) => [stream.name, stream]));
  const planned = new Set(design.streams.map((stream) => stream.name));
  const found = design.streams.map((stream): Difference => {
    const other = there.get(stream.name);
    if (other === undefined) {
      const isSilent = live.silent.includes(stream.name);
      return { kind: 'stream', name: stream.name, state: isSilent ? 'silent' : 'plan-only', fields: [] };
    }
    const fields = streamDifferences(withFittingWindow(stream, other), other, live.messages[stream.name] ?? null);
    const dropped = isWindowDropped(stream, other)
      ? ['duplicate_window, which a server can drop from a mirror. This one has none']
      : [];
    const skipped = notCompared('stream', withFittingWindow(stream, other), other, dropped);
    return { kind: 'stream', name: stream.name, state: fields.length === 0 ? 'same' : 'differs', fields, ...skipped };
  });
  const others = [...there.keys(), ...live.silent]
    .filter((name) => !planned.has(name) && !hasOtherOwner(name))
    .map((name): Difference => ({ kind: 'stream', name, state: 'live-only', fields: [] }));
  return [...found, ...others];
}

function compareConsumers(design: Design, live: LiveAssets): Difference[] {
  const key = (consumer: PlannedConsumer): string => `${consumer.stream}/${consumerName(consumer)}`;
  const there = new Map(live.consumers.map((consumer) => [key(consumer), consumer]));
  const planned = new Set(design.consumers.map(key));
  const found = design.consumers.map((consumer): Difference => {
    const other = there.get(key(consumer));
    if (other === undefined) {
      const isSilent = live.silent.includes(consumer.stream);
      return { kind: 'consumer', name: key(consumer), state: isSilent ? 'silent' : 'plan-only', fields: [] };
    }
    const fields = consumerDifferences(consumer, other);
    return {
      kind: 'consumer',
      name: key(consumer),
      state: fields.length === 0 ? 'same' : 'differs',
      fields,
      ...notCompared('consumer', consumer, other),
    };
  });
  const others = [...there]
    // Ignores ephemeral consumers, which exist only while their client does.
    .filter(
      ([name, consumer]) =>
        !planned.has(name) && consumer.durable_name !== undefined && !hasOtherOwner(consumer.stream),
    )
    .map(([name]): Difference => ({ kind: 'consumer', name, state: 'live-only', fields: [] }));
  return [...found, ...others];
}

function notCompared(
  kind: AssetKind,
  plan: Record<string, unknown>,
  live: Record<string, unknown>,
  others: string[] = [],
): Pick<Difference, 'skipped' | 'kept'> {
  const kept = leftOut(kind, plan, live);
  const isKept = Object.keys(kept).length > 0;
  const all = isKept ? [describeLeftOut(kind, kept), ...others] : others;
  return { ...(all.length > 0 && { skipped: all.join(', and ') }), ...(isKept && { kept }) };
}

/** The design as an apply makes it true: with the values that it leaves to the cluster. */
export function withKept(design: Design, differences: readonly Difference[]): Design {
  const kept = new Map(differences.map(({ kind, name, kept: values }) => [`${kind} ${name}`, values]));
  return {
    ...design,
    streams: design.streams.map((stream) => ({ ...stream, ...kept.get(`stream ${stream.name}`) })),
    consumers: design.consumers.map((one) => ({ ...one, ...kept.get(`consumer ${one.stream}/${consumerName(one)}`) })),
  };
}

function compareMappings(design: Design, live: LiveAssets): Difference[] {
  const asPlain = (mapping: { subject: string; to: readonly object[] }) =>
    mapping.to.map(({ subject, weight, cluster }: { subject?: string; weight?: number; cluster?: string }) => ({
      subject,
      weight: weight ?? 100,
      cluster,
    }));
  return compareNamed(
    'mapping',
    design.mappings,
    live.mappings,
    (mapping) => mapping.subject,
    (plan, other) => (isSameValue(asPlain(plan), asPlain(other)) ? [] : [difference('to', plan.to, other.to)]),
  );
}

function compareRoles(design: Design, live: LiveAssets): Difference[] {
  return compareNamed(
    'role',
    design.roles,
    live.roles,
    (mapping) => mapping.name,
    (plan, other) =>
      (['publish', 'subscribe', 'allow_responses'] as const)
        .filter((field) => !isSameValue(plan[field] || null, other[field] || null))
        .map((field) => difference(field, plan[field], other[field])),
  );
}

function compareNamed<T>(
  kind: Difference['kind'],
  planned: readonly T[],
  live: readonly T[],
  nameOf: (item: T) => string,
  differences: (plan: T, live: T) => FieldDifference[],
): Difference[] {
  const there = new Map(live.map((item) => [nameOf(item), item]));
  const names = new Set(planned.map(nameOf));
  return [
    ...planned.map((item): Difference => {
      const other = there.get(nameOf(item));
      if (other === undefined) return { kind, name: nameOf(item), state: 'plan-only', fields: [] };
      const fields = differences(item, other);
      return { kind, name: nameOf(item), state: fields.length === 0 ? 'same' : 'differs', fields };
    }),
    ...[...there.keys()]
      .filter((name) => !names.has(name))
      .map((name): Difference => ({ kind, name, state: 'live-only', fields: [] })),
  ];
}

function difference(field: string, plan: unknown, live: unknown): FieldDifference {
  return { field, plan: plan ?? null, live: live ?? null, refused: null, loses: null };
}

/** nats-server 2.15 drops the window of a mirror, so no apply could end that difference. */
function isWindowDropped(plan: PlannedStream, live: PlannedStream): boolean {
  return Boolean(plan.duplicate_window && live.mirror && !live.duplicate_window);
}

/** Lowers a duplicate window that the design leaves out to its `max_age`, because the server refuses a longer one. */
export function withFittingWindow(plan: PlannedStream, live: PlannedStream): PlannedStream {
  const { max_age: age, duplicate_window: window } = plan;
  return window === undefined && age && (live.duplicate_window ?? 0) > age ? { ...plan, duplicate_window: age } : plan;
}

function streamDifferences(plan: PlannedStream, live: PlannedStream, messages: number | null): FieldDifference[] {
  const planned: PlannedStream = { ...withoutServerFields(plan), subjects: [...streamSubjects(plan)] };
  if (isWindowDropped(plan, live)) delete planned.duplicate_window;
  return inPlan(diffStreamConfig(live, { ...live, ...planned }), planned, live).map(([change, found]) => {
    const loss = messages === 0 ? null : lossOf(change);
    const refused = found.refused ?? (change.field === 'sealed' ? 'a design cannot seal a stream' : null);
    return { ...found, refused, loses: loss && clause(loss) };
  });
}

/**
 * Filters `changes` down to the fields that `planned` sets, in the order of those fields. Pairs each change with a
 * `FieldDifference` that has the value as written in `planned`.
 */
function inPlan(
  changes: readonly FieldChange<string>[],
  planned: Record<string, unknown>,
  live: object,
): [FieldChange<string>, FieldDifference][] {
  const there = withoutServerFields(live) as Record<string, unknown>;
  return Object.keys(planned).flatMap((field) => {
    const change = changes.find((change) => change.field === field);
    if (change === undefined || !isServerField(field) || field === 'name' || field === 'durable_name') return [];
    // A refusal without an error code only means that the server ignores this field, so it does not block the update.
    const refused = change.refused !== undefined && change.code !== undefined ? clause(change.refused) : null;
    return [[change, { ...difference(field, planned[field], there[field]), refused }]];
  });
}

/** Turns a sentence into a clause that can follow a label: "refused: you cannot …". */
export function clause(sentence: string): string {
  return sentence.charAt(0).toLowerCase() + sentence.slice(1).replace(/\.$/, '');
}

function consumerDifferences(plan: PlannedConsumer, live: PlannedConsumer): FieldDifference[] {
  const { stream: _s, filter_subject: _f, filter_subjects: _fs, ...planned } = withoutServerFields(plan);
  const fields = inPlan(diffConsumerConfig(live, { ...live, ...planned }), planned, live).map(([, found]) => found);
  const filters = [consumerFilters(plan), consumerFilters(live)] as const;
  // The filter `>` is the same as no filter, so drop it before comparing.
  const sorted = (all: readonly string[]) => all.filter((filter) => filter !== '>').toSorted();
  if (!isSameValue(sorted(filters[0]), sorted(filters[1]))) {
    fields.unshift(difference('filter_subjects', filters[0], filters[1]));
  }
  return fields;
}
