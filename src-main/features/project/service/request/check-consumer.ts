import { isDeepStrictEqual } from 'node:util';
import { isJetlabError } from '#basics/errors/errors.ts';
import { subjectMatches } from '#basics/subject/subject.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { Host } from '#features/contracts.ts';
import { countGets, type Bounds } from '../../model/request/count-gets.ts';
import { cannotCheck, judged, type RequestCheck } from '../../model/request/outcome.ts';
import type { Expectation } from '../../model/request/request-file.ts';
import type { Waits } from './step-waits.ts';
import {
  deletedAfter,
  isOtherStream,
  messagesIn,
  sequencesIn,
  streamPosition,
  type StreamPosition,
} from './stream-since.ts';

type Gets = Expectation['consumers'][number];
/** The number of new messages that a consumer has got, or the reason why they cannot be counted. */
type Count = Bounds | string;

/** The maximum number of times that a consumer and its stream are read to get consistent figures. */
const READS = 3;
/** The maximum number of new messages that are read to confirm a count. */
const MAX_COMPARED = 1_000;

/** The state of a consumer and its stream at one moment. */
export interface ConsumerPosition {
  created: string;
  leader: string | null;
  filters: string[];
  /** The number of deliveries, including redeliveries. */
  deliveries: number;
  /** The stream sequence up to which the consumer has delivered. */
  reached: number;
  pending: number;
  unacked: number;
  stream: StreamPosition;
}

/** Describes a `consumers` expectation as a clause, for use in a "cannot check" result. */
export const whetherGets = ({ consumer, gets }: Gets): string =>
  `${consumer} got ${formatCountOf(gets, 'new message')}`;

async function positionOf(host: Host, { stream, consumer: name }: Gets): Promise<ConsumerPosition> {
  const { created, config, figures, cluster } = await host.call('consumer.get', { stream, name });
  return {
    created,
    leader: cluster.leader,
    filters: filtersOf(config).filter((filter) => filter !== '>'),
    deliveries: figures.delivered.consumer_seq,
    reached: figures.delivered.stream_seq,
    pending: figures.num_pending,
    unacked: figures.num_ack_pending,
    stream: await streamPosition(host, stream),
  };
}

/** The position of a consumer before the step. */
export async function consumerBefore(host: Host, wanted: Gets): Promise<ConsumerPosition> {
  const position = await positionOf(host, wanted);
  if (position.pending > 0) return position;
  // Count the pending messages in the stream itself. A consumer learns of a message a moment after the publish is
  // acked, so its own count may still lack the previous step's message.
  const range = { stream: wanted.stream, after: position.reached, last: position.stream.last };
  try {
    return { ...position, pending: (await sequencesIn(host, range, position.filters)).length };
  } catch (error) {
    if (isJetlabError(error, 'not-permitted')) return position;
    throw error;
  }
}

/**
 * Waits until a consumer has received the expected number of new messages, then keeps watching it until the step
 * ends. Otherwise `gets: 1` could pass just before a second message arrives. `gets: 0` takes the whole wait.
 *
 * @param ackedSeq the sequence of the step's own message, if the consumer's stream has acked it
 */
export async function checkConsumer(
  host: Host,
  wanted: Gets,
  before: ConsumerPosition,
  waits: Waits,
  ackedSeq = 0,
): Promise<RequestCheck> {
  const check = await watchCount(host, wanted, before, waits);
  if (check.isMet) return comparedWithStream(host, wanted, before, ackedSeq, check);
  const now = await positionOf(host, wanted);
  const isInFailover =
    now.leader !== before.leader || now.stream.leader !== before.stream.leader || now.stream.last < ackedSeq;
  return isInFailover && now.created === before.created
    ? cannotCheck(
        whetherGets(wanted),
        'a leader has changed meanwhile, and a former one can answer with outdated figures',
      )
    : check;
}

/**
 * Compares a count that is as expected with the stream's new messages, because it may be too low. In a failover, a
 * former leader or a replica that is behind can answer with outdated figures.
 */
async function comparedWithStream(
  host: Host,
  wanted: Gets,
  before: ConsumerPosition,
  ackedSeq: number,
  check: RequestCheck,
): Promise<RequestCheck> {
  const { stream, gets } = wanted;
  const doubt = (why: string) => cannotCheck(whetherGets(wanted), why);
  const byCounters = (why: string): RequestCheck => ({
    ...check,
    text: `${check.text}. This rests on the consumer's counters alone, because ${why}`,
    hasCaveat: true,
  });
  const { last } = await streamPosition(host, stream);
  if (last < ackedSeq)
    return doubt(`the server that answers for ${stream} does not know the acked message ${ackedSeq}`);
  const after = Math.max(before.stream.last, before.reached);
  if (last <= after) return check;
  if (last - after > MAX_COMPARED) return byCounters(`${stream} got more than ${formatCount(MAX_COMPARED)} messages`);
  const subjects: string[] = [];
  try {
    for await (const { subject } of messagesIn(host, { stream, after, last }, null)) subjects.push(subject);
  } catch (error) {
    if (isJetlabError(error, 'not-permitted')) return byCounters(`the login may not read the messages of ${stream}`);
    throw error;
  }
  const deleted = (await streamPosition(host, stream)).deleted - before.stream.deleted;
  if (subjects.length + deleted < last - after)
    return doubt(`the server that answers for ${stream} lacks new messages`);
  const { filters } = before;
  const own = subjects.filter(
    (subject) => filters.length === 0 || filters.some((filter) => subjectMatches(subject, filter)),
  );
  return own.length > gets ? doubt(`it counts ${gets}, but ${stream} has ${formatCount(own.length)} for it`) : check;
}

async function watchCount(host: Host, wanted: Gets, before: ConsumerPosition, waits: Waits) {
  const seen = new Set<number>();
  const look = () => countOf(host, wanted, before, seen);
  const isTooMany = (count: Count): boolean => typeof count === 'string' || count[0] > wanted.gets;
  if (wanted.gets === 0) return verdict(wanted, await waits.until(look, isTooMany));
  const count = await waits.until(look, (now) => typeof now === 'string' || verdict(wanted, now).isMet);
  // End the watch early only if the count is too high. A low count can be temporary: during a delivery, a message can
  // be missing from both the pending count and the delivered count.
  return verdict(wanted, verdict(wanted, count).isMet ? await waits.holding(look, isTooMany) : count);
}

function verdict(wanted: Gets, count: Count): RequestCheck {
  if (typeof count === 'string') return cannotCheck(whetherGets(wanted), count);
  const [{ consumer, gets }, [least, most]] = [wanted, count];
  const got = `it got ${least === most ? '' : `between ${formatCount(least)} and `}${formatCount(most)}`;
  if (least < most && least <= gets && gets <= most) {
    const why =
      'It had messages from before the step, and the server counts their deliveries together with the new ones';
    return cannotCheck(whetherGets(wanted), `${got}. ${why}`);
  }
  const expected = formatCountOf(gets, 'new message');
  return judged(least === gets, [`${consumer} gets ${expected}`, `${consumer} did not get exactly ${expected}`], got);
}

/**
 * @param seen the sequences of the consumer's new messages that earlier polls found in the stream. This call adds to it
 */
async function countOf(host: Host, wanted: Gets, before: ConsumerPosition, seen: Set<number>): Promise<Count> {
  let now = await positionOf(host, wanted);
  for (let read = 1; ; read += 1) {
    const change = changeOf(before, now);
    if (change !== null) return change;
    if (now.stream.last === before.stream.last) return [0, 0];
    if (before.pending + before.unacked === 0) {
      const got = now.deliveries - before.deliveries + now.pending;
      return [got, got];
    }
    const count = await countBesideOld(host, wanted.stream, { before, now }, seen);
    const after = await positionOf(host, wanted);
    if (read === READS || (after.deliveries === now.deliveries && after.stream.deleted === now.stream.deleted))
      return count;
    now = after;
  }
}

/** Why two positions cannot be compared; `null` if they can. */
function changeOf(before: ConsumerPosition, now: ConsumerPosition): string | null {
  if (isOtherStream(before.stream, now.stream))
    return 'its stream was created again, or has lost its last sequences, or an outdated replica has answered';
  if (now.created !== before.created) return 'it was created again meanwhile';
  if (!isDeepStrictEqual(now.filters, before.filters)) return 'its filters were changed meanwhile';
  return now.deliveries < before.deliveries ? 'its count of deliveries went back meanwhile' : null;
}

/**
 * Counts the new messages of a consumer that had pending or unacked messages before the step. Its counters then mix
 * old and new messages, so this reads the stream.
 */
async function countBesideOld(
  host: Host,
  stream: string,
  { before, now }: Record<'before' | 'now', ConsumerPosition>,
  seen: Set<number>,
): Promise<Bounds> {
  const after = before.stream.last;
  const range = { stream, after: Math.max(after, before.reached), last: now.stream.last };
  const stored = await sequencesIn(host, range, now.filters);
  for (const seq of stored) seen.add(seq);
  const deleted = await deletedAfter(host, stream, after, now.stream);
  const deletedOwn = now.filters.length === 0 ? deleted : seen.size - stored.length;
  const waiting = stored.filter((seq) => seq > now.reached).length;
  return countGets({
    deliveries: now.deliveries - before.deliveries,
    oldWaiting: before.pending,
    oldDeleted: Math.max(0, now.stream.deleted - before.stream.deleted - deleted),
    hasReachedNew: now.reached > after,
    waiting,
    delivered: stored.length - waiting,
    deletedOwn,
    deletedUnknown: Math.max(0, deleted - deletedOwn),
  });
}
