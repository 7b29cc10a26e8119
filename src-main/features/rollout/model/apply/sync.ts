import { idOf, type AssetChange, type Declared } from '#features/config/model/asset-change.ts';
import { isSameValue } from '#features/config/model/config-diff.ts';
import { consumerFields } from '#features/config/model/consumer/index.ts';
import { shownValue } from '#features/config/model/shown-value.ts';
import { streamFields } from '#features/config/model/stream/index.ts';
import type { Difference } from '#features/design/model/compare/compare.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import {
  consumerName,
  isServerField,
  type Design,
  type PlannedConsumer,
  type PlannedStream,
} from '#features/design/model/document.ts';
import type { ApplyStep } from './apply-plan.ts';

/**
 * Fields that `declaredBy` need not record. Each either identifies the asset, or is compared with the cluster even if
 * the design does not set it.
 */
const ALWAYS_COMPARED = new Set(['name', 'durable_name', 'stream', 'subjects', 'filter_subject', 'filter_subjects']);
const STREAM_DEFAULTS = new Map<string, unknown>(streamFields.map((field) => [field.name, field.default]));
/** The defaults of a new consumer. Unlike the server, an apply uses explicit acks if the design has no ack policy. */
const CONSUMER_DEFAULTS = new Map<string, unknown>([
  ...consumerFields.map((field) => [field.name, field.default] as const),
  ['ack_policy', 'explicit'],
]);

/** The assets of a design, each with the fields that it sets. */
export function declaredBy({ streams, consumers, mappings, roles }: Design): Declared {
  const fieldsOf = (item: object): string[] =>
    Object.keys(item).filter((field) => isServerField(field) && !ALWAYS_COMPARED.has(field));
  return Object.fromEntries([
    ...streams.map((stream) => [streamId(stream), fieldsOf(stream)]),
    ...consumers.map((consumer) => [consumerId(consumer), fieldsOf(consumer)]),
    ...mappings.map(({ subject }) => [`mapping:${subject}`, []]),
    ...roles.map(({ name }) => [`role:${name}`, []]),
  ]);
}

/**
 * Resets each field that the user has removed from the design since `earlier` to the default that a new stream or
 * consumer would have.
 *
 * @param maxAckPending the account's limit, which caps the default of `max_ack_pending`
 */
export function withDefaults(design: Design, earlier: Declared, live: LiveAssets, maxAckPending = Infinity): Design {
  // Returns the default of each field that was removed from `item`. Skips fields that the live asset lacks: the server
  // omits fields that already have their default.
  const removed = (
    id: string,
    item: object,
    there: object,
    defaults: ReadonlyMap<string, unknown>,
  ): Record<string, unknown> =>
    Object.fromEntries(
      (earlier[id] ?? []).flatMap((field) =>
        field in item || !(field in there) || !defaults.has(field) ? [] : [[field, defaults.get(field)]],
      ),
    );
  const existing = new Map(live.streams.map((stream) => [stream.name, stream]));
  const consumers = new Map(live.consumers.map((consumer) => [consumerId(consumer), consumer]));
  const streams = design.streams.map((stream) => {
    const there = existing.get(stream.name);
    if (there === undefined) return stream;
    const next = { ...stream, ...removed(streamId(stream), stream, there, STREAM_DEFAULTS) };
    const isWindowFree = !('duplicate_window' in stream) && ('duplicate_window' in next || hasDefaultWindow(there));
    // Do not compute the duplicate window of a stream with a mirror or sources: it has a different default, which the
    // server keeps.
    const isCopy = Boolean(there['mirror'] ?? there['sources']);
    return isWindowFree && !isCopy ? { ...next, duplicate_window: defaultWindow({ ...there, ...next }) } : next;
  });
  return {
    ...design,
    streams,
    consumers: design.consumers.map((consumer) => {
      const there = consumers.get(consumerId(consumer));
      if (there === undefined) return consumer;
      const own = { ...consumer, ...removed(consumerId(consumer), consumer, there, CONSUMER_DEFAULTS) };
      const [before, after] = [existing.get(consumer.stream), streams.find(({ name }) => name === consumer.stream)];
      const next = { ...derivedFields(own, there, before, after), ...own };
      const pending = Number(next['max_ack_pending'] ?? there['max_ack_pending']);
      const isAbove = !('max_ack_pending' in consumer) && pending > maxAckPending;
      const fitting = Math.min(maxAckPending, Number(CONSUMER_DEFAULTS.get('max_ack_pending')));
      return isAbove ? { ...next, max_ack_pending: fitting } : next;
    }),
  };
}

/**
 * Recomputes the fields that the server derives when it creates a consumer, but not when it updates one: `ack_wait`
 * from `backoff`, and two fields from the stream's `consumer_limits`. A value that a program has set itself is kept.
 */
function derivedFields(
  planned: PlannedConsumer,
  live: PlannedConsumer,
  streamBefore: PlannedStream | undefined,
  streamAfter: PlannedStream | undefined,
): Record<string, unknown> {
  const inheritedFrom = (stream: Record<string, unknown>, field: string): unknown =>
    (stream['consumer_limits'] as Record<string, unknown> | null | undefined)?.[field] || CONSUMER_DEFAULTS.get(field);
  const inherited = ['inactive_threshold', 'max_ack_pending'].flatMap((field) => {
    const before = inheritedFrom({ ...streamBefore }, field);
    const after = inheritedFrom({ ...streamBefore, ...streamAfter }, field);
    return before !== after && (live[field] ?? CONSUMER_DEFAULTS.get(field)) === before ? [[field, after]] : [];
  });
  const losesBackoff = 'backoff' in planned && isSameValue(planned['backoff'], null) && 'backoff' in live;
  return { ...Object.fromEntries(inherited), ...(losesBackoff && { ack_wait: CONSUMER_DEFAULTS.get('ack_wait') }) };
}

/** Returns the design reduced to the assets with these ids. Applying it leaves all other assets unchanged. */
export function partWith(design: Design, ids: ReadonlySet<string>): Design {
  return {
    ...design,
    streams: design.streams.filter((stream) => ids.has(streamId(stream))),
    consumers: design.consumers.filter((consumer) => ids.has(consumerId(consumer))),
    mappings: design.mappings.filter(({ subject }) => ids.has(`mapping:${subject}`)),
    roles: design.roles.filter(({ name }) => ids.has(`role:${name}`)),
  };
}

/** The position of an asset in a design, as a path for `locate`; `null` if the design does not have it. */
export function pathOfAsset({ streams, consumers, mappings, roles }: Design, id: string): [string, number] | null {
  const ids = {
    streams: streams.map(streamId),
    consumers: consumers.map(consumerId),
    mappings: mappings.map(({ subject }) => `mapping:${subject}`),
    roles: roles.map(({ name }) => `role:${name}`),
  };
  const [list, all] = Object.entries(ids).find(([, own]) => own.includes(id)) ?? [];
  return list === undefined || all === undefined ? null : [list, all.indexOf(id)];
}

/**
 * Builds the description that the user sees for one changed asset, from its difference and its apply step.
 *
 * @param step `undefined` for a mapping or role, because all mappings and roles are applied in one shared step
 */
export function changeOf({ kind, name, state, fields }: Difference, step: ApplyStep | undefined): AssetChange {
  const does = state === 'plan-only' ? 'create' : state === 'differs' ? 'update' : 'delete';
  const { refused = [], loses = [], irreversible = null, question = null } = step ?? {};
  const isHarmless = does === 'delete' && loses.length === 0;
  return {
    kind,
    name,
    does,
    fields: fields.map(({ field, live, plan }) => ({
      field,
      from: formatFieldValue(kind, field, live),
      to: formatFieldValue(kind, field, plan),
    })),
    refused,
    ...(step?.isInvalid && { isInvalid: true }),
    loses,
    // Ask for confirmation even if a snapshot is taken. Merely switching the git branch can change the design, and that
    // should not delete data.
    question: isHarmless ? null : (irreversible ?? question),
    line: null,
  };
}

/** A value of a configuration field in the units that people use: `7 d`, `no limit`. */
export function formatFieldValue(kind: Difference['kind'], name: string, value: unknown): string {
  const fields = kind === 'stream' ? streamFields : kind === 'consumer' ? consumerFields : [];
  const field = fields.find((candidate) => candidate.name === name);
  // Show the default if there is no value, because the server omits fields that have their default.
  return shownValue(field ?? { name, unit: 'text' }, value ?? field?.default);
}

function streamId({ name }: PlannedStream): string {
  return idOf({ kind: 'stream', name });
}

function consumerId(consumer: PlannedConsumer): string {
  return idOf({ kind: 'consumer', name: `${consumer.stream}/${consumerName(consumer)}` });
}

/** The server gives a new stream a duplicate window of two minutes, or of `max_age` if that is shorter. */
function defaultWindow(stream: PlannedStream): number {
  return Math.min(Number(STREAM_DEFAULTS.get('duplicate_window')), Number(stream['max_age']) || Infinity);
}

function hasDefaultWindow(stream: PlannedStream): boolean {
  return stream['duplicate_window'] === defaultWindow(stream);
}
