import type { StreamConfig, StreamFieldName } from '#basics/nats/stream-config/schema.ts';
import { isSubset } from '#basics/subject/subject.ts';
import { formatLimitBytes } from '#basics/text/bytes.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { isSameSetting, isSameValue, type FieldChange } from '../config-diff.ts';
import { withStreamDefaults, type CompleteStreamConfig } from './defaults.ts';
import { discardOldWarning } from './discard-old.ts';
import { streamFields } from './fields/all.ts';

/** The change of one stream field, which can be a field that this version of Jetlab does not know. */
export type StreamChange = FieldChange<StreamFieldName | (string & {})>;

interface Held {
  messages: number;
  bytes: number;
  consumers: number;
}

/**
 * Lists the fields that an update changes, in the order of the form. Each entry has the old and the new value, the
 * reason if the server would refuse the change, and its effect on stored messages. The rules come from
 * configUpdateCheck in nats-server's `server/stream.go`. `checkStreamConfig` checks the values themselves.
 *
 * @param holds the current content of the stream. Without it, the texts do not say how much would be lost
 */
export function diffStreamConfig(before: StreamConfig, after: StreamConfig, holds?: Held): StreamChange[] {
  const [from, to] = [withStreamDefaults(before), withStreamDefaults(after)];
  const known = streamFields.map((field) => field.name as string);
  const others = [...new Set([...Object.keys(before), ...Object.keys(after)])].filter((name) => !known.includes(name));
  const names = [...known, ...others.toSorted()];
  const both = { from, to };
  const isBothMoved = !isSameValue(from.num_replicas, to.num_replicas) && !isSameValue(from.placement, to.placement);
  return names.flatMap((field) => {
    if (isSameSetting(from[field], to[field])) return [];
    const change: StreamChange = { field, from: from[field], to: to[field], ...judge(field, both, holds) };
    if (isBothMoved && field === 'placement') {
      change.refused = 'You cannot change replicas and placement together. Change the replicas first.';
      change.code = 10123;
    }
    return [change];
  });
}

/**
 * Describes the stored data that a change deletes; `null` if the change deletes nothing, or only copies messages to
 * other servers.
 *
 * @public for optional features
 */
export function lossOf({ field, from, to, moves }: StreamChange): string | null {
  const onlyCopies = field === 'placement' || (field === 'num_replicas' && Number(to) > Number(from));
  return onlyCopies || field === 'sealed' ? null : (moves ?? null);
}

type Verdict = Pick<StreamChange, 'refused' | 'code' | 'moves' | 'note'>;
interface Both {
  from: CompleteStreamConfig;
  to: CompleteStreamConfig;
}

function judge(field: string, { from, to }: Both, holds: Held | undefined): Verdict {
  const isOver = Object.hasOwn(RULES, field) ? RULES[field] : undefined;
  return isOver === undefined ? {} : isOver(from, to, holds);
}

const never =
  (text: string, code = 10052) =>
  (): Verdict => ({ refused: text, code });
const onlyOn =
  (text: string) =>
  (from: unknown, to: unknown): Verdict =>
    from === true && to !== true ? { refused: text, code: 10052 } : {};

const STAYS_OVER: Verdict = {
  note: 'With discard new, the stream keeps its messages. It refuses new ones while it is over this limit.',
};

const RULES: Record<string, (from: CompleteStreamConfig, to: CompleteStreamConfig, holds?: Held) => Verdict> = {
  name: never('You cannot rename a stream.', 10056),
  storage: never('You cannot change the storage of a stream.'),
  persist_mode: never('You cannot change the persist mode of a stream.'),
  allow_msg_counter: never('You can turn counters on only when you create a stream, and never off.'),
  retention: (from, to) => {
    if (from.retention === 'workqueue' || to.retention === 'workqueue')
      return { refused: 'You cannot change a stream to a work queue, or a work queue to something else.', code: 10052 };
    if (to.retention === 'interest')
      return {
        moves: 'The stream deletes messages that every consumer has acked, and messages that no consumer needs.',
      };
    return { note: 'From now on messages stay in the stream after an ack.' };
  },
  mirror: (from, to, holds) => {
    if (to.mirror == null)
      return {
        note: `The mirror becomes an independent stream with ${countOf(holds?.messages)}. You can then publish to it.`,
      };
    return {
      refused: 'You cannot change a mirror, you can only remove it.',
      code: from.mirror == null && to.subjects.length > 0 ? 10034 : 10055,
    };
  },
  sealed: (from, to) => ({
    ...onlyOn('You cannot unseal a stream.')(from.sealed, to.sealed),
    ...(to.sealed
      ? {
          moves:
            'The stream accepts no new messages, and nobody can delete messages. Messages with their own TTL still expire.',
        }
      : {}),
  }),
  deny_delete: (from, to) => onlyOn('You cannot allow deletes again.')(from.deny_delete, to.deny_delete),
  deny_purge: (from, to) => onlyOn('You cannot allow a purge again.')(from.deny_purge, to.deny_purge),
  allow_msg_ttl: (from, to) => onlyOn('You cannot turn message TTL off again.')(from.allow_msg_ttl, to.allow_msg_ttl),
  allow_msg_schedules: (from, to) =>
    onlyOn('You cannot turn scheduled messages off again.')(from.allow_msg_schedules, to.allow_msg_schedules),
  first_seq: () => ({ note: 'The server accepts the value, but the sequences do not change.' }),
  num_replicas: (from, to, holds) => {
    const [less, more] = [from.num_replicas, to.num_replicas];
    if (more > less) {
      const copies = more - less === 1 ? 'one more server' : `${more - less} more servers`;
      return { moves: `The servers copy ${sizeOf(holds)} to ${copies}.` };
    }
    return { moves: `The servers delete ${less - more} of ${less} copies.` };
  },
  placement: (_, __, holds) => ({ moves: `The servers move ${sizeOf(holds)} to other servers.` }),
  max_age: (from, to) =>
    to.max_age > 0 && (from.max_age === 0 || to.max_age < from.max_age)
      ? { moves: `The stream deletes messages older than ${formatDuration(nanosFromWire(to.max_age))}.` }
      : {},
  max_bytes: (from, to, holds) => {
    if (!isTighter(from.max_bytes, to.max_bytes)) return {};
    const over = holds === undefined ? null : holds.bytes - to.max_bytes;
    if (over !== null && over <= 0) return {};
    if (to.discard === 'new') return STAYS_OVER;
    const limit = formatLimitBytes(to.max_bytes);
    return {
      moves:
        over === null
          ? `The stream deletes its oldest messages whenever it has more than ${limit}.`
          : `The stream deletes its oldest messages until it has ${limit}, about ${formatLimitBytes(over)} less.`,
    };
  },
  max_msgs: (from, to, holds) => {
    if (!isTighter(from.max_msgs, to.max_msgs)) return {};
    const over = holds === undefined ? null : holds.messages - to.max_msgs;
    if (over !== null && over <= 0) return {};
    if (to.discard === 'new') return STAYS_OVER;
    return {
      moves:
        over === null
          ? 'The stream deletes the oldest messages over this limit.'
          : `The stream deletes its oldest ${countOf(over)}.`,
    };
  },
  discard: (from, to) => {
    const note = discardOldWarning(from, to);
    return note === null ? {} : { note };
  },
  max_msgs_per_subject: (from, to) =>
    isTighter(from.max_msgs_per_subject, to.max_msgs_per_subject)
      ? {
          moves: `The stream keeps only the newest ${to.max_msgs_per_subject === 1 ? 'message' : `${to.max_msgs_per_subject} messages`} of each subject.`,
        }
      : {},
  max_consumers: (_, to, holds) =>
    to.max_consumers > 0 && (holds?.consumers ?? 0) > to.max_consumers
      ? { note: `The stream has ${holds?.consumers} consumers now. They stay, but you cannot add more.` }
      : {},
  subjects: (from, to) => {
    const lost = from.subjects.filter((subject) => !to.subjects.some((other) => isSubset(subject, other)));
    if (lost.length === 0) return {};
    return { note: `The stream no longer stores new messages on ${lost.join(', ')}. Stored messages stay.` };
  },
  compression: () => ({ note: 'This affects new blocks. Blocks on disk stay as they are.' }),
  duplicate_window: () => ({ note: 'With a shorter window, the server forgets older message ids at once.' }),
  consumer_limits: (_, __, holds) =>
    (holds?.consumers ?? 0) > 0
      ? { note: 'The server refuses this if an existing consumer is over the new limits.' }
      : {},
};

function isTighter(from: number, to: number): boolean {
  return to > 0 && (from <= 0 || to < from);
}

function countOf(messages: number | undefined): string {
  if (messages === undefined) return 'its messages';
  return messages === 1 ? '1 message' : `${messages.toLocaleString('en')} messages`;
}

function sizeOf(holds: Held | undefined): string {
  return holds === undefined ? 'all messages' : `${countOf(holds.messages)} (${formatLimitBytes(holds.bytes)})`;
}
