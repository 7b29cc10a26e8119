import { expect, test } from 'vitest';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import { KILLED, sampleLab, sampleNode } from '#broker/cluster/lab/model/testing/samples.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { labChanges, leaderChanges } from './lab-changes.ts';

function lab(phase: LabSnapshot['phase'], n1: NodeState): LabSnapshot {
  return sampleLab({ phase, nodes: [sampleNode('n1', n1)], links: [] });
}

function group(id: string, leader: string | null): RaftGroup {
  const kind = id === 'meta' ? 'meta' : id.startsWith('consumer/') ? 'consumer' : 'stream';
  const quorum = { needed: 2, online: 3, held: true };
  return { id, kind, label: id, stream: null, consumer: null, replicas: 3, leader, term: 1, quorum, members: [] };
}

test('announces a node that goes down and the lost quorum', () => {
  const before = lab('degraded', { at: 'ready', since: 0, pid: 1 });

  expect(labChanges(before, lab('no-quorum', KILLED))).toEqual(['n1 is down.', 'The cluster has no quorum.']);
});

test('announces a node that comes back and the regained quorum', () => {
  const after = lab('degraded', { at: 'ready', since: 0, pid: 2 });

  expect(labChanges(lab('no-quorum', KILLED), after)).toEqual(['n1 is up.', 'Quorum is back.']);
});

test('does not announce changed measurements', () => {
  const ready: NodeState = { at: 'ready', since: 0, pid: 1 };

  expect(labChanges(lab('ready', ready), { ...lab('ready', ready), revision: 2 })).toEqual([]);
});

test('announces a new leader of a stream, but not of a consumer', () => {
  const before = [group('meta', 'n1'), group('stream/ORDERS', 'n1'), group('consumer/ORDERS/billing', 'n1')];
  const after = [group('meta', null), group('stream/ORDERS', 'n3'), group('consumer/ORDERS/billing', 'n3')];

  expect(leaderChanges(before, after)).toEqual(['The meta group has no leader.', 'n3 leads ORDERS.']);
});
