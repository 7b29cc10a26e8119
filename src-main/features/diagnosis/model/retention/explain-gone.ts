import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { RecentChange } from '../background.ts';
import { deletingLimits, formatLimit, type DeletingLimit } from '../balance/stream-balance.ts';
import { messages, timeOf } from '../format.ts';

const REMOVALS = new Set<RecentChange['kind']>(['removal', 'wipe', 'memory-lost', 'damage']);

type Stream = Pick<StreamDetail, 'config' | 'state' | 'created'>;

/** Explains why a stream has no message at this sequence, as far as its counters and settings show. */
export function explainGone(stream: Stream, seq: number, now: number): string {
  const { config, state } = stream;
  const { name, first_seq: start = 1, mirror } = config;
  if (seq > state.last_seq)
    return `Its last sequence is ${formatCount(state.last_seq)}. If it had this message before, its sequences have gone back: it was created anew or restored, or has lost its storage, as in a wipe or, in memory, in a restart. The diagnosis of ${name} shows what Jetlab saw.`;
  if (seq < start) return `It never had one: its sequences begin at ${formatCount(start)} (first_seq).`;
  const used = state.last_seq - Math.max(1, start) + 1;
  const held =
    state.messages === 0
      ? 'no message'
      : `${formatCountOf(state.messages, 'message')}, from sequence ${formatCount(state.first_seq)} on`;
  const isInterior = state.messages > 0 && seq > state.first_seq;
  // The sequence may never have had a message: a purge up to a sequence beyond the stream's end skips the sequences in
  // between.
  const mayBeSkipped = !isInterior && config.deny_purge !== true;
  const causes = automaticCauses(stream, isInterior, now);
  const others = [config.deny_delete !== true && 'a delete', config.deny_purge !== true && 'a purge'].filter(Boolean);
  const otherwise = `${others.join(', ')}${others.length === 0 ? '' : ' or '}a change of its settings`;
  return [
    mirror
      ? `It is gone, or this mirror never copied it. ${name} is at sequence ${formatCount(state.last_seq)}, and has ${held}.`
      : `It is gone${mayBeSkipped ? ', unless a purge skipped this sequence' : ''}. ${name} has given out ${formatCountOf(used, 'sequence')}, and has ${held}.`,
    isInterior && 'Older ones are still there.',
    causes.length === 0
      ? 'Its present settings and figures point to no limit.'
      : `Of its present settings, ${causes.length === 1 ? 'this one deletes' : 'these delete'} such a message: ${causes.join('; ')}.`,
    `The counters would look the same after ${otherwise}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Names the newest change that can have deleted messages and that Jetlab saw; `null` if it saw none. */
export function describeLastRemoval({ config }: Stream, changes: readonly RecentChange[], now: number): string | null {
  const removes = (kind: RecentChange['kind']): boolean =>
    REMOVALS.has(kind) || (kind === 'terminated' && (config.retention ?? 'limits') !== 'limits');
  const last = changes.find(
    ({ kind, isLastReplica, isLossyEdit }) => isLossyEdit || (removes(kind) && isLastReplica !== false),
  );
  return last === undefined
    ? null
    : `Jetlab saw this ${formatUptime(now - last.at)} ago: ${last.text} That may concern other messages.`;
}

/** Explains that the leader does not find a message which the counters of the stream include. */
export function explainUnreadable({ config: { name }, state }: Pick<StreamDetail, 'config' | 'state'>): string {
  return `Its leader does not find it, but counts it as stored: ${messages(state.messages)}, sequences ${formatCount(state.first_seq)} to ${formatCount(state.last_seq)}. A damaged file leaves these figures. The diagnosis of ${name} shows what Jetlab saw.`;
}

/**
 * Lists the settings that may have deleted the message automatically. `isInterior` is true if the stream still has
 * older messages. That rules out `max_msgs` and `max_bytes`, which always delete the oldest message.
 */
function automaticCauses({ config, state, created }: Stream, isInterior: boolean, now: number): string[] {
  const withRemark = (field: DeletingLimit): string => {
    const limit = formatLimit(config, field);
    if (field === 'max_bytes') return `${limit}, of which ${formatBytes(state.bytes)} are used`;
    const isSurprise = field === 'max_msgs_per_subject' && config.discard === 'new';
    return isSurprise ? `${limit}, which discard new does not stop without discard_new_per_subject` : limit;
  };
  return [
    ...deletingLimits({ config, created: timeOf(created), second: state }, now, isInterior).map(withRemark),
    config.allow_msg_ttl === true && 'a TTL of its own (allow_msg_ttl)',
    config.retention === 'workqueue' &&
      'retention workqueue, at its ack or term, or after a reset or a widened filter made its consumer skip it',
    config.retention === 'interest' &&
      'retention interest, at its last ack or term, after a consumer gave it up (max_deliver), or at once if no consumer wants it',
    config.allow_rollup_hdrs === true && 'a later rollup (allow_rollup_hdrs)',
    config.allow_msg_schedules === true && 'the end of a schedule (allow_msg_schedules)',
  ].filter((cause) => cause !== false);
}
