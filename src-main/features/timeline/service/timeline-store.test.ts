import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { tempDatabase } from '#core/testing/temp-database.ts';
import { TimelineStore, type NewEvent } from './timeline-store.ts';

const event = (over: Partial<NewEvent> = {}): NewEvent => ({
  lane: 'actions',
  kind: 'node.kill',
  at: 1_000,
  endedAt: null,
  open: false,
  title: 'n1 killed',
  text: 'n1 was killed by you.',
  severity: 'info',
  actor: 'app',
  node: 'n1',
  group: null,
  causeId: null,
  facts: { pid: 7, signal: 'SIGKILL', wanted: true, nothing: null },
  ...over,
});

test('saves an event and its changes', () => {
  using store = tempDatabase();
  const timeline = new TimelineStore(store.database);

  const span = timeline.append(event({ kind: 'node.pause', open: true }));
  expect(timeline.get(span.id)).toEqual(span);
  expect(timeline.open()).toEqual([span]);

  const ended = { ...span, open: false, endedAt: 5_000, title: 'n1 paused 4 s' };
  timeline.update(ended);
  expect(timeline.get(span.id)).toEqual(ended);
  expect(timeline.open()).toEqual([]);
  expect(timeline.lastKnownTime()).toBe(5_000);
});

test('returns the newest events of a time range, oldest first, and counts all', () => {
  using store = tempDatabase();
  const timeline = new TimelineStore(store.database);
  const add = (title: string, at: number, endedAt: number | null = null, isOpen = false): void => {
    timeline.append(event({ title, at, endedAt, open: isOpen }));
  };
  add('before', 10);
  add('span that ended before', 10, 99);
  add('span into it', 10, 100);
  add('still open', 20, null, true);
  add('at its start', 100);
  add('at its end', 200);
  add('after', 201);

  const all = timeline.range({ from: 100, to: 200, limit: 100 });
  const some = timeline.range({ from: 100, to: 200, limit: 2 });

  expect(all.events.map((e) => e.title)).toEqual(['span into it', 'still open', 'at its start', 'at its end']);
  expect(all.total).toBe(4);
  expect(some.events.map((e) => e.title)).toEqual(['at its start', 'at its end']);
  expect(some.total).toBe(4);
});

test('finds the same events in a time range as a simple filter', async () => {
  const time = fc.integer({ min: 0, max: 40 });
  const span = fc.tuple(time, fc.option(fc.integer({ min: 0, max: 20 })), fc.boolean());
  await fc.assert(
    fc.property(fc.array(span, { maxLength: 25 }), time, time, (spans, a, b) => {
      using store = tempDatabase();
      const timeline = new TimelineStore(store.database);
      const [from, to] = a <= b ? [a, b] : [b, a];
      const written = spans.map(([at, length, isOpen]) =>
        timeline.append(event({ at, endedAt: isOpen || length === null ? null : at + length, open: isOpen })),
      );

      const found = timeline.range({ from, to, limit: 5_000 });

      const expected = written.filter((e) => e.at <= to && (e.open || (e.endedAt ?? e.at) >= from)).map((e) => e.id);
      expect(found.events.map((e) => e.id).sort((x, y) => x - y)).toEqual(expected);
      expect(found.total).toBe(expected.length);
    }),
    { numRuns: 30 },
  );
});

test('yields the events of a range one by one, while others are added and pruned', () => {
  using store = tempDatabase();
  const timeline = new TimelineStore(store.database, { keep: 5 });
  for (const at of [1, 2, 3, 4]) timeline.append(event({ at }));
  const range = { from: 0, to: 100, limit: 3 };
  expect([...timeline.eachIn(range)]).toEqual(timeline.range(range).events);

  const events = timeline.eachIn(range);
  expect(events.next().value).toMatchObject({ at: 2 });
  for (const at of [5, 6, 7, 8]) timeline.append(event({ at }));
  timeline.prune();

  expect([...events]).toMatchObject([{ at: 4 }]);
});

test('the timeline keeps the newest events up to its bound', () => {
  using store = tempDatabase();
  const timeline = new TimelineStore(store.database, { keep: 50 });

  for (let at = 1; at <= 175; at++) timeline.append(event({ at }));
  timeline.prune();

  const kept = timeline.newest(1_000);
  expect(kept).toHaveLength(50);
  expect(kept[0]?.at).toBe(126);
  expect(kept.at(-1)?.at).toBe(175);
});
