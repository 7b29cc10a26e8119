import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { deriveRaftGroups, NO_RAFT_MEMORY } from '#broker/cluster/raft/model/raft-groups.ts';
import type { NodeView } from '#broker/cluster/raft/model/raft-view.ts';
import type { RaftLog, RaftPeerLog } from '#broker/cluster/raft/model/raft.ts';
import { raftLogOf } from './raft-log.ts';

/**
 * The stages of a recording from three nats-server 2.15.1 nodes, with the streams ORDERS (R3, 200 messages) and SOLO
 * (R1). n3 led ORDERS and was killed, n2 was elected, 50 more messages were stored, and n3 was started again. The
 * recording keeps only the fields of `NodeView`.
 */
type Look = 'healthy' | 'leaderKilled' | 'elected' | 'rejoined';
const looks = JSON.parse(readFileSync(new URL('./testdata/raft-log-looks.json', import.meta.url), 'utf8')) as Record<
  Look,
  NodeView[]
>;

const AT = 1_800_000_000_000;

/** The log of a group after the last of the given polls. The earlier polls are applied first. */
function logAfter(group: string, ...names: Look[]): RaftLog {
  let memory = NO_RAFT_MEMORY;
  for (const name of names) memory = deriveRaftGroups(looks[name], memory).memory;
  const found = memory.groups.find((candidate) => candidate.id === group);
  if (found === undefined) throw new Error(`no ${group} among ${memory.groups.map((group) => group.id).join(', ')}`);
  return raftLogOf(found, looks[names.at(-1) ?? 'healthy'], AT);
}

function peerLogOf(log: RaftLog, node: string): RaftPeerLog {
  const word = log.peers.find((peer) => peer.node === node)?.word;
  if (word?.at !== 'told') throw new Error(`${node} tells nothing: ${word?.at}`);
  return word.peer;
}

test('shows the log, the term and the vote of each peer', () => {
  const log = logAfter('stream/ORDERS', 'healthy');

  expect(log).toMatchObject({ at: AT, leader: 'n3', term: 1, replicas: 3, leaderSince: expect.any(Number) });
  expect(peerLogOf(log, 'n1')).toMatchObject({
    state: 'FOLLOWER',
    term: 1,
    votedFor: 'n3',
    leader: 'n3',
    log: { first: 1, last: 201, entries: 201 },
    committed: 201,
    applied: 201,
  });
  expect(peerLogOf(log, 'n3')).toMatchObject({ state: 'LEADER', votedFor: 'n3', log: { first: 2, last: 201 } });
});

test('takes the progress and the last contact of the followers from the leader', () => {
  const log = logAfter('stream/ORDERS', 'healthy');

  expect(log.peers.map(({ node, byLeader }) => [node, byLeader?.replicated ?? null])).toEqual([
    ['n1', 201],
    ['n2', 201],
    ['n3', null],
  ]);
  expect(log.peers[0]?.byLeader?.seenMs).toBeCloseTo(1504.95, 1);
});

test('shows no progress of the peers without a leader, and a killed peer as down', () => {
  const log = logAfter('stream/ORDERS', 'healthy', 'leaderKilled');

  expect(log.leader).toBeNull();
  expect(log.leaderSince).toBeNull();
  expect(log.peers.map(({ byLeader }) => byLeader)).toEqual([null, null, null]);
  expect(log.peers.find(({ node }) => node === 'n3')?.word).toEqual({ at: 'down' });
  expect(peerLogOf(log, 'n1').leader).toBe('n3');
});

test('shows a running node that did not answer as silent and counts it as online', () => {
  const views = looks.healthy.map((view) => (view.node === 'n1' ? { ...view, jsz: null, raftz: null } : view));
  const { groups } = deriveRaftGroups(views, deriveRaftGroups(looks.healthy, NO_RAFT_MEMORY).memory);
  const log = raftLogOf(
    groups.find(({ id }) => id === 'stream/ORDERS')!,
    views,
    AT,
  );

  expect(log.peers.find(({ node }) => node === 'n1')?.word).toEqual({ at: 'silent' });
  expect(log.quorum.online).toBe(3);
});

test('shows the new term and its votes after an election', () => {
  const log = logAfter('stream/ORDERS', 'healthy', 'leaderKilled', 'elected');

  expect({ leader: log.leader, term: log.term }).toEqual({ leader: 'n2', term: 2 });
  expect(peerLogOf(log, 'n1').votedFor).toBe('n2');
  // The new leader has replaced older entries with a snapshot.
  expect(peerLogOf(log, 'n2').log).toMatchObject({ first: 203, last: 252, entries: 50 });
  expect(log.peers.find(({ node }) => node === 'n3')?.byLeader).toEqual({ replicated: null, seenMs: null });
});

test('shows a returning peer as catching up, without a vote in the new term', () => {
  const log = logAfter('stream/ORDERS', 'healthy', 'leaderKilled', 'elected', 'rejoined');

  expect(peerLogOf(log, 'n3')).toMatchObject({
    term: 2,
    votedFor: null,
    catchingUp: true,
    last: { index: 252, term: 2 },
    committed: 251,
  });
});

test('an R1 stream has no Raft log', () => {
  const log = logAfter('stream/SOLO', 'healthy');

  expect(log.term).toBeNull();
  expect(log.peers.map(({ word }) => word.at)).toEqual(['absent']);
});

test('shows the log of every peer of the meta group', () => {
  const log = logAfter('meta', 'healthy');

  expect(log.peers).toHaveLength(3);
  expect(log.peers.every(({ word }) => word.at === 'told')).toBe(true);
});
