import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { diagnoseConsumer } from '#features/diagnosis/model/consumer/causes.ts';
import type { ClusterSnapshot } from './cluster-snapshot.ts';
import { earlierOf, judgeHealth } from './judge-health.ts';
import { snapshotOf } from './testing/consumer-snapshot.ts';
import { figuresOf, type Everyday, type Moment } from './testing/everyday-consumer.ts';

/*
 * Simulates hours of normal consumers. They must cause no warnings, because false alarms make users ignore warnings.
 */
const MINUTE = 60;
const usual: Everyday = {
  publishes: () => 5,
  clients: () => 2,
  work: 0.1,
  batch: 10,
  ackWait: 30,
  maxAckPending: 1_000,
};
/** Returns a `clients` function: two clients, which are both down for `away` seconds in every half hour. */
const restarts = (away: number) => (at: number) =>
  at % (30 * MINUTE) >= 10 * MINUTE && at % (30 * MINUTE) < 10 * MINUTE + away ? 0 : 2;

test.each<[string, Partial<Everyday>]>([
  ['a steady one', {}],
  ['bursts', { publishes: (at) => (at % (10 * MINUTE) === 0 ? 6_000 : 0) }],
  ['nights', { publishes: (at) => (at % (120 * MINUTE) < 60 * MINUTE ? 8 : 0) }],
  ['long jobs', { publishes: (at) => (at % (5 * MINUTE) === 0 ? 1 : 0), work: 4 * MINUTE, batch: 1, maxAckPending: 5 }],
  ['a queue of long jobs', { publishes: (at) => (at === 5 ? 40 : 0), work: 4 * MINUTE, batch: 1, maxAckPending: 2 }],
  ['a deployment of 20 s', { clients: restarts(20) }],
  ['a deployment of 50 s', { clients: restarts(50) }],
  ['one client at a time', { clients: () => 1, batch: 1, maxAckPending: 1 }],
])('%s gives no finding', (_, more) => {
  expect(findingsAbout([{ ...usual, ...more }], 4 * 60 * MINUTE)).toEqual([]);
});

test('fifty applications of one cluster give no finding in an hour', async () => {
  const all = await fc.sample(application, { seed: 25, numRuns: 50 });

  expect(findingsAbout(all, 60 * MINUTE)).toEqual([]);
});

/** An application whose clients are faster than its publishers, so they catch up after a burst or a night. */
const application: fc.Arbitrary<Everyday> = fc
  .record({
    kind: fc.constantFrom('steady', 'bursts', 'nights', 'long jobs'),
    clients: fc.integer({ min: 1, max: 6 }),
    work: fc.constantFrom(0.1, 0.2, 0.5, 1),
    minutes: fc.integer({ min: 2, max: 20 }),
    /** Seconds without a client at each deployment. */
    away: fc.constantFrom(0, 0, 10, 20, 40),
    begins: fc.integer({ min: 0, max: 900 }),
    load: fc.double({ min: 0.1, max: 0.6, noNaN: true }),
  })
  .map(({ kind, clients, work, minutes, away, begins, load }) => {
    const period = minutes * MINUTE;
    const isLong = kind === 'long jobs';
    const rate = (clients * load) / (isLong ? 3 * MINUTE : work);
    const each = (perSecond: number, at: number): number =>
      Math.floor(perSecond * at) - Math.floor(perSecond * (at - 1));
    return {
      publishes: {
        steady: (at: number) => each(rate, at),
        bursts: (at: number) => (at % period === 0 ? Math.floor(rate * period) : 0),
        nights: (at: number) => (at % (2 * period) < period ? each(rate, at) : 0),
        'long jobs': (at: number) => each(rate, at),
      }[kind],
      clients: (at: number) => ((at + begins) % (15 * MINUTE) < away ? 0 : clients),
      work: isLong ? 3 * MINUTE : work,
      batch: isLong ? 1 : 10,
      ackWait: 30,
      maxAckPending: 1_000,
    };
  });

/**
 * Simulates the applications, and runs the health checks and the diagnosis on their consumers. Returns the first
 * finding for each code, leaving out those of severity `info`.
 */
function findingsAbout(all: readonly Everyday[], seconds: number): string[] {
  const running = all.map((options, i) => ({
    name: `worker${i}`,
    config: configOf(options),
    figures: figuresOf(options, seconds),
  }));
  let standing: ClusterSnapshot['standing'] = [];
  let earlier: ClusterSnapshot['earlier'] = null;
  const reported = new Map<string, string>();
  for (let at = 1; at <= seconds; at += 1) {
    const now = running.flatMap(({ name, config, figures }) => {
      const { value } = figures.next();
      return value === undefined ? [] : [{ name, config, ...value }];
    });
    if (at % 5 !== 0) continue;
    const picture = snapshotOf(at * 1_000, now, { standing, earlier });
    const judged = judgeHealth(picture);
    ({ standing } = judged);
    earlier = earlierOf(picture);
    const asked = now.filter((_, i) => (at + i) % 35 === 0);
    for (const { code, severity, cause } of [
      ...judged.report.findings,
      ...asked.flatMap((item) => diagnosed(item.config, item)),
    ])
      if (severity !== 'info' && !reported.has(code)) reported.set(code, `${at} s: ${code} ${cause}`);
  }
  return [...reported.values()];
}

const configOf = ({ ackWait, maxAckPending }: Everyday): Config => ({
  ack_policy: 'explicit',
  max_deliver: -1,
  ack_wait: ackWait * 1e9,
  max_ack_pending: maxAckPending,
});

type Case = Parameters<typeof diagnoseConsumer>[0];
type Config = Case['config'];

/**
 * Diagnoses the consumer twice: with its state file, as in the lab, and without it, as on remote servers. Leaves out
 * the finding `consumer.repeats` while clients really are processing redelivered messages.
 */
function diagnosed(config: Config, { at, first, second, held, waitsSince }: Moment) {
  const last = second.delivered.stream_seq + second.num_pending;
  const messages = { messages: last, first_seq: 1, last_seq: last, lastAt: at * 1_000 };
  const next = waitsSince === null ? null : { seq: last - second.num_pending + 1, size: 1, at: waitsSince * 1_000 };
  const facts: Case = {
    kind: 'consumer',
    stream: 'JOBS',
    consumer: 'worker',
    created: 1,
    config,
    first,
    second,
    apartMs: 700,
    next,
    leader: 'n1',
    replicas: [],
    isMatched: last > 0,
    newest: last > 0 ? { seq: last, at: (waitsSince ?? 0) * 1_000 } : null,
    nearest: [],
    now: at * 1_000,
    of: { subjects: ['jobs.>'], retention: 'limits', ...messages, replicas: [], mirror: null, sources: [] },
    others: [],
    givenUp: 0,
    listeners: null,
    cut: null,
    denied: null,
    pulls: [],
    naks: [],
  };
  const findings = [...diagnoseConsumer({ ...facts, held }).findings, ...diagnoseConsumer(facts).findings];
  // After a deployment, the messages of the stopped clients are redelivered. A diagnosis at that moment is right to
  // report that.
  const isRepeating = first.num_redelivered + second.num_redelivered > 0;
  return findings.filter(({ code }) => !isRepeating || code !== 'consumer.repeats');
}
