import { bucketKindOf } from '#basics/nats/bucket-stream.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import { limitsThatDelete } from '#features/config/model/stream/kept-without-ack.ts';

/* The functions in this file add to the text of a remedy what else it does under the present settings. */

/**
 * Adds a warning to a remedy that lets clients work on more messages at once, if that can lose or reorder messages.
 *
 * @param text the remedy, without a full stop
 */
export function inParallel(text: string, config: Partial<ConsumerConfig>): string {
  if (config.ack_policy === 'all')
    return `${text}, but only with a new consumer that has ack_policy explicit. With all, an ack also acks earlier messages that are not done`;
  return config.max_ack_pending === 1
    ? `${text}. With max_ack_pending above 1, messages can finish out of order`
    : text;
}

/** Adds to a remedy that delays redeliveries which settings of the stream can delete a message meanwhile. */
export function withLongerWait(text: string, stream: Partial<StreamConfig> = {}): string {
  const ends = [...limitsThatDelete({ ...stream, name: '' }), ...(stream.allow_msg_ttl === true ? ['its TTL'] : [])];
  return ends.length === 0
    ? text
    : `${text}. A message that ${ends.join(' or ')} deletes during the wait is not tried again`;
}

/** Adds to a remedy that ends a message with `term` that the stream may then delete the message. */
export function withTerm(text: string, retention = 'limits'): string {
  return retention === 'limits' ? text : `${text}. The stream can then delete it as after an ack, so save it first`;
}

/** The risk of deleting a mirror, or a stream with sources. */
export const COPY_DELETION = 'That deletes its messages and its consumers, so first save what its origin no longer has';

/** The risk of letting a stream ack the messages on a subject. */
export const ACK_AS_ANSWER =
  'If a service answers requests there, its callers can then get the ack of the stream as their answer';

/** Whether a stream is a key-value bucket that keeps several revisions of a key. */
export function hasHistory(config: StreamConfig): boolean {
  return bucketKindOf(config) === 'kv' && config.max_msgs_per_subject !== 1;
}

/** The risk of a TTL in a bucket that `hasHistory`. */
export const OLD_VALUE_RETURNS =
  'When the TTL of a value ends, an older revision of its key can become the value again';

/** The limits for a stream as a whole. */
const TOTALS = ['max_msgs', 'max_bytes'] as const;
/** Matches the stream changes that the server does not allow to be reverted. */
const ONE_WAY = /^(allow_msg_ttl|allow_msg_schedules|deny_delete|deny_purge|sealed)=true$/;

/**
 * Returns a sentence, without a full stop, for each side effect of editing a stream.
 *
 * @param changes the new values, such as `max_msgs=200`
 */
export function risksOfEdit(config: StreamConfig, changes: readonly string[]): string[] {
  const sets = (prefix: string): boolean => changes.some((change) => change.startsWith(prefix));
  const left = TOTALS.filter((limit) => (config[limit] ?? -1) > 0 && !sets(`${limit}=`));
  const atLimit = config.discard === 'new' ? 'refuses new messages' : 'deletes its oldest messages';
  return [
    sets('max_') &&
      left.length > 0 &&
      `With a higher limit it can reach ${left.join(' and ')}, where it ${atLimit}, of any subject`,
    // Markers turn on TTLs too.
    (sets('allow_msg_ttl=true') || sets('subject_delete_marker_ttl=')) &&
      config.allow_msg_ttl !== true &&
      'It then also deletes stored messages whose Nats-TTL has run out, such as those that it has copied with one',
    sets('allow_msg_ttl=true') && hasHistory(config) && OLD_VALUE_RETURNS,
    sets('max_msgs_per_subject=') &&
      config.discard_new_per_subject === true &&
      config.max_msgs_per_subject === 1 &&
      'It then no longer refuses a second message on any subject',
    sets('no_ack=false') && ACK_AS_ANSWER,
    sets('subject_delete_marker_ttl=') &&
      'A reader that is further behind than that then misses a marker, and keeps the deleted value',
    ...changes
      .flatMap((change) => ONE_WAY.exec(change)?.[1] ?? [])
      .map((field) => `Nobody can turn ${field} off again`),
  ].filter((risk) => risk !== false);
}
