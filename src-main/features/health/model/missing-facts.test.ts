import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import { Varz } from '#broker/cluster/monitor/model/varz.ts';
import { caseCount } from '#broker/testing/case-count.ts';
import { systemGroups } from '#features/target/service/system-groups.ts';
import type { ClusterSnapshot, NodeSnapshot } from './cluster-snapshot.ts';
import { judgeHealth } from './judge-health.ts';

const NAMES = ['s1', 's2', 's3'];
const troubles = fc.subarray(['cpu', 'storage', 'stream', 'given-up', 'health', 'pending', 'version', 'source']);

/** One server of a cluster of three, with a stream and a consumer that no other server has. */
function nodeOf(name: string, has: readonly string[]): NodeSnapshot {
  const when = <T>(trouble: string, bad: T, good: T): T => (has.includes(trouble) ? bad : good);
  const cluster = { leader: name };
  const position = { consumer_seq: 4, stream_seq: 2 };
  const consumer = {
    name: 'w',
    cluster,
    config: { max_deliver: 2 },
    delivered: position,
    ack_floor: position,
    num_redelivered: when('given-up', 1, 0),
  };
  const stream = {
    name: `ONLY_${name}`,
    cluster,
    config: {
      storage: 'file',
      num_replicas: 1,
      discard: 'new',
      max_msgs: when('stream', 2, 9),
      sources: when('source', [{ name: 'FAR' }], []),
    },
    state: { messages: 2, first_seq: 1, last_seq: 2, consumer_count: 1 },
    sources: when('source', [{ name: 'FAR', error: { description: 'stalled' } }], []),
    consumer_detail: [consumer],
  };
  const replicas = NAMES.slice(1).map((peer) => ({ name: peer, current: true }));
  return {
    name,
    varz: Varz.parse({
      cpu: when('cpu', 400, 1),
      cores: 4,
      version: when('version', '2.12.0', '2.15.1'),
      auth_required: true,
    }),
    jsz: Jsz.parse({
      storage: when('storage', 100, 1),
      config: { max_storage: 100 },
      meta_cluster: { leader: 's1', cluster_size: 3, replicas, pending: when('pending', 900, 0) },
      account_details: [{ name: 'APP', stream_detail: [stream] }],
    }),
    isOfLeaders: false,
    health: { ok: !has.includes('health'), reason: null },
    routes: NAMES,
    slow: [],
    leafs: [],
    gateways: [],
    process: null,
  };
}

/** Returns the check results of two audits that are far enough apart for every condition to become a finding. */
function resultsOf(nodes: NodeSnapshot[]): Map<string, string> {
  const snapshot: ClusterSnapshot = {
    at: 0,
    nodes,
    groups: systemGroups(nodes),
    account: null,
    ownAccount: null,
    earlier: null,
    standing: [],
  };
  const { report } = judgeHealth({ ...snapshot, at: 11_000, standing: judgeHealth(snapshot).standing });
  return new Map(report.checks.map(({ code, result }) => [code, result]));
}

test('a check that finds something never passes because a report or a server is missing', async () => {
  const missing = fc.subarray(['varz', 'jsz', 'health', 'routes', 'slow', 'server']);
  await fc.assert(
    fc.property(troubles, missing, fc.constantFrom('s2', 's3'), (has, lost, where) => {
      const nodes = NAMES.map((name) => nodeOf(name, name === where ? has : []));
      const rest = nodes.flatMap((node) =>
        node.name !== where
          ? node
          : lost.includes('server')
            ? []
            : { ...node, ...Object.fromEntries(lost.map((part) => [part, null])) },
      );

      const [full, part] = [resultsOf(nodes), resultsOf(rest)];

      const changes = [...full].map(([code, result]) => [code, result, part.get(code)]);
      expect(changes.filter(([, before, after]) => after !== before && after !== 'unknown')).toEqual([]);
    }),
    { seed: 1, numRuns: caseCount(300) },
  );
});

test('a condition that has not lasted long enough is not checked, and does not pass', () => {
  const nodes = [nodeOf('s1', ['cpu'])];

  const { report } = judgeHealth({ at: 0, nodes, groups: [], account: null, earlier: null, standing: [] });

  expect(report.checks.find(({ code }) => code === 'SERVER_003')).toMatchObject({ result: 'unknown' });
});
