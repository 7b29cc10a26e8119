import { expect, test } from 'vitest';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { sampleGroup } from '#broker/cluster/lab/model/testing/samples.ts';
import type { LoadStatus } from '#broker/cluster/load/model/load.ts';
import { failoverStep } from './failover-step.ts';

const kill = { recipe: { kind: 'node.kill' }, nodes: ['n1'], startedAt: 2_000, endedAt: null } as unknown as Injection;
const load = (...gaps: [number, number | null][]) =>
  ({
    at: 'running',
    gaps: gaps.map(([startedAt, endedAt]) => ({ startedAt, endedAt, lengthMs: (endedAt ?? 9_000) - startedAt })),
  }) as unknown as LoadStatus;
const led = (leader: string | null) => sampleGroup({ leader });

test('asks to kill the leader, and ignores kills from before the start', () => {
  expect(failoverStep(1_000, { group: led('n1'), faults: [], load: load() })).toEqual({ at: 'kill', leader: 'n1' });
  expect(failoverStep(3_000, { group: led('n2'), faults: [kill], load: load() })).toEqual({ at: 'kill', leader: 'n2' });
});

test('waits until there is a new leader and messages are acked again', () => {
  const election = { at: 'election', killed: 'n1' };

  expect(failoverStep(1_000, { group: led('n1'), faults: [kill], load: load() })).toEqual(election);
  expect(failoverStep(1_000, { group: led(null), faults: [kill], load: load() })).toEqual(election);
  expect(failoverStep(1_000, { group: led(null), faults: [kill], load: load([1_990, null]) })).toEqual(election);
  expect(failoverStep(1_000, { group: led('n3'), faults: [kill], load: load([1_990, null]) })).toEqual(election);
  expect(failoverStep(1_000, { group: led('n3'), faults: [kill], load: load([1_200, 1_500], [1_990, 6_500]) })).toEqual(
    {
      at: 'over',
      killed: 'n1',
      leader: 'n3',
      waitedMs: 4_510,
    },
  );
});

test('says that a follower was killed, and asks for the leader once the follower is up again', () => {
  const seen = { group: led('n3'), load: load([1_200, 1_500]) };

  expect(failoverStep(1_000, { ...seen, faults: [kill] })).toEqual({ at: 'follower', killed: 'n1', leader: 'n3' });
  expect(failoverStep(1_000, { ...seen, faults: [{ ...kill, endedAt: 5_000 }] })).toEqual({ at: 'kill', leader: 'n3' });
});

test('shows no step without load', () => {
  expect(failoverStep(1_000, { group: led('n1'), faults: [], load: { at: 'idle' } })).toBeNull();
});
