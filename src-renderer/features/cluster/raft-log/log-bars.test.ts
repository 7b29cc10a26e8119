import { expect, test } from 'vitest';
import type { RaftLog, RaftPeer } from '#broker/cluster/raft/model/raft.ts';
import { describeLeaderReport, lagOf, layoutLog, peerSentence, describeVote } from './log-bars.ts';

type Reported = Extract<RaftPeer['word'], { at: 'told' }>['peer'];

function peer(
  node: string,
  reported: Partial<Reported> | 'down' | 'silent' | 'absent',
  byLeader: RaftPeer['byLeader'] = null,
): RaftPeer {
  if (typeof reported === 'string') return { node, role: 'offline', behind: null, word: { at: reported }, byLeader };
  const whole: Reported = {
    at: 1,
    state: 'FOLLOWER',
    term: 2,
    votedFor: null,
    leader: 'n2',
    log: { first: 1, last: 252, entries: 252, bytes: 1 },
    last: { index: 252, term: 2 },
    committed: 252,
    applied: 252,
    catchingUp: false,
    ...reported,
  };
  return { node, role: 'follower', behind: 0, word: { at: 'told', peer: whole }, byLeader };
}

/** Recorded after n3 was killed and came back: n2 leads in term 2 and has replaced older entries with a snapshot. */
function rejoined(third: RaftPeer): RaftLog {
  return {
    group: 'stream/ORDERS',
    at: 1,
    replicas: 3,
    leader: 'n2',
    leaderSince: 1,
    term: 2,
    quorum: { needed: 2, online: 3, held: true },
    peers: [
      peer('n1', { votedFor: 'n2' }, { replicated: 252, seenMs: 640 }),
      peer('n2', { state: 'LEADER', votedFor: 'n2', log: { first: 203, last: 252, entries: 50, bytes: 1 } }),
      third,
    ],
  };
}

const returning = rejoined(
  peer('n3', { committed: 251, applied: 251, catchingUp: true }, { replicated: 201, seenMs: 644 }),
);
const gone = rejoined(peer('n3', 'down', { replicated: null, seenMs: null }));

test('draws all logs on one axis, from the first stored entry to the last', () => {
  const { axis, bars } = layoutLog(returning, 'whole');

  expect(axis).toMatchObject({ from: 1, to: 252 });
  expect(axis?.ticks.map(({ index }) => index)).toEqual([100, 200]);
  expect(bars[0]?.bar).toEqual({ from: 0, to: 1, committed: 1, applied: 1 });
  expect(bars[1]?.bar?.from).toBeCloseTo(202 / 252);
  expect(bars[1]?.hasSnapshot).toBe(true);
});

test('shows only the last 40 entries in the tail view', () => {
  const { axis, bars } = layoutLog(returning, 'tail');

  expect(axis).toMatchObject({ from: 213, to: 252 });
  expect(bars[2]?.bar?.committed).toBeCloseTo(39 / 40);
  // The leader knows n3 to be at index 201, which is before the visible entries, so no marker is drawn.
  expect(bars[2]?.acknowledged).toBeNull();
});

test('draws no bar for a peer that is down, and says that it does not answer', () => {
  expect(layoutLog(gone, 'whole').bars[2]).toEqual({ node: 'n3', bar: null, acknowledged: null, hasSnapshot: false });
  expect(peerSentence(gone, gone.peers[2]!)).toBe(
    'n3 is down or frozen and does not answer. n2 has not heard from it in this term.',
  );
});

test('does not call a running peer down because it did not answer', () => {
  const log = rejoined(peer('n3', 'silent'));

  expect(peerSentence(log, log.peers[2]!)).toBe('n3 is running but did not answer just now.');
});

test('has no axis if no peer answers', () => {
  const silent = { ...gone, peers: ['n1', 'n2', 'n3'].map((node) => peer(node, 'down')) };

  expect(layoutLog(silent, 'whole').axis).toBeNull();
  expect(describeVote(silent)).toBe('No peer reports its vote now.');
});

test('draws no bar for a log that is empty after a snapshot, and says so', () => {
  const log = { ...returning, peers: [peer('n1', { log: null })] };

  expect(layoutLog(log, 'whole').bars[0]?.bar).toMatchObject({ from: 1, to: 1 });
  expect(peerSentence(log, log.peers[0]!)).toContain('Log empty after a snapshot at 252.');
});

test('lists the vote of each peer in this term, and who reported none', () => {
  expect(describeVote(returning)).toBe(
    'Votes of term 2: n1 for n2, n2 for itself. No vote from n3: joined the term later, or lost the vote at a restart.',
  );
});

test('computes the lag of a peer from its own last entry and the leader’s', () => {
  const behind = peer('n3', { last: { index: 240, term: 2 } });

  expect(lagOf(rejoined(behind), behind)).toBe(12);
  expect(lagOf(gone, gone.peers[2]!)).toBeNull();
});

test('uses what the leader knows of a peer if that is newer than the peer’s answer', () => {
  const asked = peer('n3', { last: { index: 240, term: 2 } }, { replicated: 250, seenMs: 0 });

  expect(lagOf(rejoined(asked), asked)).toBe(2);
});

test('describes a peer in one sentence with all figures of its row', () => {
  expect(peerSentence(returning, returning.peers[2]!)).toBe(
    'n3, follower, term 2. Log 1 to 252. Committed 251, applied 251. Has every entry of the leader. Catching up. n2 heard from it 0.6 s ago, at entry 201.',
  );
  expect(describeLeaderReport(returning, returning.peers[1]!)).toBe('');
});

test('says that a stream with one replica has no Raft log', () => {
  const log: RaftLog = { ...returning, replicas: 1, term: null, peers: [peer('n2', 'absent')] };

  expect(peerSentence(log, log.peers[0]!)).toBe(
    'n2 holds the only replica. A stream with one replica has no Raft log.',
  );
});
