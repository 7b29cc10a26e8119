import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import type { MessageRow } from '#features/message/model/message.ts';
import { forget, learn, NOTHING, rowAt, type Known } from './known-messages.ts';
import { heightOf, keyOf, linesBack, linesFrom, marksOf, type ListItem, type Source } from './list-items.ts';
import {
  around,
  atEnd,
  atStart,
  fractionOf,
  placeItems,
  revealed,
  scrolled,
  seqAtFraction,
  type Anchor,
} from './view-window.ts';

const row = (seq: number): MessageRow => ({
  seq,
  subject: 's',
  time: '',
  size: 1,
  headers: 0,
  headerBytes: 0,
  preview: null,
  columns: [],
});
const page = (from: number, to: number, seqs: number[]) => ({ from, to, rows: seqs.map(row) });
const source = (known: Known, last: number, change: Partial<Source> = {}): Source => ({
  known,
  marks: [],
  first: 1,
  last,
  isFiltered: false,
  ...change,
});
const words = (items: Iterable<ListItem>) =>
  [...items].map((item) =>
    item.kind === 'mark'
      ? `${item.mark.consumer} ${item.mark.at} ${item.mark.seq}`
      : item.kind === 'message'
        ? String(item.from)
        : `${item.kind} ${item.from}-${item.to}`,
  );

test('joins adjacent pages to one range, and newer pages replace older ones', () => {
  let known = learn(NOTHING, page(1, 5, [1, 2, 3, 5]), 1);
  known = learn(known, page(6, 10, [6, 10]), 1);
  known = learn(known, page(20, 21, [20]), 1);

  expect(known.map(({ from, to, rows }) => [from, to, rows.map((row) => row.seq)])).toEqual([
    [1, 10, [1, 2, 3, 5, 6, 10]],
    [20, 21, [20]],
  ]);
  expect(learn(known, page(2, 3, [3]), 1)[0]?.rows.map((row) => row.seq)).toEqual([1, 3, 5, 6, 10]);
  expect(rowAt(known, 5)?.seq).toBe(5);
  expect(rowAt(known, 4)).toBeUndefined();
  expect(forget(known, 5).map(({ from, to }) => [from, to])).toEqual([
    [1, 4],
    [6, 10],
    [20, 21],
  ]);
});

test('forgets messages far from the view if too many are loaded', () => {
  let known = NOTHING;
  for (let from = 1; from < 40_000; from += 200) {
    known = learn(
      known,
      page(
        from,
        from + 198,
        Array.from({ length: 199 }, (_, i) => from + i),
      ),
      39_000,
    );
  }

  expect(known.reduce((sum, range) => sum + range.rows.length, 0)).toBeLessThanOrEqual(20_000);
  expect(rowAt(known, 39_001)?.seq).toBe(39_001);
});

test('shows deleted messages as one line, and consumers after the message that they reached', () => {
  const known = learn(NOTHING, page(1, 8, [1, 2, 6, 8]), 1);
  const marks = marksOf([
    { consumer: 'billing', delivered: 8, ackFloor: 2, ackPending: 3 },
    { consumer: 'audit', delivered: 6, ackFloor: 6, ackPending: 0 },
  ]);

  const lines = words(linesFrom(source(known, 10, { marks }), 1));

  expect(lines).toEqual([
    '1',
    '2',
    'billing acked 2',
    'gap 3-5',
    '6',
    'audit both 6',
    'gap 7-7',
    '8',
    'billing delivered 8',
    'unknown 9-9',
    'unknown 10-10',
  ]);
  expect(words(linesBack(source(known, 10, { marks }), 10))).toEqual(lines.toReversed());
});

test('splits a gap at the position of a consumer, and shows no gaps with a filter', () => {
  const known = learn(NOTHING, page(1, 9, [1, 9]), 1);
  const marks = marksOf([{ consumer: 'c', delivered: 4, ackFloor: 4, ackPending: 0 }]);

  const lines = words(linesFrom(source(known, 9, { marks }), 1));

  expect(lines).toEqual(['1', 'gap 2-4', 'c both 4', 'gap 5-8', '9']);
  expect(words(linesBack(source(known, 9, { marks }), 9))).toEqual(lines.toReversed());
  expect(words(linesFrom(source(known, 9, { isFiltered: true }), 1))).toEqual(['1', '9']);
});

const sources = fc
  .record({
    last: fc.integer({ min: 1, max: 120 }),
    holes: fc.uniqueArray(fc.integer({ min: 1, max: 120 }), { maxLength: 60 }),
    unknown: fc.tuple(fc.integer({ min: 1, max: 120 }), fc.integer({ min: 1, max: 120 })),
    delivered: fc.integer({ min: 0, max: 120 }),
    floor: fc.integer({ min: 0, max: 120 }),
  })
  .map(({ last, holes, unknown, delivered, floor }) => {
    const seqs = Array.from({ length: last }, (_, i) => i + 1).filter((seq) => !holes.includes(seq));
    const [low, high] = [Math.min(...unknown), Math.max(...unknown)];
    let known = learn(
      NOTHING,
      page(
        1,
        Math.min(low, last),
        seqs.filter((seq) => seq <= low),
      ),
      1,
    );
    if (high <= last)
      known = learn(
        known,
        page(
          high,
          last,
          seqs.filter((seq) => seq >= high),
        ),
        1,
      );
    const marks = marksOf([
      {
        consumer: 'c',
        delivered: Math.min(delivered, last),
        ackFloor: Math.min(floor, delivered, last),
        ackPending: 0,
      },
    ]);
    return source(known, last, { marks });
  });
const orders = fc.constantFrom('newest' as const, 'oldest' as const);
const HEIGHT = 300;

test('draws the lines without gaps and overlaps at every scroll position', async () => {
  await fc.assert(
    fc.property(
      sources,
      orders,
      fc.array(fc.integer({ min: -900, max: 900 }), { maxLength: 12 }),
      (stream, order, scrolls) => {
        const all = words(linesFrom(stream, stream.first));
        const inOrder = order === 'newest' ? all.toReversed() : all;
        let anchor = atStart(stream, order);
        for (const by of scrolls) {
          anchor = scrolled(stream, order, anchor, by, HEIGHT);
          const placed = placeItems(stream, order, anchor, HEIGHT);

          placed.slice(1).forEach((item, i) => {
            const above = placed[i];
            if (above) expect(item.top).toBe(above.top + heightOf(above.item));
          });
          const shown = words(placed.map((item) => item.item));
          expect(inOrder.join('|')).toContain(shown.join('|'));
          expect(new Set(placed.map((item) => item.key)).size).toBe(placed.length);
          expect(placed[0]?.top ?? 0).toBeLessThanOrEqual(0);
        }
      },
    ),
    { numRuns: caseCount(300) },
  );
});

test('shows the same lines after scrolling there and back', async () => {
  await fc.assert(
    fc.property(
      sources,
      orders,
      fc.integer({ min: 0, max: 800 }),
      fc.integer({ min: 0, max: 800 }),
      (stream, order, first, by) => {
        const begin = scrolled(stream, order, atStart(stream, order), first, HEIGHT);
        const there = scrolled(stream, order, begin, by, HEIGHT);
        const end = atEnd(stream, order, HEIGHT);
        fc.pre(there.seq !== end.seq || there.key !== end.key);

        const back = scrolled(stream, order, there, -by, HEIGHT);

        expect(tops(stream, order, back)).toEqual(tops(stream, order, begin));
      },
    ),
    { numRuns: caseCount(300) },
  );
});

function tops(stream: Source, order: 'newest' | 'oldest', anchor: Anchor): [string, number][] {
  return placeItems(stream, order, anchor, HEIGHT)
    .filter(({ top, item }) => top + heightOf(item) > 0 && top < HEIGHT)
    .map(({ item, top }) => [keyOf(item), top]);
}

test('shows the last line at the bottom of the view', () => {
  const known = learn(
    NOTHING,
    page(
      1,
      100,
      Array.from({ length: 100 }, (_, i) => i + 1),
    ),
    1,
  );
  const stream = source(known, 100);

  const last = placeItems(
    stream,
    'newest',
    scrolled(stream, 'newest', atStart(stream, 'newest'), 1e9, HEIGHT),
    HEIGHT,
  ).at(-1);

  expect(last && last.top + 25).toBe(HEIGHT);
  expect(last?.item.from).toBe(1);
});

test('does not move the visible lines when new messages arrive', () => {
  const rows = Array.from({ length: 100 }, (_, i) => i + 1);
  const before = source(learn(NOTHING, page(1, 100, rows), 1), 100);
  const anchor = scrolled(before, 'newest', atStart(before, 'newest'), 60, HEIGHT);
  const grown = source(
    learn(
      before.known,
      page(
        101,
        120,
        rows.slice(0, 20).map((n) => n + 100),
      ),
      1,
    ),
    120,
  );

  expect(tops(grown, 'newest', anchor).slice(0, 10)).toEqual(tops(before, 'newest', anchor).slice(0, 10));
});

test('jumps over ten million sequences without creating more lines than fit the view', () => {
  const stream = source(NOTHING, 10_000_000);

  const anchor = around(stream, 'newest', 5_000_000, HEIGHT);
  const placed = placeItems(stream, 'newest', anchor, HEIGHT);

  expect(placed.length).toBeLessThan(50);
  expect(placed.some(({ item }) => item.from === 5_000_000)).toBe(true);
  expect(fractionOf(stream, 'newest', anchor)).toBeCloseTo(0.5, 3);
  expect(seqAtFraction(stream, 'newest', 0)).toBe(10_000_000);
  expect(seqAtFraction(stream, 'oldest', 0)).toBe(1);
});

test('scrolls no further than needed to show a line', () => {
  const known = learn(
    NOTHING,
    page(
      1,
      100,
      Array.from({ length: 100 }, (_, i) => i + 1),
    ),
    1,
  );
  const stream = source(known, 100);
  const top = atStart(stream, 'newest');

  expect(revealed(stream, 'newest', top, 95, HEIGHT)).toBeNull();
  const below = revealed(stream, 'newest', top, 88, HEIGHT);
  expect(below && placeItems(stream, 'newest', below, HEIGHT).find((item) => item.item.from === 88)?.top).toBe(
    HEIGHT - 25,
  );
});
