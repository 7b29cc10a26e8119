import { afterEach, beforeEach, expect, test } from 'vitest';
import { SleepRecorder } from './record-sleep.ts';
import { openTimeline } from './testing/open-timeline.ts';
import { withStandstill } from './with-standstill.ts';

const MINUTE = 60_000;
const START = 1_700_000_000_000;

let timeline: ReturnType<typeof openTimeline>;
let sleeps: SleepRecorder;
let sleepsSeen: [number, number][];
let awake: number;
let asleep: number;

beforeEach(() => {
  timeline = openTimeline();
  [awake, asleep, sleepsSeen] = [0, 0, []];
  sleeps = new SleepRecorder(timeline.recorder, {
    now: () => START + awake + asleep,
    sinceBoot: () => 99_000 + awake + asleep,
    awake: () => awake,
  });
  sleeps.onSlept((from, to) => sleepsSeen.push([from, to]));
});

afterEach(() => {
  sleeps[Symbol.dispose]();
  timeline.close();
});

test('a sleep is on the timeline from its begin to its end', () => {
  awake += 1_000;
  sleeps.checkClocks();
  asleep += 12 * MINUTE;
  awake += 1_000;
  sleeps.checkClocks();

  const [from, to] = [START + 2_000, START + 2_000 + 12 * MINUTE];
  expect(timeline.store.newest(9)).toMatchObject([
    { kind: 'computer.slept', title: 'Computer slept 12 min 00 s', at: from, endedAt: to, open: false },
  ]);
  expect(sleepsSeen).toEqual([[from, to]]);
});

test('a sleep that the system reports, too, is there once', () => {
  awake += 1_000;
  asleep += MINUTE;
  sleeps.slept(START + 900, START + 1_000 + MINUTE);
  awake += 500;
  sleeps.checkClocks();

  expect(timeline.store.newest(9)).toHaveLength(1);
});

test('a gap of the publisher at that time has the sleep as its cause', () => {
  sleeps.slept(START, START + MINUTE);
  const gap = timeline.recorder.add({
    lane: 'publish',
    kind: 'publish.gap',
    title: '1.2 s',
    text: '',
    at: START + MINUTE + 400,
    endedAt: START + MINUTE + 1_600,
  });

  expect(gap.causeId).toBe(timeline.store.newest(9)[0]?.id);
});

test('a late poll is a standstill, until the system reports that time as a sleep', () => {
  awake += MINUTE;
  sleeps.checkClocks();
  expect(timeline.store.newest(9)).toMatchObject([{ kind: 'host.standstill', at: START, endedAt: START + MINUTE }]);

  sleeps.slept(START + 500, START + MINUTE);

  expect(timeline.store.newest(9)).toMatchObject([{ kind: 'computer.slept' }]);
  expect(sleepsSeen).toHaveLength(1);
});

test.each([
  ['begins at its end names it', MINUTE + 20, '3.1 s after a standstill of 1 min 00 s'],
  ['includes it does not', 500, '3.1 s'],
  ['comes later does not', 2 * MINUTE, '3.1 s'],
])('after a standstill, a gap that %s', (_, afterMs, title) => {
  awake += MINUTE;
  sleeps.checkClocks();

  expect(withStandstill(timeline.recorder, START + afterMs, { title: '3.1 s', text: '' })).toMatchObject({ title });
});
