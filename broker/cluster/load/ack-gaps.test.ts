import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { AckGaps, type GapChange } from './ack-gaps.ts';

/**
 * Feeds a scenario to `AckGaps`, and returns the gap changes as text. Each line is a time in milliseconds and an event:
 * `100 take` (a message is created), `105 ack`, `900 pause`. Between the lines, `tick` is called every 10 ms.
 */
function play(story: string): string[] {
  const gaps = new AckGaps();
  const observed: string[] = [];
  let waiting = 0;
  let clock = 0;
  const hear = (change: GapChange | null) => {
    if (change) observed.push(`${clock} ${change.change} ${change.gap.startedAt}+${change.gap.lengthMs}`);
  };
  for (const line of story.trim().split('\n')) {
    const [at, verb] = line.trim().split(' ') as [string, string];
    for (; clock < Number(at); clock += 10) hear(gaps.tick(clock));
    clock = Number(at);
    if (verb === 'take') {
      waiting += 1;
      gaps.expect(clock);
    }
    if (verb === 'ack') hear(gaps.acked(clock, (waiting -= 1)));
    if (verb === 'refused') waiting -= 1;
    if (verb === 'pause') hear(gaps.rest(clock));
    if (verb === 'resume') gaps.resume(clock, waiting);
    if (verb === 'end') hear(gaps.rest(clock));
  }
  return observed;
}

test('one message a second, each acked in 5 ms, makes no gap', () => {
  expect(play('0 take\n5 ack\n1000 take\n1005 ack\n2000 take\n2005 ack\n3000 end')).toEqual([]);
});

test('at a low rate, a gap starts when the first unanswered message is due', () => {
  expect(play('0 take\n5 ack\n1000 take\n2000 take\n5700 ack\n5705 ack')).toEqual([
    '1260 opened 1000+260',
    '5700 closed 1000+4700',
  ]);
});

test('at a high rate, a gap starts at the last ack', () => {
  expect(play('0 take\n10 take\n20 take\n30 ack\n4730 ack')).toEqual(['290 opened 30+260', '4730 closed 30+4700']);
});

test('exactly 250 ms is no gap, 251 ms is one', () => {
  expect(play('0 take\n250 ack')).toEqual([]);
  expect(play('0 take\n251 ack')).toEqual(['251 closed 0+251']);
});

test('counts a gap while the stream refuses every message', () => {
  expect(play('0 take\n0 refused\n1000 take\n1000 refused\n2000 end')).toEqual([
    '260 opened 0+260',
    '2000 closed 0+2000',
  ]);
});

test('a pause ends an open gap, and the time of the pause is not counted', () => {
  expect(play('0 take\n1000 pause\n9000 resume\n9100 ack')).toEqual(['260 opened 0+260', '1000 closed 0+1000']);
});

test('expects the acks of earlier messages again when a pause ends', () => {
  expect(play('0 take\n100 pause\n9000 resume\n9300 ack')).toEqual(['9260 opened 9000+260', '9300 closed 9000+300']);
});

test('acks during a pause do not open a gap', () => {
  expect(play('0 take\n0 take\n100 pause\n5000 ack\n9000 ack\n10000 resume\n11000 end')).toEqual([]);
});

test('does not count a stall of the load generator as a gap', () => {
  const gaps = new AckGaps();
  gaps.expect(0);

  expect(gaps.tick(1_000)).toBeNull();
  expect(gaps.acked(1_010, 0)).toBeNull();
});

test('an open gap continues during a stall of the load generator', () => {
  const gaps = new AckGaps();
  gaps.expect(0);
  for (let now = 10; now <= 300; now += 10) gaps.tick(now);

  expect(gaps.openGap(2_000)).toEqual({ startedAt: 0, endedAt: null, lengthMs: 2_000 });
  expect(gaps.acked(2_000, 0)?.gap.lengthMs).toBe(2_000);
});

test('gaps are longer than 250 ms, opened once, closed once, and never overlap', async () => {
  const step = fc.record({
    verb: fc.constantFrom('take', 'ack', 'pause', 'resume'),
    after: fc.integer({ min: 0, max: 900 }),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const gaps = new AckGaps();
      const changes: GapChange[] = [];
      const keep = (change: GapChange | null) => {
        if (change) changes.push(change);
      };
      let clock = 0;
      let waiting = 0;
      for (const { verb, after } of steps) {
        for (const end = clock + after; clock < end; clock += 10) keep(gaps.tick(clock));
        if (verb === 'take') {
          waiting += 1;
          gaps.expect(clock);
        }
        if (verb === 'ack' && waiting > 0) keep(gaps.acked(clock, (waiting -= 1)));
        if (verb === 'pause') keep(gaps.rest(clock));
        if (verb === 'resume') gaps.resume(clock, waiting);
      }
      keep(gaps.rest(clock));

      let previousEnd = -Infinity;
      let opened: number | null = null;
      for (const { change, gap } of changes) {
        expect(gap.lengthMs).toBeGreaterThan(250);
        expect(gap.startedAt).toBeGreaterThanOrEqual(previousEnd);
        if (change === 'opened') {
          expect(opened).toBeNull();
          opened = gap.startedAt;
        } else {
          expect(opened ?? gap.startedAt).toBe(gap.startedAt);
          opened = null;
          previousEnd = gap.endedAt!;
        }
      }
      expect(opened).toBeNull();
    }),
  );
});
