import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { FaultRecorder } from './record-faults.ts';
import { LabRecorder } from './record-lab.ts';
import { madeKill } from './testing/made-injection.ts';
import { openTimeline } from './testing/open-timeline.ts';
import type { TimelineStore } from './timeline-store.ts';

let store: TimelineStore;
let close: () => void;
let faults: FaultRecorder;
let lab: LabRecorder;
beforeEach(() => {
  const opened = openTimeline();
  ({ store, close } = opened);
  faults = new FaultRecorder(opened.recorder);
  lab = new LabRecorder(opened.recorder);
});
afterEach(() => close());

const startedAt = Date.now();
const injection = (more: Partial<Injection> = {}) => madeKill('n1', { id: 'a1', startedAt, ...more });
const proof = { state: 'proved', evidence: 'Process 11 of n1 is gone.', at: startedAt + 12, tookMs: 12 } as const;
const newest = () => store.newest(10).at(-1);

test('records a kill at its start, then adds the signal, the proof and the end', () => {
  faults.begun(injection());
  expect(newest()).toMatchObject({ kind: 'node.kill', text: 'n1 was killed with SIGKILL by you.', open: true });
  const ended = { exitCode: null, signal: 'SIGKILL', lastPid: 11 };
  lab.onNodeState(
    'n1',
    { at: 'stopped', since: startedAt + 4, how: 'killed', by: 'app', ...ended },
    { at: 'ready', since: 0, pid: 11 },
    'app',
  );
  faults.changed(injection({ facts: { pid: 11 }, proof }));
  faults.changed(injection({ facts: { pid: 11 }, proof, endedAt: startedAt + 5_000, endedBy: 'lab' }));

  expect(newest()).toMatchObject({
    title: 'n1 killed',
    text: 'n1 was killed with SIGKILL by you. Proved after 12 ms: Process 11 of n1 is gone.',
    node: 'n1',
    open: false,
    facts: { fault: 'a1', pid: 11, signal: 'SIGKILL', proof: 'proved' },
  });
});

test('records a pause with its duration, until the node is resumed', () => {
  const pause = { recipe: { kind: 'node.pause', aim: { by: 'node', node: 'n1' } }, title: 'n1 paused' } as const;
  faults.begun(injection(pause));
  expect(newest()).toMatchObject({ kind: 'node.pause', title: 'n1 paused', open: true, endedAt: null });

  faults.changed(injection({ ...pause, proof, endedAt: startedAt + 3_200, endedBy: 'you' }));

  expect(newest()).toMatchObject({ title: 'n1 paused 3.2 s', open: false, endedAt: startedAt + 3_200 });
});

test('records a refused fault with the reason', () => {
  const refused = faults.begun(injection());

  refused(new Error('Not on this platform.'));

  expect(newest()).toMatchObject({
    title: 'n1 killed: refused',
    text: 'n1 was killed with SIGKILL by you. It was refused: Not on this platform.',
    severity: 'late',
    open: false,
  });
});

test('a fault of a consumer belongs to the group of the consumer', () => {
  const recipe = { kind: 'consumer.nak', stream: 'ORDERS', consumer: 'billing' } as const;

  faults.begun(injection({ recipe, title: 'ORDERS/billing: naks', nodes: [], resolved: ['ORDERS/billing'] }));

  expect(newest()).toMatchObject({
    kind: 'fault.consumer.nak',
    text: 'Fault: ORDERS/billing: naks, by you.',
    node: null,
    group: 'consumer/ORDERS/billing',
  });
});
