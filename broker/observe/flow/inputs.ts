import { subjectMatches } from '#basics/subject/subject.ts';
import type { CallRecord, Client, Consumer } from '../call/record.ts';
import type { Ties } from '../trace/ties.ts';
import { meanRate, medianDuration, newest, recentRate } from './figures.ts';
import type { SeenConsumer, SeenInput } from './model/flows.ts';
import { median } from './model/median.ts';

const FAILED = new Set(['naked', 'terminated', 'redelivered', 'unanswered']);
const WAIT_SAMPLES = 15;

/** The messages that one service has got on one subject, or from one bucket. */
export interface InputCalls {
  service: string;
  input: string;
  isBucket: boolean;
  calls: CallRecord[];
}

export function hasFailed({ outcome }: CallRecord): boolean {
  return FAILED.has(outcome);
}

/** Names a consumer as a design could: a temporary one has no name that lasts. */
export function nameOfConsumer({ stream, name, config }: Consumer): Pick<SeenConsumer, 'stream' | 'name'> {
  return { stream, name: config === null || config.isDurable ? name : null };
}

/** @param subscriptions the `subscribe` calls of the service */
export function describeInput(
  { input, isBucket, calls }: InputCalls,
  subscriptions: readonly CallRecord[],
  now: number,
): SeenInput {
  const consumers = isBucket
    ? []
    : [...new Set(calls.map(({ consumer }) => consumer))].flatMap((consumer) =>
        consumer ? nameOfConsumer(consumer) : [],
      );
  const core = calls.findLast(({ consumer }) => consumer === null);
  const queue =
    core &&
    subscriptions.find(({ subject, rare }) => rare?.name !== undefined && subjectMatches(core.subject, subject))?.rare
      ?.name;
  const aloneMs = median(alone(calls));
  const ended = calls.filter(({ endedAt }) => endedAt !== null);
  const lastEnd = ended.reduce((last, { endedAt }) => Math.max(last, endedAt ?? 0), 0);
  const throughput = Math.min(
    meanRate(calls) ?? 0,
    (ended.length * 1_000) / Math.max(1, lastEnd - (calls[0]?.at ?? 0)),
  );
  return {
    input,
    isBucket,
    consumers: [...new Map(consumers.map((consumer) => [JSON.stringify(consumer), consumer])).values()],
    overCore: core ? { queue: queue ?? null } : null,
    count: calls.length,
    failed: calls.filter(hasFailed).length,
    perSecond: recentRate(calls, now),
    inProgramMs: medianDuration(calls, now),
    aloneMs,
    atOnce: (throughput * (aloneMs ?? 0)) / 1_000,
  };
}

/** The consumers of these pulls and deliveries, with their figures. */
export function describeConsumers(calls: readonly CallRecord[], ties: Ties): SeenConsumer[] {
  const { now } = ties.snapshot;
  const byConsumer = [...Map.groupBy(calls, ({ consumer }) => consumer as Consumer)];
  return [...Map.groupBy(byConsumer, ([consumer]) => JSON.stringify(nameOfConsumer(consumer))).values()].map((same) => {
    const deliveries = same
      .flatMap(([, own]) => own.filter(({ isDelivery }) => isDelivery))
      .sort((a, b) => a.id - b.id);
    const waits = newest(
      deliveries.slice(-20 * WAIT_SAMPLES).filter(({ count }) => count === 1),
      now,
      WAIT_SAMPLES,
    ).flatMap((delivery) => {
      const publish = ties.stored.of(delivery)?.publish;
      return publish ? Math.max(0, delivery.at - publish.at) : [];
    });
    return {
      ...nameOfConsumer(same[0]?.[0] as Consumer),
      perSecond: recentRate(deliveries, now),
      redeliveredPerSecond: recentRate(
        deliveries.filter(({ count }) => count > 1),
        now,
      ),
      waitMs: median(waits),
    };
  });
}

/**
 * How long the messages were in the program that came while their connection had no other. A link does not see when a
 * handler begins, so any other message may have waited in the client's buffer.
 */
function alone(calls: readonly CallRecord[]): number[] {
  const busyUntil = new Map<Client, number>();
  const times: number[] = [];
  for (const { client, at, endedAt } of calls) {
    const until = busyUntil.get(client) ?? 0;
    if (endedAt !== null && at >= until) times.push(endedAt - at);
    busyUntil.set(client, Math.max(until, endedAt ?? 0));
  }
  return times.slice(-1_000);
}
