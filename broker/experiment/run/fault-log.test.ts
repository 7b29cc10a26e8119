import { expect, test } from 'vitest';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { FaultLog } from './fault-log.ts';

const injection = (change: Partial<Injection> = {}): Injection => ({
  id: 'a1b2',
  recipe: { kind: 'node.kill', aim: { by: 'node', node: 'n1' } },
  title: 'n1 killed',
  resolved: ['n1'],
  nodes: ['n1'],
  by: 'cli',
  startedAt: 10_500,
  boundMs: null,
  proof: { state: 'pending', evidence: '', at: null, tookMs: null },
  endedAt: null,
  endedBy: null,
  healed: null,
  undo: 'one-way',
  facts: {},
  ...change,
});
const proof = { state: 'proved', evidence: 'process 7 is gone', at: 10_510, tookMs: 10 } as const;

test('records an injection with the id of its step and times since the start of the run', () => {
  const faultLog = new FaultLog(10_000);
  faultLog.injected('kill', injection());
  faultLog.changed(injection({ proof }));
  faultLog.changed(injection({ proof, endedAt: 14_000 }));

  expect(faultLog.records).toMatchObject([
    { id: 'kill', startedAt: 500, endedAt: 4_000, proof: { state: 'proved', evidence: 'process 7 is gone' } },
  ]);
  expect(faultLog.isSet('kill')).toBe(false);
});

test('records a fault that was proved and ended before its injection returned', () => {
  const faultLog = new FaultLog(10_000);
  faultLog.changed(injection({ proof, endedAt: 10_520 }));

  faultLog.injected('kill', injection());

  expect(faultLog.records).toMatchObject([{ endedAt: 520, proof: { state: 'proved' } }]);
  expect(faultLog.set).toEqual([]);
});

test('ignores faults that others inject', () => {
  const faultLog = new FaultLog(10_000);
  faultLog.changed(injection({ id: 'else' }));

  expect(faultLog.records).toEqual([]);
});

test('lists active faults newest first, and client faults separately', () => {
  const faultLog = new FaultLog(0);
  faultLog.injected('one', injection({ id: 'x1' }));
  faultLog.misbehaves('nak', 'worker hands back', 'worker', 5);
  faultLog.injected('two', injection({ id: 'x2' }));

  expect(faultLog.set.map(({ id }) => id)).toEqual(['two', 'one']);
  expect(faultLog.misbehaving).toEqual(['nak']);
});

test('marks a fault without proof at the end of the run as unproved', () => {
  const faultLog = new FaultLog(0);
  faultLog.misbehaves('nak', 'worker hands back', 'worker', 5);
  faultLog.close();

  expect(faultLog.records).toMatchObject([{ proof: { state: 'unproved', evidence: 'Jetlab did not see its effect' } }]);
});
