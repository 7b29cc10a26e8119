import { afterEach, beforeEach, expect, test } from 'vitest';
import type { LoadFigures } from '#broker/cluster/load/model/load.ts';
import { FaultRecorder } from '#features/timeline/service/record-faults.ts';
import type { Recorder } from '#features/timeline/service/recorder.ts';
import { madeKill } from '#features/timeline/service/testing/made-injection.ts';
import { openTimeline } from '#features/timeline/service/testing/open-timeline.ts';
import type { TimelineStore } from '#features/timeline/service/timeline-store.ts';
import { LoadRecorder } from './record-load.ts';
import type { RunStatus } from './run-record.ts';

let store: TimelineStore;
let recorder: Recorder;
let close: () => void;

beforeEach(() => {
  ({ store, recorder, close } = openTimeline());
});

afterEach(() => close());

const last = (kind: string) => store.newest(1_000).findLast((event) => event.kind === kind);

const figures = { acked: 1_204, failed: 0, indeterminate: 3, node: 'n2' } as LoadFigures;
const run = (over: Partial<RunStatus> = {}): RunStatus => ({
  at: 'running',
  runId: 'r1',
  plan: { stream: 'ORDERS', subjects: ['orders.eu'], rate: 1_000, size: 200 },
  startedAt: Date.now() - 10_000,
  endedAt: null,
  figures,
  gaps: [],
  longestGapMs: 0,
  history: [],
  failure: null,
  ...over,
});

test('records a load run and its gap, and the kill that caused the gap', () => {
  const load = new LoadRecorder(recorder, () => 'n1');
  load.onRunStarted(run(), 'app');
  new FaultRecorder(recorder).begun(madeKill('n1'));
  const { at } = last('node.kill') ?? { at: 0 };

  load.onGap(run(), 'opened', { startedAt: at - 3, endedAt: null, lengthMs: 250 });
  expect(last('publish.gap')).toMatchObject({ open: true, severity: 'down', causeId: last('node.kill')?.id });
  load.onGap(run(), 'closed', { startedAt: at - 3, endedAt: at + 4_697, lengthMs: 4_700 });
  load.onRunEnded(run({ at: 'ended', endedAt: at + 5_000, longestGapMs: 4_700 }));

  expect(last('publish.gap')).toMatchObject({
    open: false,
    at: at - 3,
    endedAt: at + 4_697,
    title: '4.7 s',
    text: 'The load, connected to n2, got no ack from ORDERS for 4.7 s.',
    group: 'stream/ORDERS',
    facts: { lengthMs: 4_700, node: 'n2', leader: 'n1' },
  });
  expect(last('load.run')).toMatchObject({
    open: false,
    endedAt: at + 5_000,
    text: '1,204 acked, 0 failed, 3 without an answer. Longest gap 4.7 s.',
  });
});

test('gives no length for a run without a gap, because short waits are not measured', () => {
  const load = new LoadRecorder(recorder, () => 'n1');
  load.onRunStarted(run(), 'app');

  load.onRunEnded(run({ at: 'ended' }));

  expect(last('load.run')?.text).toBe('1,204 acked, 0 failed, 3 without an answer. No gap over 250 ms.');
});

test('records a gap that is reported only after it was closed', () => {
  const load = new LoadRecorder(recorder, () => null);
  load.onRunStarted(run(), 'cli');

  load.onGap(run(), 'closed', { startedAt: 1_000, endedAt: 1_300, lengthMs: 300 });

  expect(last('publish.gap')).toMatchObject({ open: false, at: 1_000, endedAt: 1_300, title: '300 ms' });
});
