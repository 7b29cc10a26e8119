import { expect, test } from 'vitest';
import { sampleGroup } from '#broker/cluster/lab/model/testing/samples.ts';
import { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { NodeAnswer } from '#features/target/service/node-answers.ts';
import { streamSummaries } from './stream-summaries.ts';

function group(leader: string | null, stream = 'ORDERS', nodes = ['n1', 'n2', 'n3']): RaftGroup {
  const { members } = sampleGroup({ leader });
  const own = members.filter(({ node }) => nodes.includes(node));
  return sampleGroup({ id: `stream/${stream}`, stream, leader, replicas: nodes.length, members: own });
}

function answer(node: string, last_seq: number): NodeAnswer {
  const stream = {
    name: 'ORDERS',
    created: '2026-11-21T01:32:15Z',
    config: {
      subjects: ['orders.>'],
      retention: 'limits',
      storage: 'file',
      num_replicas: 3,
      max_age: 0,
      max_bytes: -1,
    },
    state: { messages: last_seq, bytes: last_seq * 10, first_seq: 1, last_seq, consumer_count: 2 },
  };
  return { node, jsz: Jsz.parse({ account_details: [{ name: 'LAB', stream_detail: [stream] }] }) };
}

test('shows the figures of the leader, and lists it first', () => {
  const [orders] = streamSummaries([group('n2')], [answer('n1', 90), answer('n2', 100), answer('n3', 120)], []);

  expect(orders).toEqual({
    name: 'ORDERS',
    subjects: ['orders.>'],
    retention: 'limits',
    storage: 'file',
    num_replicas: 3,
    max_age: 0,
    max_bytes: -1,
    messages: 100,
    bytes: 1_000,
    first_seq: 1,
    last_seq: 100,
    consumers: 2,
    leader: 'n2',
    replicas: ['n2', 'n1', 'n3'],
    stale: false,
    created: '2026-11-21T01:32:15Z',
  });
});

test('without a leader, shows the figures of the newest replica and marks them as stale', () => {
  const [orders] = streamSummaries([group(null)], [answer('n1', 90), { node: 'n2', jsz: null }, answer('n3', 95)], []);

  expect(orders).toMatchObject({ leader: null, stale: true, messages: 95, replicas: ['n1', 'n2', 'n3'] });
});

test('shows the last known figures as stale if no replica answers', () => {
  const before = streamSummaries([group('n2')], [answer('n2', 100)], []);

  const [orders] = streamSummaries([group(null)], [{ node: 'n2', jsz: null }], before);

  expect(orders).toMatchObject({ messages: 100, leader: null, stale: true });
});

test('of a stream whose servers are all down, the list of other people has the configuration and no figures', () => {
  const detail = { name: 'ORDERS', config: { subjects: ['orders.>'] }, cluster: { replicas: [] } };
  const jsz = Jsz.parse({ account_details: [{ name: '', stream_detail: [detail] }] });
  const silent = { ...group(null, 'SILENT', []), members: [] };

  const streams = streamSummaries([group(null), silent], [{ node: 'a', jsz, isOfLeaders: true }], []);

  expect(streams).toMatchObject([
    { name: 'ORDERS', subjects: ['orders.>'], untold: true, stale: true },
    { name: 'SILENT', subjects: [], untold: true, stale: true },
  ]);
});

test('lists no stream without a Raft group, and no consumers', () => {
  const consumer: RaftGroup = { ...group('n1'), id: 'consumer/ORDERS/c', kind: 'consumer', consumer: 'c' };

  expect(streamSummaries([consumer], [answer('n1', 1)], [])).toEqual([]);
});
