import { expect, test } from 'vitest';
import { sampleGroup, sampleLab, sampleLink, sampleNode } from '#broker/cluster/lab/model/testing/samples.ts';
import type { PastCluster } from '#renderer/features/timeline/index.ts';
import { liveCluster, pastCluster } from './shown-cluster.ts';

const vitals = {
  serverId: 'id',
  version: '2.15.1',
  startedAt: 0,
  cpuPercent: 1,
  memoryBytes: 1,
  messagesPerSecond: 1,
  connections: 1,
  slowConsumers: 0,
  storedBytes: 1,
};
const lab = sampleLab({
  at: 1_000,
  nodes: ['n1', 'n2', 'n3'].map((name) => ({ ...sampleNode(name, { at: 'ready', since: 500, pid: 1 }), vitals })),
  links: [sampleLink('n1-n2', { bytesPerSecond: { up: 10, down: 10 } })],
});
const group = sampleGroup({ term: 15 });
/** n1 was killed at 300, and n3 was the leader from 305 on. There are no events about n2. */
const past: PastCluster = {
  nodes: {
    n1: { at: 'down', since: 300, how: 'killed', by: 'app' },
    n2: { at: 'unknown', since: null, how: null, by: null },
    n3: { at: 'up', since: 10, how: null, by: null },
  },
  leaders: { 'stream/ORDERS': { node: 'n3', since: 305, term: 13 } },
  withoutQuorum: new Set(),
};

test('shows the current cluster as the host reports it', () => {
  expect(liveCluster(lab, [group])).toMatchObject({ groups: [group], links: lab.links });
});

test('shows the past state of each node from the timeline, without current figures', () => {
  const { nodes, links } = pastCluster(lab, [group], past);

  expect(nodes.map((n) => [n.name, n.isKnown, n.state.at])).toEqual([
    ['n1', true, 'stopped'],
    ['n2', false, 'stopped'],
    ['n3', true, 'ready'],
  ]);
  expect(nodes[0]?.state).toMatchObject({ how: 'killed', by: 'app', since: 300 });
  expect(nodes.every((n) => n.vitals === null)).toBe(true);
  expect(links).toMatchObject([{ route: 'unknown', rttMs: null, bytesPerSecond: { up: 0, down: 0 } }]);
});

test('shows the past leader and term of a group, without progress', () => {
  const [orders] = pastCluster(lab, [group], past).groups;

  expect(orders).toMatchObject({ leader: 'n3', term: 13, quorum: { online: 2, held: true } });
  expect(orders?.members.map((m) => m.role)).toEqual(['offline', 'follower', 'leader']);
  expect(orders?.members.every((m) => m.behind === null && m.percent === null)).toBe(true);
});

test('shows no leader and unknown roles if no event tells about the group', () => {
  const [orders] = pastCluster(lab, [group], { ...past, leaders: {} }).groups;

  expect(orders?.leader).toBeNull();
  expect(orders?.members.map((m) => m.role)).toEqual(['offline', 'unknown', 'unknown']);
});

test('shows the lost quorum of a group, even if the other nodes were up', () => {
  const lost = { ...past, leaders: {}, withoutQuorum: new Set(['stream/ORDERS']) };

  expect(pastCluster(lab, [group], lost).groups[0]?.quorum.held).toBe(false);
});
