import { z } from 'zod';
import { subjectMatches } from '#basics/subject/subject.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';

/*
 * Predicts which stored messages a stream deletes when one of its consumers changes. A work queue keeps a message until
 * its consumer has acked it, and an interest stream until all matching consumers have.
 *
 * The rules are from nats-server, `server/consumer.go`: needAck, cleanupNoInterestMessages,
 * checkStateForInterestStream. The last function deletes the messages that a consumer has moved past, even those that
 * the consumer skipped because its filter did not match them at that time. The server runs this function after an
 * election, and otherwise within three minutes. It looks at each sequence only once (`chkflr`), so a message that it
 * has passed under the old filter stays until the server restarts.
 */

/** The fields of a consumer that decide which messages its stream keeps. */
export interface InterestedConsumer {
  name: string;
  /** The consumer's filter subjects. Empty means every subject. */
  filters: readonly string[];
  /** Sequence of the last delivered message. */
  delivered: number;
  /** Up to this sequence, every message is acked or was never for this consumer. */
  ackFloor: number;
  inFlight: number;
  /**
   * Messages that were redelivered and are not acked: in flight or given up. `null` if the server does not report it,
   * as with `max_deliver` 1.
   */
  redelivered: number | null;
  /** The sequence of the next message that waits for its first delivery; `null` if there is none. */
  next: number | null;
}

export interface KeepingStream {
  retention: 'limits' | 'workqueue' | 'interest';
  lastSeq: number;
  keepers: readonly InterestedConsumer[];
}

export type InterestChange =
  | { kind: 'filter'; name: string; filters: readonly string[] }
  /** Resets the consumer to continue at this sequence. */
  | { kind: 'reset'; name: string; to: number }
  | { kind: 'remove'; name: string };

/** The maximum number of subjects that `InterestLosses.subjects` lists. */
export const MAX_NAMED = 5;

/** How many messages a change deletes. */
export const InterestLosses = z.object({
  /** The lower bound: this many are certainly deleted. */
  least: z.number().int(),
  most: z.number().int(),
  /** Some subjects of the deleted messages. */
  subjects: z.array(z.string()),
  /**
   * Whether the messages are deleted at once. Otherwise the server can delete them later, as after an election or a
   * restart.
   */
  isAtOnce: z.boolean(),
});
export type InterestLosses = z.infer<typeof InterestLosses>;

export interface StoredMessage {
  seq: number;
  subject: string;
}

/**
 * Whether a change of a consumer keeps or deletes a message. It is `unknown` if that depends on facts that the servers
 * do not report: which messages are in flight or given up, or how far the consumer has read through the stream.
 */
export type Fate = 'kept' | 'deleted' | 'unknown';

type Answer = 'yes' | 'no' | 'unknown';

/** A record of the messages that a stream deleted because one of its consumers was changed. Later diagnoses use it. */
export const KeptLoss = InterestLosses.extend({
  stream: z.string(),
  consumer: z.string(),
  change: z.enum(['filter', 'reset', 'remove']),
  /** Milliseconds since the epoch. */
  at: z.number(),
  /**
   * Set if another tool made the change. The counts then omit the messages that were already deleted when Jetlab
   * noticed the change.
   */
  isCountedLater: z.literal(true).optional(),
});
export type KeptLoss = z.infer<typeof KeptLoss>;

/**
 * Returns the sequences at which the `Fate` of the messages on one subject can change, in ascending order. Between two
 * such sequences, all messages on a subject have the same fate.
 */
export function turningPoints({ keepers, lastSeq }: KeepingStream, change: InterestChange): number[] {
  const all = keepers.flatMap(({ delivered, ackFloor, next }) => [delivered, ackFloor, (next ?? 0) - 1]);
  if (change.kind === 'reset') all.push(change.to - 1);
  return [...new Set(all)].filter((seq) => seq > 0 && seq < lastSeq).toSorted((a, b) => a - b);
}

/** Formats the losses: "2 messages on jobs.b", "up to 40 messages on a, b and others". */
export function describeLosses({ least, most, subjects }: Pick<InterestLosses, 'least' | 'most' | 'subjects'>): string {
  const count =
    least === most
      ? formatCountOf(most, 'message')
      : `${least === 0 ? 'up to' : `${formatCount(least)} to`} ${formatCountOf(most, 'message')}`;
  return `${count} on ${subjects.join(', ')}${subjects.length === MAX_NAMED ? ' …' : ''}`;
}

/** Says what a recorded change did at its time. */
export function describeKeptLoss(loss: KeptLoss): string {
  const what = { filter: 'A change of the filter', reset: 'A reset', remove: 'The deletion' }[loss.change];
  const did = loss.isAtOnce ? `${loss.stream} delete` : 'it skip';
  const caveat = loss.isCountedLater ? ' More may have gone before Jetlab noticed the change.' : '';
  return `${what} of ${loss.consumer} ${loss.least === 0 ? 'may have ' : ''}made ${did} ${describeLosses(loss)}.${caveat}`;
}

/** Why no consumer gets these messages, as a sentence. */
export function reasonOfLoss(
  change: InterestChange['kind'],
  consumer: string,
  { isAtOnce }: { isAtOnce: boolean },
): string {
  switch (change) {
    case 'remove':
      return `Only ${consumer} still needs them.`;
    case 'reset':
      return `${consumer} skips them, and no other consumer needs them.`;
    case 'filter':
      return isAtOnce
        ? `The new filter of ${consumer} does not match them, and no other consumer needs them.`
        : `Only the new filter of ${consumer} matches them, and ${consumer} has already gone past them.`;
  }
}

/** Returns a function that predicts, for each message in the stream, whether the change of a consumer deletes it. */
export function fateAfter(stream: KeepingStream, change: InterestChange): (message: StoredMessage) => Fate {
  const changed = stream.keepers.find(({ name }) => name === change.name);
  if (changed === undefined || stream.retention === 'limits') return () => 'kept';
  const fate =
    stream.retention === 'workqueue' ? fateInQueue(changed, change) : fateOfInterest(stream, changed, change);
  // If a consumer is reset to a sequence past the end of its stream, the server deletes nothing for that consumer until
  // the stream reaches that sequence.
  const isBehindEnd = change.kind === 'reset' && change.to > stream.lastSeq + 1;
  return isBehindEnd ? (message) => (fate(message) === 'kept' ? 'kept' : 'unknown') : fate;
}

/** Like `fateAfter`, for a work queue. Its filters do not overlap, so only the changed consumer matters. */
function fateInQueue(interested: InterestedConsumer, change: InterestChange): (message: StoredMessage) => Fate {
  switch (change.kind) {
    case 'remove':
      return () => 'kept';
    case 'reset':
      return ({ seq, subject }) => (seq < change.to && isFor(interested.filters, subject) ? 'deleted' : 'kept');
    case 'filter': {
      const done = interested.inFlight > 0 ? interested.delivered : interested.ackFloor;
      // While looking for its next match, the consumer may have skipped any message before `next`. The new filter does
      // not bring skipped messages back, and the server deletes them as soon as the consumer acks a later message.
      const scannedUpTo = interested.next ?? Infinity;
      return ({ seq, subject }) => {
        if (!isFor(change.filters, subject) || isFor(interested.filters, subject)) return 'kept';
        return seq <= done ? 'deleted' : seq < scannedUpTo ? 'unknown' : 'kept';
      };
    }
  }
}

/**
 * When the server removes messages that no consumer needs, it checks at most this many, from the start of the stream.
 */
const MAX_CHECKED = 100_000;

function fateOfInterest(
  { keepers, lastSeq }: KeepingStream,
  interested: InterestedConsumer,
  change: InterestChange,
): (message: StoredMessage) => Fate {
  const others = keepers.filter((candidate) => candidate !== interested);
  if (change.kind === 'remove' && others.length === 0) return () => 'deleted';
  const left = [...others, ...afterChange(interested, change)];
  return (message) => {
    const needs = left.map((interested) => isNeeded(interested, message));
    if (needs.includes('yes')) return 'kept';
    const isChecked =
      change.kind === 'reset'
        ? message.seq < change.to && isFor(interested.filters, message.subject)
        : message.seq > interested.ackFloor && lastSeq - interested.ackFloor <= MAX_CHECKED;
    const isSure = isChecked && !needs.includes('unknown') && !mayBeGivenUp(interested, message);
    return isSure ? 'deleted' : 'unknown';
  };
}

function afterChange(interested: InterestedConsumer, change: InterestChange): InterestedConsumer[] {
  switch (change.kind) {
    case 'remove':
      return [];
    case 'filter':
      return [{ ...interested, filters: change.filters }];
    case 'reset':
      return [{ ...interested, delivered: change.to - 1, ackFloor: change.to - 1, inFlight: 0, redelivered: 0 }];
  }
}

function isNeeded(interested: InterestedConsumer, message: StoredMessage): Answer {
  if (!isFor(interested.filters, message.subject)) return 'no';
  if (message.seq > interested.delivered) return 'yes';
  const mayBeInFlight = message.seq > interested.ackFloor && interested.inFlight > 0;
  return mayBeInFlight || mayBeGivenUp(interested, message) ? 'unknown' : 'no';
}

/**
 * Whether the consumer may have given up on the message. The server does not delete such a message immediately; the
 * time of its deletion depends on state that exists only in the server's memory.
 */
function mayBeGivenUp(
  { filters, delivered, redelivered }: InterestedConsumer,
  { seq, subject }: StoredMessage,
): boolean {
  return redelivered !== 0 && seq <= delivered && isFor(filters, subject);
}

function isFor(filters: readonly string[], subject: string): boolean {
  return filters.length === 0 || filters.some((filter) => subjectMatches(subject, filter));
}
