import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { FrameFilter, type FrameAction } from './frame-filter.ts';

/** Payloads, including one that looks like a protocol line, which the filter must not mistake for a frame. */
const payload = fc.oneof(fc.string(), fc.constant('\r\nPUB drop 2\r\nno\r\n'), fc.constant('größe\n'));
const frame = fc.oneof(
  fc.constant('PING\r\n'),
  fc.tuple(fc.constantFrom('keep', 'drop'), payload).map(([subject, body]) => publish(subject, body)),
);

function publish(subject: string, body = ''): string {
  return `PUB ${subject} ${Buffer.byteLength(body)}\r\n${body}\r\n`;
}

function open(actionFor: (subject: string | undefined) => FrameAction) {
  const out: Buffer[] = [];
  const state = { isFiltering: true, hasEnded: false };
  const filter = new FrameFilter(
    { push: (chunk) => out.push(chunk), end: () => (state.hasEnded = true), drained: () => undefined },
    {
      isFiltering: () => state.isFiltering,
      decide: ({ subject }, canChange) => (canChange ? actionFor(subject) : 'pass'),
    },
  );
  return { filter, state, passed: () => Buffer.concat(out).toString() };
}

function piecesOf(bytes: Buffer, cuts: number[]): Buffer[] {
  const places = [0, ...cuts.map((cut) => cut % (bytes.length + 1)).toSorted((a, b) => a - b), bytes.length];
  return places.slice(1).flatMap((end, i) => (end === places[i] ? [] : [bytes.subarray(places[i], end)]));
}

test('drops exactly the chosen frames, however the bytes are cut', async () => {
  await fc.assert(
    fc.property(fc.array(frame), fc.array(fc.nat()), (frames, cuts) => {
      const { filter, passed } = open((subject) => (subject === 'drop' ? 'drop' : 'pass'));

      for (const piece of piecesOf(Buffer.from(frames.join('')), cuts)) filter.push(piece);

      expect(passed()).toBe(frames.filter((frame) => !frame.startsWith('PUB drop')).join(''));
    }),
  );
});

test('keeps every frame whole while it is switched on and off, gets frames put in, and is taken out', async () => {
  const steps = fc.array(fc.record({ cut: fc.nat(), isFiltering: fc.boolean(), inserts: fc.boolean() }));
  await fc.assert(
    fc.property(fc.array(frame), steps, fc.nat(), (frames, all, last) => {
      const { filter, state, passed } = open(() => 'pass');
      const pieces = piecesOf(
        Buffer.from(frames.join('')),
        all.map(({ cut }) => cut),
      );
      const used = last % (pieces.length + 1);

      for (const [i, piece] of pieces.slice(0, used).entries()) {
        state.isFiltering = all[i]?.isFiltering ?? true;
        if (all[i]?.inserts) filter.insert(Buffer.from('PONG\r\n'));
        filter.push(piece);
      }
      const rest = Buffer.concat([...filter.takeAll(), ...pieces.slice(used)]);

      // Skips cases in which a two-byte character is split between the passed bytes and the rest, because the test
      // compares text.
      fc.pre(!passed().includes('\uFFFD'));
      const parts = (passed() + rest.toString()).split('PONG\r\n');
      expect(parts.join('')).toBe(frames.join(''));
      const ends = frames.map((_, i) => frames.slice(0, i + 1).join('').length);
      for (const i of parts.keys()) expect([0, ...ends]).toContain(parts.slice(0, i + 1).join('').length);
    }),
  );
});

test('holds all that follows a slow frame, and the end', () => {
  vi.useFakeTimers();
  const actions: FrameAction[] = ['pass', 500];
  const { filter, state, passed } = open(() => actions.shift() ?? 'pass');

  filter.push(Buffer.from(publish('a') + publish('b') + publish('c')));
  filter.end();
  const before = [passed(), state.hasEnded];
  vi.advanceTimersByTime(500);
  vi.useRealTimers();

  expect(before).toEqual([publish('a'), false]);
  expect([passed(), state.hasEnded]).toEqual([publish('a') + publish('b') + publish('c'), true]);
});
