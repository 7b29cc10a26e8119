import { expect, test } from 'vitest';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import { Raftz } from '#broker/cluster/monitor/model/raftz.ts';
import { Routez } from '#broker/cluster/monitor/model/routez.ts';
import type { NodeAssets } from './node-poller.ts';
import { RaftTracker } from './raft-tracker.ts';

const nodes = ['n1', 'n2', 'n3'];
const ready: NodeState = { at: 'ready', since: 1, pid: 1 };
const paused: NodeState = { at: 'paused', since: 1, pid: 1, by: 'app' };

/** Builds the poll response of a node that sees `leader` as the meta leader in `term`, and that leads `streams`. */
function assets(
  node: string,
  leader: string | null,
  term: number,
  { askedAt = Date.now(), streams = [] }: { askedAt?: number; streams?: string[] } = {},
): NodeAssets {
  const others = nodes.filter((candidate) => candidate !== node);
  return {
    askedAt,
    neighbours: new Map(),
    routez: Routez.parse({ routes: others.map((remote_name) => ({ remote_name, rtt: '100µs' })) }),
    jsz: Jsz.parse({
      meta_cluster: {
        name: 'lab',
        leader,
        cluster_size: 3,
        replicas: others.map((name) => ({ name, current: true, offline: false, active: 1, lag: 0, peer: name })),
      },
      account_details: [{ name: 'APP', stream_detail: streams.map((name) => ({ name, cluster: { leader: node } })) }],
    }),
    raftz: Raftz.parse({
      SYS: {
        _meta_: { state: leader === node ? 'LEADER' : 'FOLLOWER', term, committed: 9, applied: 9, quorum_needed: 2 },
      },
    }),
  };
}

function tracker(leader: string, term: number): RaftTracker {
  const raft = new RaftTracker(nodes);
  for (const node of nodes) {
    raft.setState(node, ready);
    raft.setAssets(node, assets(node, leader, term));
  }
  raft.derive();
  return raft;
}

const meta = (raft: RaftTracker) => {
  const [group] = raft.groups;
  return {
    leader: group?.leader,
    term: group?.term,
    held: group?.quorum.held,
    roles: group?.members.map((m) => m.role),
  };
};

test('shows the leader and term that all three nodes report', () => {
  expect(meta(tracker('n1', 4))).toEqual({
    leader: 'n1',
    term: 4,
    held: true,
    roles: ['leader', 'follower', 'follower'],
  });
});

test('shows a killed node as offline at once, and not as the leader', () => {
  const raft = tracker('n1', 4);

  raft.setState('n1', {
    at: 'stopped',
    since: 1,
    how: 'killed',
    by: 'app',
    lastPid: 1,
    exitCode: null,
    signal: 'SIGKILL',
  });
  raft.derive();

  expect(meta(raft)).toMatchObject({ leader: null, held: true, roles: ['offline', 'follower', 'follower'] });
});

test('ignores a report from before the other nodes joined when it decides about the quorum', () => {
  const raft = new RaftTracker(nodes);
  const alone: NodeAssets = {
    ...assets('n1', 'n1', 1, { askedAt: Date.now() - 50 }),
    routez: Routez.parse({ routes: [] }),
  };
  raft.setState('n1', { at: 'joining', since: 1, pid: 1, waitingFor: 'routes' });
  raft.setAssets('n1', alone);
  for (const node of nodes) raft.setState(node, ready);
  raft.derive();
  expect(meta(raft)).toMatchObject({ leader: 'n1', held: true });

  raft.setAssets('n1', alone);
  raft.derive();
  expect(meta(raft)).toMatchObject({ leader: 'n1', held: true });

  raft.setAssets('n1', { ...alone, askedAt: Date.now() + 2_500 });
  raft.derive();
  expect(meta(raft)).toMatchObject({ leader: null });
});

test('trusts the advisory of an election more than older answers of the monitor ports', () => {
  const raft = tracker('n1', 4);
  const now = Date.now();

  const before = raft.elected('meta', 'n2', now);
  expect(before?.leader).toBe('n1');
  expect(meta(raft)).toMatchObject({ leader: 'n2', term: null, roles: ['follower', 'leader', 'follower'] });

  // The old leader still reports itself as leader after the election.
  raft.setAssets('n1', assets('n1', 'n1', 4, { askedAt: now + 10 }));
  raft.derive();
  expect(meta(raft)).toMatchObject({ leader: 'n2', term: null });

  for (const node of nodes) raft.setAssets(node, assets(node, 'n2', 5, { askedAt: now + 20 }));
  raft.derive();
  expect(meta(raft)).toMatchObject({ leader: 'n2', term: 5 });

  // The reports have now confirmed the election, so later reports override the advisory.
  for (const node of nodes) raft.setAssets(node, assets(node, 'n3', 6, { askedAt: now + 30 }));
  raft.derive();
  expect(meta(raft)).toMatchObject({ leader: 'n3', term: 6 });
});

test('shows no leader if the new leader is paused before it reports itself', () => {
  const raft = tracker('n1', 4);

  raft.elected('meta', 'n3', Date.now());
  raft.setState('n3', paused);
  raft.derive();

  expect(meta(raft)).toMatchObject({ leader: null, roles: ['follower', 'follower', 'offline'] });
});

test.each<[string, NodeState]>([
  ['stops', { at: 'stopping', since: 2, pid: 1, by: 'app' }],
  ['is in lame duck mode', { at: 'lame-duck', since: 2, pid: 1, by: 'app' }],
])('keeps a stream in the list if the only node with a replica %s', (_, state) => {
  const raft = tracker('n2', 4);
  raft.setAssets('n1', assets('n1', 'n2', 4, { streams: ['SOLO'] }));
  const isListed = () => raft.derive().some((group) => group.id === 'stream/SOLO');
  expect(isListed()).toBe(true);

  raft.setState('n1', state);
  raft.setAssets('n1', assets('n1', 'n2', 4));
  expect(isListed()).toBe(true);

  raft.setState('n1', { at: 'stopped', since: 3, how: 'stopped', by: 'app', lastPid: 1, exitCode: 0, signal: null });
  expect(isListed()).toBe(true);
});
