import { backsBucket, bucketKindOf } from '#basics/nats/bucket-stream.ts';
import type { ConfigField } from '#basics/nats/config-field.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { writeBytes } from '#basics/text/bytes.ts';
import { consumerFields, type ConsumerConfig } from '#features/config/model/consumer/index.ts';
import { shownValue } from '#features/config/model/shown-value.ts';
import { streamFields } from '#features/config/model/stream/index.ts';
import { duration } from './format.ts';

/** Fields that change nothing in how messages are stored or delivered. */
const LABELS = new Set(['name', 'durable_name', 'description', 'metadata']);

type Notes = Readonly<Record<string, string | false>>;

/**
 * Formats the settings of a stream that differ from the defaults. Also includes `retention` and `duplicate_window`
 * where they apply, because their defaults often surprise users. Adds a note to each setting whose effect differs from
 * what its name suggests.
 */
export function streamSettings(config: StreamConfig): string {
  const replacesOldest = config.discard === 'new' && config.discard_new_per_subject !== true && !backsBucket(config);
  const limits = [config.max_msgs, config.max_bytes, config.max_age, config.max_msgs_per_subject];
  const isUnlimited = limits.every((limit) => (limit ?? 0) <= 0);
  // Show `duplicate_window` only if there is one. Newer servers give a stream with sources no default window, so such a
  // stream does not deduplicate.
  const hasWindow = !config.mirror && (config.duplicate_window ?? 0) > 0;
  const always = backsBucket(config) ? [] : ['retention', ...(hasWindow ? ['duplicate_window'] : [])];
  const settings = formatSettings(streamFields, config, always, {
    retention:
      (config.retention ?? 'limits') === 'limits' &&
      `acks remove no message${isUnlimited ? ', and no limit on count, bytes or age is set' : ''}`,
    max_msgs_per_subject:
      (replacesOldest && 'deletes the oldest, in spite of discard new') ||
      (bucketKindOf(config) === 'kv' &&
        config.max_msgs_per_subject === 1 &&
        'no history: only the newest value of each key'),
    allow_direct: `${(config.num_replicas ?? 1) > 1 ? 'any replica answers a get, also one that is behind; ' : ''}if it has a mirror, that can answer a get too`,
    subject_delete_marker_ttl: config.max_msgs_per_subject !== 1 && 'also the shortest TTL of a message',
    duplicate_window:
      !backsBucket(config) &&
      !config.mirror &&
      'a Nats-Msg-Id reused within it is acked, but neither stored nor counted',
    max_msg_size: 'the max_payload of the servers applies too',
    compression: 'sizes and limits count the bytes before it',
    storage: 'lost when all replicas stop',
    consumer_limits:
      (config.consumer_limits?.inactive_threshold ?? 0) > 0 &&
      'new consumers inherit this, so the server deletes even a durable that no client uses that long',
  });
  if (backsBucket(config)) return isUnlimited ? `${settings}; no max_age and no max_bytes` : settings;
  return hasWindow || config.mirror
    ? settings
    : `${settings}; no duplicate_window (a reused Nats-Msg-Id is stored again)`;
}

/** The settings of a consumer that differ from the defaults. The ack settings are always included. */
export function consumerSettings(config: ConsumerConfig): string {
  const { ack_policy: acks = 'none', backoff, durable_name: durable = '' } = config;
  const hasBackoff = (backoff ?? []).length > 0;
  return formatSettings(
    consumerFields,
    config,
    acks === 'none' || acks === 'flow_control' ? ['ack_policy'] : ['ack_policy', 'ack_wait'],
    {
      ack_policy:
        (acks === 'all' && 'an ack also acks all earlier messages') ||
        (acks === 'flow_control' && 'an answer to flow control acks what was delivered') ||
        (acks === 'none' && 'a message counts as done when it is sent'),
      ack_wait: hasBackoff && 'replaced by the steps of backoff',
      backoff:
        'not used after a nak without a delay; a later step changes the delay of a nak by its difference from the first',
      inactive_threshold: `the server deletes ${durable === '' ? 'it' : 'even this durable'} when no client uses it that long`,
    },
  );
}

function formatSettings(
  fields: readonly ConfigField<string, string>[],
  config: Readonly<Record<string, unknown>>,
  always: readonly string[],
  notes: Notes,
): string {
  const shown = fields.filter((field) => always.includes(field.name) || differs(field, config[field.name]));
  const texts = shown.map((field) => {
    const value = config[field.name] ?? field.default;
    const text = value === true ? '' : ` ${formatValue(field, value)}`;
    return `${field.name}${text}${notes[field.name] ? ` (${notes[field.name]})` : ''}`;
  });
  return texts.join(', ') || 'the defaults';
}

function formatValue(field: ConfigField<string, string>, value: unknown): string {
  if (typeof value === 'string') return value;
  // A size is written as in the findings, and without rounding.
  if (field.unit === 'bytes' && typeof value === 'number' && value > 0) return writeBytes(value);
  if (field.name === 'consumer_limits') {
    const { inactive_threshold: idle, max_ack_pending: most } = value as NonNullable<StreamConfig['consumer_limits']>;
    return [most && `max_ack_pending ${most}`, idle && `inactive_threshold ${duration(idle)}`]
      .filter(Boolean)
      .join(' and ');
  }
  return shownValue(field, value).replaceAll('"', '');
}

function differs(field: ConfigField<string, string>, value: unknown): boolean {
  if (LABELS.has(field.name) || !value || value === field.default) return false;
  return typeof value !== 'object' || Object.values(value).some(Boolean);
}
