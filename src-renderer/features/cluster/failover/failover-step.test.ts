import { expect, test } from 'vitest';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { sampleGroup } from '#broker/cluster/lab/model/testing/samples.ts';
import type { LoadStatus } from '#broker/cluster/load/model/load.ts';
import { failoverStep } from './failover-step.ts';

const fault = (kind: string, node: string, startedAt: number, endedAt: number | null = null) =>
  ({ id: 'f', title: `${node} isolated`, recipe: { kind }, nodes: [node], startedAt, endedAt }) as unknown as Injection;
const kill = fault('node.kill', 'n1', 2_000);
const ended = { ...kill, endedAt: 8_000 };
const load = (...gaps: [number, number | null][]) =>
  ({
    at: 'running',
    startedAt: 0,
    gaps: gaps.map(([startedAt, endedAt]) => ({ startedAt, endedAt, lengthMs: (endedAt ?? 9_000) - startedAt })),
  }) as unknown as LoadStatus;
const step = (leader: string | null, faults: Injection[], status = load(), { first = 'n1', begunAt = 1_000 } = {}) =>
  failoverStep(begunAt, { group: sampleGroup({ leader }), faults, load: status, elections: [{ at: 0, node: first }] });

test('asks to kill the leader, and ignores kills from before the start', () => {
  expect(step('n1', [])).toEqual({ at: 'kill', leader: 'n1' });
  expect(step('n2', [kill], load(), { begunAt: 3_000 })).toEqual({ at: 'kill', leader: 'n2' });
});

test('waits until there is a new leader and messages are acked again', () => {
  const election = { at: 'election', killed: 'n1' };

  expect(step('n1', [kill])).toEqual(election);
  expect(step(null, [kill])).toEqual(election);
  expect(step(null, [kill], load([1_990, null]))).toEqual(election);
  expect(step('n3', [kill], load([1_990, null]))).toEqual({ at: 'no-acks', leader: 'n3' });
  expect(step('n3', [kill], load([1_200, 1_500], [1_990, 6_500]))).toMatchObject({
    at: 'over',
    killed: 'n1',
    leader: 'n3',
    waitedMs: 4_510,
  });
});

test('says that a follower was killed, also if the load had a gap, and asks for the leader once it is up again', () => {
  expect(step('n3', [kill], load([1_990, 2_400]), { first: 'n3' })).toEqual({
    at: 'follower',
    killed: 'n1',
    leader: 'n3',
  });
  expect(step('n3', [ended], load(), { first: 'n3' })).toEqual({ at: 'kill', leader: 'n3' });
});

test('says nothing of a kill after another fault, or under another load', () => {
  const waited = load([1_990, 6_500]);

  expect(step(null, [ended, fault('node.isolate', 'n3', 9_000)], waited)).toEqual({
    at: 'other',
    fault: 'n3 isolated',
  });
  expect(step('n2', [ended, fault('node.isolate', 'n3', 9_000, 9_500)], waited)).toEqual({ at: 'kill', leader: 'n2' });
  expect(step('n2', [ended], { ...waited, startedAt: 8_500 } as LoadStatus)).toEqual({ at: 'kill', leader: 'n2' });
});

test('does not say that publishing goes on during a long gap', () => {
  expect(step('n3', [kill], load([1_990, null]), { first: 'n3' })).toEqual({ at: 'no-acks', leader: 'n3' });
  expect(step('n3', [kill], load([8_500, null]), { first: 'n3' })).toMatchObject({ at: 'follower' });
});

test('promises no election without a quorum', () => {
  expect(step(null, [kill, fault('node.kill', 'n2', 3_000)])).toEqual({ at: 'no-quorum' });
});

test('shows no step without load', () => {
  expect(step('n1', [], { at: 'idle' })).toBeNull();
});
