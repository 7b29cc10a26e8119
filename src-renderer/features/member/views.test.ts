import { expect, test } from 'vitest';
import type {
  GroupOutcome,
  MemberOperation,
  MemberPlan,
  ReplicaMove,
  ResultGroup,
} from '#broker/cluster/member/model/member-change.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { journeysOf, verdictOf } from './operation-view.ts';
import { summarizePlan, worstFirst } from './plan-view.ts';

const named = (stream: string) => ({ id: `stream/${stream}`, kind: 'stream', label: stream }) as const;
const planOf = (...outcomes: GroupOutcome[]) =>
  ({
    change: { kind: 'remove', node: 'n3' },
    groups: outcomes.map((outcome) => ({ ...named(outcome), outcome })),
  }) as MemberPlan;

test('a preview begins with the worst outcome', () => {
  const plan = planOf('moves', 'too-few', 'lost', 'moves');

  expect(summarizePlan(plan)).toEqual({
    kind: 'down',
    title: '1 group exists only on n3, and loses its data.',
    text: '1 group is left with too few members. 2 groups move off n3. The storage of n3 is deleted.',
  });
  expect(worstFirst(plan).map(({ outcome }) => outcome)).toEqual(['lost', 'too-few', 'moves', 'moves']);
  expect(summarizePlan(planOf('moves', 'too-few')).kind).toBe('late');
});

test('replicas between the same nodes travel together, and come from the leader when their old node has left', () => {
  const move = (stream: string, more: Partial<ReplicaMove>) =>
    ({ ...named(stream), from: 'n3', to: 'n4', state: 'moving', copied: null, ...more }) as ReplicaMove;
  const moves = [move('A', { copied: { messages: 999, of: 1_000 } }), move('B', {}), move('C', { to: null })];
  const groups = [{ id: 'stream/A', leader: 'n1' }] as RaftGroup[];
  const on = (...nodes: string[]) => journeysOf({ moves } as MemberOperation, groups, nodes);

  expect(on('n1', 'n3', 'n4')).toMatchObject([{ from: 'n3', to: 'n4', label: 'A 99% +1' }]);
  expect(on('n1', 'n4')).toMatchObject([{ from: 'n1', to: 'n4', label: 'A 99%' }]);
});

test('a change is green only if the servers report whole groups and the load was checked', () => {
  const whole = { ...named('A'), replicas: 2, members: ['n1', 'n4'], leader: 'n1', isLost: false } as ResultGroup;
  const meta = { leader: 'n1', members: ['n1', 'n4'] };
  const load = { stream: 'A', acked: 10, missing: 0, longestGapMs: 0 };
  const kindOf = (more: Partial<MemberOperation>) =>
    verdictOf({ state: 'done', plan: planOf(), result: { meta, groups: [whole] }, load, ...more } as MemberOperation)
      .kind;

  expect(kindOf({})).toBe('ok');
  expect(kindOf({ result: null })).toBe('late');
  const stays = planOf('stays');
  const groups = stays.groups.map((group) => ({ ...group, id: whole.id, from: 'n1' }));
  expect(kindOf({ plan: { ...stays, groups } })).toBe('late');
  expect(kindOf({ load: { ...load, missing: null } })).toBe('late');
  expect(kindOf({ result: { meta, groups: [{ ...whole, members: ['n1'] }] } })).toBe('late');
  expect(kindOf({ result: { meta, groups: [{ ...whole, isLost: true }] } })).toBe('down');
  expect(kindOf({ result: { meta, groups: [{ ...whole, isUnchecked: true }] } })).toBe('late');
  expect(kindOf({ result: { meta: { ...meta, absent: ['n4'] }, groups: [] } })).toBe('late');
  expect(kindOf({ load: { ...load, unchecked: 5 } })).toBe('late');
  expect(kindOf({ load: { ...load, missing: 1 } })).toBe('down');
  expect(kindOf({ state: 'failed' })).toBe('down');
});
