import { expect, test } from 'vitest';
import { sampleEvent } from '#broker/cluster/lab/model/testing/samples.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { addLive, addRange, EMPTY_LOG, MAX_EVENTS } from './event-log.ts';

const event = (id: number, at: number, over: Partial<TimelineEvent> = {}) => sampleEvent({ id, at, ...over });
const ids = (log: { events: readonly TimelineEvent[] }) => log.events.map((e) => e.id);

test('events stand in the order they happened, however they arrive', () => {
  const log = addLive(addLive(EMPTY_LOG, [event(3, 30), event(1, 10)], true), [event(2, 20)], false);

  expect(ids(log)).toEqual([1, 2, 3]);
  expect(log.completeFrom).toBe(10);
});

test('an event that comes again replaces itself', () => {
  const open = addLive(EMPTY_LOG, [event(1, 10, { open: true })], true);

  const ended = addLive(open, [event(1, 10, { endedAt: 40 })], false);

  expect(ids(ended)).toEqual([1]);
  expect(ended.byId.get(1)).toMatchObject({ open: false, endedAt: 40 });
});

test('keeps the last version of an event that arrives twice in one batch', () => {
  const log = addLive(EMPTY_LOG, [event(1, 10, { open: true }), event(1, 10, { endedAt: 12 })], true);

  expect(ids(log)).toEqual([1]);
  expect(log.events[0]?.endedAt).toBe(12);
});

test('adds older events at the start', () => {
  const live = addLive(EMPTY_LOG, [event(9, 90)], true);

  const log = addRange(live, 0, [event(1, 10), event(2, 20)]);

  expect(ids(log)).toEqual([1, 2, 9]);
  expect(log.completeFrom).toBe(0);
});

test('deletes the old events if some were missed before a reconnect', () => {
  const before = addLive(EMPTY_LOG, [event(1, 10), event(2, 20)], true);

  const log = addLive(before, [event(500, 500)], true);

  expect(ids(log)).toEqual([500]);
  expect(log.completeFrom).toBe(500);
});

test('keeps the old events if none were missed before a reconnect', () => {
  const before = addLive(EMPTY_LOG, [event(1, 10), event(2, 20)], true);

  expect(ids(addLive(before, [event(2, 20), event(3, 30)], true))).toEqual([1, 2, 3]);
});

test('the log is bounded and says from when it is complete', () => {
  const many = Array.from({ length: MAX_EVENTS + 10 }, (_, i) => event(i, i));

  const log = addLive(EMPTY_LOG, many, true);

  expect(log.events).toHaveLength(MAX_EVENTS);
  expect(log.completeFrom).toBe(10);
  expect(log.byId.size).toBe(MAX_EVENTS);
});
