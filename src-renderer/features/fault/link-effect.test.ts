import { expect, test } from 'vitest';
import type { RaftGroup, RaftMember } from '#broker/cluster/raft/model/raft.ts';
import { effectOnRaft } from './link-effect.ts';

const member = (node: string, role: RaftMember['role'], behind: number | null = null): RaftMember => ({
  node,
  role,
  behind,
  percent: null,
});
const group = (members: RaftMember[], over: Partial<RaftGroup> = {}): RaftGroup => ({
  id: 'stream/FLEET',
  kind: 'stream',
  label: 'FLEET',
  stream: 'FLEET',
  consumer: null,
  replicas: members.length,
  leader: members.find((member) => member.role === 'leader')?.node ?? null,
  term: 3,
  quorum: { needed: 2, online: 3, held: true },
  members,
  ...over,
});

test('shows how far a member at one end of the link is behind', () => {
  const fleet = group([member('n1', 'leader'), member('n2', 'follower'), member('n3', 'catching-up', 144)]);

  expect(effectOnRaft([fleet], ['n2', 'n3'])).toEqual({
    rows: [['FLEET at n3', '144 behind']],
    sentence: 'No group lacks quorum. The group has a leader.',
  });
});

test('shows a member without contact to the leader as out of contact', () => {
  const fleet = group([member('n1', 'leader'), member('n2', 'follower'), member('n3', 'offline', 0)]);

  expect(effectOnRaft([fleet], ['n2', 'n3']).rows).toEqual([['FLEET at n3', 'out of contact']]);
});

test('ignores members on nodes that the link does not connect', () => {
  const fleet = group([member('n1', 'catching-up', 144), member('n2', 'follower'), member('n3', 'leader')]);

  expect(effectOnRaft([fleet], ['n2', 'n3']).rows).toEqual([]);
});

test('shows how many groups have no quorum, and which have no leader', () => {
  const fleet = group([member('n1', 'unknown'), member('n2', 'unknown'), member('n3', 'unknown')], {
    quorum: { needed: 2, online: 1, held: false },
  });

  expect(effectOnRaft([fleet], ['n2', 'n3']).sentence).toBe('1 group without quorum. No leader: FLEET.');
});

test('says if no replicated group has a member on these nodes', () => {
  expect(effectOnRaft([group([member('n2', 'leader')])], ['n2', 'n3']).sentence).toBe(
    'No replicated group has a member on these nodes.',
  );
});
