import { StreamConfig, type StreamSource } from '#basics/nats/stream-config/schema.ts';
import { withConsumerDefaults } from '#features/config/model/consumer/defaults.ts';
import { consumerFields } from '#features/config/model/consumer/fields/all.ts';
import { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { withStreamDefaults } from '#features/config/model/stream/defaults.ts';
import { streamFields } from '#features/config/model/stream/fields/all.ts';

/** The stream or consumer configuration that code is generated for. */
export type CodeInput =
  | { kind: 'stream'; name: string; config: StreamConfig }
  | { kind: 'consumer'; name: string; stream: string; config: ConsumerConfig; limits: ConsumerLimits };

/** Limits of the stream, which are also default values for its consumers. */
export type ConsumerLimits = NonNullable<StreamConfig['consumer_limits']>;

/**
 * One configuration value that the generated code must set. `field` is the top-level field's name in the JetStream API,
 * such as `placement`. `path` is the same name, or the path of a nested field, such as `placement.tags`. `path` is
 * empty if the value is not valid for the field.
 */
export interface Value {
  field: string;
  path: string;
  value: unknown;
}

/** The fields that generated code always sets, even to their default value, because people look for them first. */
const ALWAYS = new Set(['name', 'subjects', 'retention', 'storage', 'num_replicas', 'ack_policy']);
/** The server's default `priority_timeout` in nanoseconds (`server/consumer.go`, JsDefaultPinnedTTL). */
const PINNED_TTL = 120_000_000_000;

export function streamInput(config: StreamConfig): CodeInput {
  return { kind: 'stream', name: config.name, config };
}

export function consumerInput(stream: string, config: ConsumerConfig, limits: ConsumerLimits = {}): CodeInput {
  return { kind: 'consumer', name: config.durable_name || config.name || '', stream, config, limits };
}

/**
 * The fields that the code must set, so that the server gets the intended configuration.
 *
 * @param defaults default values of the tool that differ from those of the server; the code sets these fields even if
 *   the configuration leaves them out
 */
export function valuesOf(input: CodeInput, defaults: Readonly<Record<string, unknown>> = {}): Value[] {
  const given = input.config as Record<string, unknown>;
  const complete: Record<string, unknown> =
    input.kind === 'stream' ? completeStream(input.config) : completeConsumer(input.config, input.limits);
  const fields: readonly { name: string; default: unknown }[] = input.kind === 'stream' ? streamFields : consumerFields;
  const shape: Record<string, { safeParse(value: unknown): { success: boolean } }> =
    input.kind === 'stream' ? StreamConfig.shape : ConsumerConfig.shape;

  const known = fields.flatMap(({ name, default: usual }): Value[] => {
    const value = complete[name];
    const differs = Object.hasOwn(defaults, name) && value !== defaults[name];
    const isChosen = !isEmpty(given[name]) && value !== usual;
    if (isEmpty(value) ? !differs || value !== false : !differs && !isChosen && !isExplicit(input, name)) return [];
    return [{ field: name, path: shape[name]?.safeParse(value).success === true ? name : '', value }];
  });
  const names = new Set(fields.map((field) => field.name));
  const others = Object.entries(given).filter(([name, value]) => !names.has(name) && !isEmpty(value));
  return [...known, ...others.map(([name, value]) => ({ field: name, path: name, value }))];
}

/** Sets a missing `src` of each subject transform to `>`, because not every tool accepts a transform without one. */
function completeStream(config: StreamConfig): Record<string, unknown> {
  const whole = <T extends { src?: string | undefined }>(transform: T): T => ({
    ...transform,
    src: transform.src || '>',
  });
  const copy = (source: StreamSource): StreamSource =>
    source.subject_transforms ? { ...source, subject_transforms: source.subject_transforms.map(whole) } : source;
  return {
    ...withStreamDefaults(config),
    ...(config.subject_transform ? { subject_transform: whole(config.subject_transform) } : {}),
    ...(config.republish ? { republish: whole(config.republish) } : {}),
    ...(config.mirror ? { mirror: copy(config.mirror) } : {}),
    ...(config.sources ? { sources: config.sources.map(copy) } : {}),
  };
}

function completeConsumer(config: ConsumerConfig, limits: ConsumerLimits): Record<string, unknown> {
  const { name, ...complete } = withConsumerDefaults(config, limits);
  const isPinned = config.priority_policy === 'pinned_client';
  return {
    ...complete,
    // With ack policy `none`, do not fill in the default `max_ack_pending`: the server refuses an explicit value,
    // although it may set a value itself.
    ...(complete.ack_policy === 'none' ? { max_ack_pending: config.max_ack_pending ?? 0 } : {}),
    ...((config.durable_name ?? '') === '' ? { name } : {}),
    ...(isPinned ? { priority_timeout: config.priority_timeout || PINNED_TTL } : {}),
  };
}

/**
 * Whether the code sets a field even to its default value. A consumer's `num_replicas` is left out, so that the
 * consumer inherits it from its stream.
 */
function isExplicit(input: CodeInput, field: string): boolean {
  return ALWAYS.has(field) && !(input.kind === 'consumer' && field === 'num_replicas');
}

function isEmpty(value: unknown): boolean {
  if (value === undefined || value === null || value === '' || value === false) return true;
  if (Array.isArray(value)) return value.length === 0;
  return typeof value === 'object' && Object.keys(value).length === 0;
}
