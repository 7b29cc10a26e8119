import { expect, test } from 'vitest';
import { earlyVotes, type NodeGroups } from './early-votes.ts';

const NODES = ['n1', 'n2', 'n3'];
type State = Partial<NodeGroups['groups'][string]>;

/**
 * Builds the reports of three nodes that share one Raft group. A node whose state is `null` does not run, and the nodes
 * in `cutOff` reach no other node.
 */
function lab(states: Record<string, State | null>, cutOff: readonly string[] = []): NodeGroups[] {
  const running = NODES.filter((node) => states[node] !== null);
  return running.map((node) => ({
    node,
    reaches: new Set(running.filter((other) => other !== node && !cutOff.includes(node) && !cutOff.includes(other))),
    groups: {
      ORDERS: {
        id: `id-${node}`,
        state: 'FOLLOWER',
        term: 4,
        voted_for: 'id-n1',
        pindex: 12,
        quorum_needed: 2,
        peers: Object.fromEntries(NODES.filter((other) => other !== node).map((other) => [`id-${other}`, {}])),
        ...states[node],
      },
    },
  }));
}

const VOTE = { group: 'ORDERS', term: 5 };

test('followers without a leader are asked in the next term, by a peer of the group', () => {
  const { votes } = earlyVotes(lab({ n2: { term: 3 } }));

  expect(votes).toMatchObject([{ ...VOTE, to: 'n1', candidate: 'id-n1' }]);
});

test('the survivors of a killed leader are asked', () => {
  expect(earlyVotes(lab({ n1: null })).votes).toMatchObject([{ ...VOTE, to: 'n2' }]);
});

test('a leader that is cut off does not count, and the others are asked', () => {
  expect(earlyVotes(lab({ n1: { state: 'LEADER' } }, ['n1'])).votes).toMatchObject([{ ...VOTE, to: 'n2' }]);
});

test('after a split vote, the candidates are asked again', () => {
  const split = Object.fromEntries(NODES.map((node) => [node, { state: 'CANDIDATE', voted_for: `id-${node}` }]));

  expect(earlyVotes(lab(split)).votes).toMatchObject([VOTE]);
});

test.each<[string, NodeGroups[]]>([
  ['has a leader', lab({ n3: { state: 'LEADER' } })],
  ['has a leader, and another member is down', lab({ n1: null, n3: { state: 'LEADER' } })],
])('a group that %s is left alone', (_, nodes) => {
  expect(earlyVotes(nodes)).toEqual({ leaderless: [], votes: [] });
});

test.each<[string, NodeGroups[]]>([
  ['has a candidate with enough votes', lab({ n1: { state: 'CANDIDATE' } })],
  [
    'has a candidate that others have not heard',
    lab({ n1: { state: 'CANDIDATE', term: 5 }, n2: { voted_for: null }, n3: { voted_for: null } }),
  ],
  ['has just elected a member whose answer is older', lab({ n1: { term: 3 } })],
  ['has no majority', lab({ n1: null, n2: null })],
  ['has no majority of connected members', lab({}, NODES)],
  ['is new: its logs are empty', lab({ n1: { pindex: 0 }, n2: { pindex: 0 } })],
  [
    'is not loaded by a node that runs',
    lab({}).map((groups) => (groups.node === 'n3' ? { ...groups, groups: {} } : groups)),
  ],
])('a group that %s is not asked yet', (_, nodes) => {
  expect(earlyVotes(nodes)).toEqual({ leaderless: ['ORDERS'], votes: [] });
});
