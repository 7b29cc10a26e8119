import { formatCount, formatCountOf, formatFew } from '#basics/text/count.ts';
import { formatLength, formatUptime } from '#basics/text/elapsed.ts';
import { howToBeFaster } from '../faster.ts';
import { advice, waiting, type Evidence } from '../format.ts';
import type { Cause } from '../rule.ts';
import { LASTING_MS } from '../watch-time.ts';
import {
  isAsked,
  isFull,
  isPush,
  isSingle,
  lastDelivery,
  nameOf,
  seenOf,
  standsStill,
  type ConsumerCase,
} from './case.ts';
import { blocking, figures } from './facts.ts';
import { redeliveryWait } from './redelivery-time.ts';
import type { ConsumerRule } from './rule.ts';

/** A message that has waited this long for its first delivery counts as late. */
const LATE_MS = 5_000;
/** A client may work on a batch for this long before it asks again. */
const BATCH_MS = 60_000;

/** Describes a consumer that delivers, and warns if it falls behind. */
export const busy: ConsumerRule = {
  code: 'consumer.behind',
  needs: 'counters',
  concernsStream({ severity }, context) {
    const { first, second } = context;
    if (severity !== 'info' || (first.num_pending > 0 && second.num_pending > first.num_pending)) return true;
    if (second.num_pending > 0 && lateMsOf(context) > LASTING_MS) return true;
    const hasFloorStayed = second.ack_floor.stream_seq < first.delivered.stream_seq;
    return first.num_ack_pending > 0 && second.num_ack_pending >= first.num_ack_pending && hasFloorStayed;
  },
  judge(context) {
    if (isSingle(context)) return backlogOf(context);
    const { first, second, apartMs } = context;
    const { num_pending: pending } = second;
    const hasFloorMoved = first.ack_floor.consumer_seq !== second.ack_floor.consumer_seq;
    const hasJustAsked = pending > 0 && !isPush(context) && isAsked(context) && first.num_waiting === 0;
    if (standsStill(context) && !hasFloorMoved && !hasJustAsked) return null;
    // Give a count, and no rate or time to catch up: two samples cannot tell one burst from steady work.
    const deliveries = second.delivered.consumer_seq - first.delivered.consumer_seq;
    const counted = `${formatCountOf(deliveries, 'delivery', 'deliveries')} in ${formatLength(apartMs)}`;
    const lateMs = lateMsOf(context);
    // A client that works in batches has a growing backlog too, but has taken all that waited at the first sample.
    const isFallingBehind =
      pending > first.num_pending && lateMs > (deliveries > 0 ? Math.max(LATE_MS, apartMs) : BATCH_MS);
    const isRepeating = deliveries > 0 && second.delivered.stream_seq === first.delivered.stream_seq;
    const late = lateMs > LATE_MS ? `, the next for ${formatUptime(lateMs)}` : '';
    const stillMs = context.now - (lastDelivery(context) ?? context.now);
    const hasStopped = deliveries > 0 && pending > 0 && stillMs > LATE_MS;
    const who = nameOf(context);
    const moves = `${who} ${hasStopped ? 'has moved' : 'moves'}`;
    const seen =
      deliveries > 0
        ? `${isRepeating ? `${who} only delivers earlier messages again` : isFallingBehind ? `The backlog of ${who} grew from ${first.num_pending} to ${pending}` : moves}: ${counted}`
        : `${hasFloorMoved ? `The ack floor of ${who} has moved` : `A client has just asked ${who}`}, and it counts no new delivery in ${formatLength(apartMs)}`;
    const lately = hasStopped ? `, but none in the last ${formatLength(stillMs)}` : '';
    const { max_ack_pending: most = 0 } = context.config;
    const isFull = pending > 0 && most > 0 && Math.min(first.num_ack_pending, second.num_ack_pending) >= most;
    const full = isFull ? ` It is at its max_ack_pending of ${most}.` : '';
    // One message can be stuck while the others flow.
    const stuck = hasFloorMoved || isRepeating || deliveries === 0 ? null : context.oldest;
    const left =
      stuck && stuck.seq <= first.delivered.stream_seq ? ` Message ${stuck.seq} got no ack in that time.` : '';
    return {
      severity: isFallingBehind ? 'warning' : 'info',
      // That it delivers must not stand above a finding about lost messages.
      role: pending === 0 && left === '' ? 'note' : 'aside',
      cause: `${seen}${lately}.${left}`,
      since: null,
      evidence: [
        ...workersOf(context),
        ...(hasFloorMoved ? [] : blocking(context)),
        ...(left ? [redeliveryWait(context)] : []),
        ...figures(context),
      ],
      effect: `${pending === 0 ? 'No message waits' : waiting(pending)}${late}.${full}`,
      ways: pending === 0 || isRepeating ? [] : [advice(backlogAdvice(context, hasStopped))],
    };
  },
};

/** How long the next message has waited since the consumer began. A mirror has the times of its origin, so 0 there. */
function lateMsOf({ second, of, next, created, now }: ConsumerCase): number {
  const storedAt = second.num_pending > 0 && of.mirror === null ? next?.at : null;
  return storedAt ? now - Math.max(storedAt, created ?? 0) : 0;
}

/** Describes the backlog of a single reading. `first` then has the `num_pending` of an earlier one, if there was one. */
function backlogOf(context: ConsumerCase): Cause | null {
  const [before, pending] = [context.first.num_pending, context.second.num_pending];
  if (pending === 0) return null;
  const grows = pending > before;
  return {
    severity: grows ? 'warning' : 'info',
    cause: grows
      ? `The backlog of ${nameOf(context)} grew from ${before} to ${pending}.`
      : `${waiting(pending)} for ${nameOf(context)}.`,
    evidence: [...workersOf(context), ...figures(context)],
    effect: 'Messages are processed late, or a limit of the stream deletes them first.',
    ways: [advice(backlogAdvice(context, false))],
  };
}

function workersOf(context: ConsumerCase): Evidence {
  const { workers = [], workMs = 0 } = seenOf(context) ?? {};
  const open = workers.filter(({ closedAt }) => closedAt === null);
  if (open.length === 0) return [];
  const names = open.map(
    ({ program, pull }) => `${program}${pull ? ` (pulls ${formatCount(pull.batch)} at a time)` : ''}`,
  );
  return [
    {
      label: 'Workers',
      value: `${formatFew(names, 3)}${workMs > 0 ? `; up to ${formatLength(workMs)} for a message` : ''}`,
    },
  ];
}

function backlogAdvice(context: ConsumerCase, hasStopped: boolean): string {
  return hasStopped && !isPush(context) && !isFull(context)
    ? 'Look whether its clients still ask, and at their errors'
    : howToBeFaster(context.config, context.second.num_ack_pending);
}
