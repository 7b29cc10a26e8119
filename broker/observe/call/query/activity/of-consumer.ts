import { framesOf } from '../../call-buffer.ts';
import type { ConsumerActivity, Worker } from '../../model/activity.ts';
import type { CallRecord, Client } from '../../record.ts';
import { lastDone, sumUpDeliveries } from './summaries.ts';

const MAX_WORKERS = 50;
const ANSWERS = new Set(['acked', 'naked', 'terminated']);

/** Sums up the calls about one consumer, which are oldest first. */
export function activityOfConsumer(name: string, all: readonly CallRecord[]): ConsumerActivity {
  // The counters begin again with a reset.
  const reset = lastDone(all, 'reset consumer');
  const calls = all.filter(({ at }) => at > (reset?.at ?? 0));
  const deliveries = calls.filter((call) => call.isDelivery);
  const creation = calls.findLast(({ operation }) => operation === 'create consumer');
  const pulls = calls.filter(({ operation }) => operation === 'pull');
  const ended = (outcome: CallRecord['outcome']) => deliveries.filter((call) => call.outcome === outcome);
  const answered = deliveries.filter(({ outcome }) => ANSWERS.has(outcome));
  const keyOf = ({ client, sequence }: CallRecord) => `${client.number} ${sequence}`;
  // An answer has a row of its own if the message was delivered many more times meanwhile.
  const lone = calls.filter(({ operation, outcome }) => operation === 'ack' && ANSWERS.has(outcome));
  const done = new Set([...answered, ...lone].map(keyOf));
  const lacksAnswer = deliveries.filter(({ outcome }) => outcome === 'redelivered' || outcome === 'unanswered');
  const late = ended('acked').filter((call) => call.endedAt !== null && hasOutlasted(call));
  const unanswered = lacksAnswer.filter((call) => hasOutlasted(call) && !done.has(keyOf(call)));
  // The first delivery shows that a message was skipped, also if it passed the link too late to outlast `ack_wait`.
  const overdue = new Set(unanswered.map(keyOf));
  const ofOverdue = lacksAnswer.filter((call) => overdue.has(keyOf(call)));
  return {
    name,
    deliveries: deliveries.length,
    repeats: sumUpDeliveries(
      deliveries.filter(({ count }) => count > 1),
      () => ({}),
    ),
    acks: sumUpDeliveries(ended('acked'), () => ({})),
    naks: sumUpDeliveries(ended('naked'), ({ rare }) => ({ delayMs: rare?.delayMs ?? 0 })),
    terms: sumUpDeliveries(ended('terminated'), ({ rare }) => ({ reason: rare?.text ?? '' })),
    lateAcks: sumUpDeliveries(late, (last) => ({
      longestMs: late.reduce((max, call) => Math.max(max, tookMs(call)), 0),
      fetchMs: fetchBefore(last, pulls),
    })),
    unanswered: sumUpDeliveries(unanswered, ({ client }) => ({
      isSkipped: isSkipped(ofOverdue, answered),
      answeredAt:
        answered.reduce((last, call) => (call.client === client ? Math.max(last, call.endedAt ?? 0) : last), 0) || null,
    })),
    abandoned: sumUpDeliveries(
      lacksAnswer.filter((call) => call.client.closedAt !== null && !hasOutlasted(call)),
      () => ({}),
    ),
    workMs: longestWork(answered, lone),
    workers: workersOf(deliveries, pulls),
    resetBy: reset,
    refusedTo:
      creation?.outcome === 'refused'
        ? { program: creation.client.label, at: creation.at, error: `${creation.rare?.text} (${creation.rare?.code})` }
        : null,
    deletedBy: lastDone(calls, 'delete consumer'),
  };
}

const hasOutlasted = ({ rare }: CallRecord): boolean => rare?.outlastedMs !== undefined;
const tookMs = ({ at, endedAt }: CallRecord): number => (endedAt ?? at) - at;

/** Whether a connection has answered a delivery that came after one of its unanswered ones. */
function isSkipped(unanswered: readonly CallRecord[], answered: readonly CallRecord[]): boolean {
  const latest = new Map(answered.map(({ client, id }) => [client, id]));
  return unanswered.some(({ client, id }) => id < (latest.get(client) ?? 0));
}

/** The length of the fetch that brought this delivery, if it outlasted `ack_wait` and the ack came at its end. */
function fetchBefore(delivery: CallRecord, pulls: readonly CallRecord[]): number | null {
  const { client, at, endedAt, ackWaitMs } = delivery;
  const pull = pulls.findLast((call) => call.client === client && call.at <= at);
  if (pull?.endedAt == null || endedAt === null || (pull.rare?.pulls ?? 1) > 1) return null;
  const isAtEnd = endedAt >= pull.endedAt && endedAt - pull.endedAt < Math.max(ackWaitMs / 2, 100);
  if (!isAtEnd || pull.endedAt - at <= ackWaitMs) return null;
  // A fetch ends before it expires if its batch is full.
  return Math.min(numberIn(pull, 'expires') / 1e6 || Infinity, Math.ceil(tookMs(pull) / 100) * 100);
}

function longestWork(answered: readonly CallRecord[], lone: readonly CallRecord[]): number {
  const answers = [...answered.filter(({ endedAt }) => endedAt !== null), ...lone]
    .map(({ client, at, endedAt }) => ({ client, at, endedAt: endedAt ?? at }))
    .toSorted((a, b) => a.endedAt - b.endedAt);
  const freeAt = new Map<Client, number>();
  let longest = 0;
  for (const { client, at, endedAt } of answers) {
    longest = Math.max(longest, endedAt - Math.max(at, freeAt.get(client) ?? 0));
    freeAt.set(client, endedAt);
  }
  return longest;
}

function workersOf(deliveries: readonly CallRecord[], pulls: readonly CallRecord[]): Worker[] {
  const pullsOf = Map.groupBy(pulls, ({ client }) => client);
  const latest = [...new Map(deliveries.map((call) => [call.sequence, call])).values()];
  const held = Map.groupBy(
    latest.filter(({ outcome }) => outcome === 'waiting' || outcome === 'unanswered'),
    ({ client }) => client,
  );
  return [...new Set([...pullsOf.keys(), ...deliveries.map(({ client }) => client)])]
    .toSorted((a, b) => (b.closedAt ?? Number.MAX_VALUE) - (a.closedAt ?? Number.MAX_VALUE))
    .slice(0, MAX_WORKERS)
    .map((client) => {
      const [oldest] = held.get(client)?.toSorted((a, b) => a.at - b.at) ?? [];
      return {
        program: client.label,
        connectedAt: client.connectedAt,
        closedAt: client.closedAt,
        holds: held.get(client)?.length ?? 0,
        oldest: oldest ? { seq: oldest.sequence ?? 0, at: oldest.at } : null,
        pull: describePulls(pullsOf.get(client) ?? []),
      };
    });
}

function describePulls(pulls: readonly CallRecord[]): Worker['pull'] {
  const last = pulls.at(-1);
  if (last === undefined) return null;
  const { at, endedAt, outcome, rare } = last;
  return {
    at: endedAt ?? at,
    // A client that keeps a buffer asks for all of it first, and then only for what is missing.
    batch: Math.max(1, ...[...pulls.slice(0, 1), last].map((pull) => numberIn(pull, 'batch'))),
    isOpen: outcome === 'waiting',
    refusal: outcome === 'refused' ? `${rare?.code} ${rare?.text}` : null,
  };
}

/** A field of the first request of a pull; 0 if it has none. */
function numberIn(pull: CallRecord, field: string): number {
  return Number(new RegExp(`"${field}":\\s*(\\d+)`).exec(framesOf(pull)[0]?.payload?.toString() ?? '')?.[1] ?? 0);
}
