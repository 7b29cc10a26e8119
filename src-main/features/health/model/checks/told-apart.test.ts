import { expect, test } from 'vitest';
import { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import type { ClusterSnapshot } from '../cluster-snapshot.ts';
import { earlierOf, judgeHealth } from '../judge-health.ts';
import { snapshotOf } from '../testing/consumer-snapshot.ts';

/*
 * Tests the checks that compare two assets, such as a mirror and its origin, when their figures were polled at
 * different moments.
 */
const START = 1_800_000_000_000;
const time = (ms: number): string => new Date(ms).toISOString();

/**
 * Simulates a minute in which the servers are polled every 20 s and the health checks run every 5 s. Returns the causes
 * of all findings.
 */
function causes(streamsAt: (at: number, seq: number) => object[]): string[] {
  let before: Pick<ClusterSnapshot, 'standing' | 'earlier'> = { standing: [], earlier: null };
  const found = new Set<string>();
  for (let ms = 0; ms <= 60_000; ms += 5_000) {
    const asked = ms - (ms % 20_000);
    const stream_detail = streamsAt(START + asked, 1_000 + asked).map((item) => ({ ts: time(START + asked), ...item }));
    const empty = snapshotOf(START + ms, [], before);
    const jsz = Jsz.parse({ account_details: [{ name: '', stream_detail }] });
    const picture = { ...empty, nodes: empty.nodes.map((node) => ({ ...node, jsz })) };
    const { report, standing } = judgeHealth(picture);
    before = { standing, earlier: before.earlier ?? earlierOf(picture) };
    for (const { cause } of report.findings) found.add(cause);
  }
  return [...found];
}

const state = (last: number, at: number) => ({ messages: last, first_seq: 1, last_seq: last, last_ts: time(at) });
const mirror = (last: number, at: number) => ({
  name: 'COPY',
  config: { mirror: { name: 'ORDERS' } },
  state: state(last, at),
  mirror: { name: 'ORDERS', lag: 0, active: 1e6 },
});
const origin = (last: number, at: number) => ({ name: 'ORDERS', config: { subjects: ['o'] }, state: state(last, at) });

test.each([-40, 40])('a busy mirror that seems to be %s messages from its origin is fine', (by) => {
  expect(causes((at, seq) => [origin(seq, at - 50), mirror(seq + by, at - 50 + by)])).toEqual([]);
});

test('a mirror that stands still is not, although its lag is 0', () => {
  expect(causes(() => [origin(12, START - 1), mirror(9, START - 9_000)])).toEqual([
    'COPY lacks 3 messages of its origin ORDERS.',
  ]);
});

function queue(at: number, oldest: number, floor: number) {
  const position = { consumer_seq: floor, stream_seq: floor, last_active: time(at + 100) };
  const config = { filter_subject: 'jobs.a', ack_policy: 'explicit' };
  return {
    name: 'JOBS',
    config: { retention: 'workqueue', subjects: ['jobs.*'] },
    state: { messages: 5, first_seq: oldest, last_seq: oldest + 4, consumer_count: 1 },
    consumer_detail: [{ name: 'worker', config, delivered: position, ack_floor: position }],
  };
}

test('a busy work queue has orphans only if its oldest message stays', () => {
  expect(causes((at, seq) => [queue(at, seq, seq + 20)])).toEqual([]);
  expect(causes((at, seq) => [queue(at, 7, seq)])).toEqual([
    'JOBS is a work queue with messages that none of its consumers takes.',
  ]);
});

test.each([
  ['before the burst is not behind', START - 3_000, []],
  ['after it is', START + 3_000, ['ORDERS is 90% behind on n2.']],
])('a replica that was asked %s', (_, askedAt, expected) => {
  const empty = snapshotOf(START + 5_000, []);
  const reported = (name: string, now: number, stream: object) => {
    const stream_detail = [{ ...stream, cluster: { leader: 'n1' } }];
    const jsz = Jsz.parse({ now: time(now), account_details: [{ name: 'LAB', stream_detail }] });
    return empty.nodes.map((node) => ({ ...node, name, jsz, isOfLeaders: false }));
  };
  const nodes = [
    ...reported('n1', START + 4_000, origin(100, START)),
    ...reported('n2', askedAt, origin(10, START - 60_000)),
  ];

  const { standing } = judgeHealth({ ...empty, nodes });

  expect(standing.filter(({ code }) => code === 'JETSTREAM_001').map(({ cause }) => cause)).toEqual(expected);
});
