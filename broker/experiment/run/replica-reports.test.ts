import { describe, expect, test } from 'vitest';
import type { StreamDetail } from '#broker/cluster/monitor/index.ts';
import { consumerOf, leaderOf, wholeness, type ReplicaReports } from './replica-reports.ts';

interface Reported {
  leader: string | null;
  messages: number;
  last?: number;
  consumerLeader?: string;
}

function lookOf(views: Record<string, Reported | 'no-replica' | null>): ReplicaReports {
  return {
    at: 0,
    oldest: 0,
    views: new Map(
      Object.entries(views).map(([node, view]) => [
        node,
        view === null || view === 'no-replica'
          ? view
          : ({
              cluster: { leader: view.leader },
              state: { messages: view.messages, last_seq: view.last ?? view.messages, first_seq: 1 },
              consumer_detail:
                view.consumerLeader === undefined ? [] : [{ name: 'w', cluster: { leader: view.consumerLeader } }],
            } as unknown as StreamDetail),
      ]),
    ),
  };
}

describe('the leader', () => {
  test.each([
    ['all nodes agree', { n1: 'n1', n2: 'n1', n3: 'n1' }, 3, 'n1'],
    ['an isolated node still calls itself the leader', { n1: 'n1', n2: 'n3', n3: 'n3' }, 3, 'n3'],
    ['two of three nodes are down and the last one still calls itself the leader', { n1: 'n1' }, 3, 'n1'],
    ['the leader is dead but the others still name it', { n2: 'n1', n3: 'n1' }, 3, null],
    ['the old leader is back but no longer leads', { n1: null, n2: 'n1', n3: 'n1' }, 3, null],
    ['no node knows a leader', { n1: null, n2: null, n3: null }, 3, null],
    ['two nodes name different leaders', { n1: 'n1', n2: 'n2' }, 3, null],
    ['one replica', { n1: 'n1' }, 1, 'n1'],
  ])('when %s', (_, leaders, replicas, leader) => {
    const views = Object.fromEntries(
      Object.entries(leaders).map(([node, one]) => [node, { leader: one, messages: 1 }]),
    );

    expect(leaderOf(lookOf(views), replicas)).toBe(leader);
  });

  test('of a consumer reports the state of the consumer, not the leader of the stream', () => {
    const reported = { leader: 'n1', messages: 5, consumerLeader: 'n2' };

    expect(consumerOf(lookOf({ n1: reported, n2: reported, n3: reported }), 'w', 3)).toMatchObject({ name: 'w' });
    expect(consumerOf(lookOf({ n1: reported, n2: null, n3: reported }), 'w', 3)).toBeNull();
    expect(consumerOf(lookOf({ n1: reported }), 'other', 3)).toBeNull();
  });
});

describe('a stream is complete', () => {
  const three = (n3: Reported | 'no-replica' | null) =>
    lookOf({ n1: { leader: 'n1', messages: 20 }, n2: { leader: 'n1', messages: 20 }, n3 });

  test('when each replica has every message that the leader had at the previous check', () => {
    const later = lookOf({
      n1: { leader: 'n1', messages: 25 },
      n2: { leader: 'n1', messages: 20 },
      n3: { leader: 'n1', messages: 22 },
    });

    expect(wholeness(three({ leader: 'n1', messages: 20 }), later, 3)).toMatchObject({ isWhole: true });
  });

  test.each([
    ['lacks messages in the middle', { leader: 'n1', messages: 10, last: 20 }, 'n3 is 10 behind'],
    ['is behind', { leader: 'n1', messages: 15 }, 'n3 is 5 behind'],
    ['does not answer', null, '2 of 3 replicas, n3 does not answer'],
    ['does not have the stream', 'no-replica' as const, '2 of 3 replicas, a node does not have the stream yet'],
  ])('not when a replica %s', (_, n3, evidence) => {
    expect(wholeness(three(n3), three(n3), 3)).toEqual({ isWhole: false, evidence });
  });
});
