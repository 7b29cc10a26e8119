import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseAssetId, formatAsset } from './asset.ts';
import { formatFigure, Folding, valuesOf, type Reported, type Values } from './figures.ts';
import { rateBreaks } from './rate-breaks.ts';
import { Resolution, type Kept } from './resolution.ts';
import { inSteps, stretchesOf, type Span } from './stretches.ts';

const STREAM = 'stream/ORDERS';

test('names streams, buckets, consumers and nodes', () => {
  expect(
    ['stream/ORDERS', 'stream/KV_fleet', 'stream/OBJ_maps', 'consumer/ORDERS/billing', 'node/n1'].map(formatAsset),
  ).toEqual(['Stream ORDERS', 'KV bucket fleet', 'Object bucket maps', 'Consumer billing of ORDERS', 'Node n1']);
  expect(['meta', 'node/', 'ORDERS'].map(parseAssetId)).toEqual([null, null, null]);
});

test('a counter becomes a rate, and is unknown after it has begun again', () => {
  const reported = (at: number, last: number, born = 'a'): Reported => ({ at, born, values: [last, 5, 50, null] });
  const rate = (before: Reported | null, now: Reported) => valuesOf('stream', before, now)[0];

  expect(valuesOf('stream', reported(0, 100), reported(5_000, 700))).toEqual([120, 5, 50, null]);
  expect(rate(null, reported(0, 100))).toBeNull();
  expect(rate(reported(0, 100), reported(5_000, 20))).toBeNull();
  expect(rate(reported(0, 100), reported(5_000, 700, 'b'))).toBeNull();
  expect(rate(reported(5_000, 100), reported(5_000, 700))).toBeNull();
});

test('folds rates to their mean, sizes to the last and lags to the highest value', () => {
  const folding = new Folding('stream');
  for (const values of [
    [10, 1, 100, 7],
    [null, 2, 200, null],
    [40, 3, 300, 1],
  ])
    folding.add(values);

  expect(folding.values).toEqual([25, 3, 300, 7]);
  expect(new Folding('node').values).toEqual([null, null, null, null]);
});

test('writes figures with their units, and an unknown one never as zero', () => {
  expect(formatFigure({ unit: 'per-second' }, 0.25)).toBe('0.3/s');
  expect(formatFigure({ unit: 'per-second' }, 1_204)).toBe('1,204/s');
  expect(formatFigure({ unit: 'per-second' }, null)).toBe('–');
  expect(formatFigure({ unit: 'count' }, 0)).toBe('0');
});

/**
 * Feeds a `Resolution` with one stream's message counts, 5 s apart, and returns what it would store. In `looks`,
 * `undefined` means that no sample was taken, and `null` that the stream did not exist.
 */
function keep(looks: readonly (number | null | undefined)[]): Kept[] {
  const kept: Kept[] = [];
  const resolution = new Resolution((one) => kept.push(one));
  for (const [i, messages] of looks.entries()) {
    const span = { from: i * 5_000, to: (i + 1) * 5_000 };
    if (messages === undefined) resolution.end(span.from);
    else resolution.add(new Map<string, Values>(messages === null ? [] : [[STREAM, [0, messages, 0, null]]]), span);
  }
  resolution.end(looks.length * 5_000);
  return kept;
}

/** Converts the stored values of one resolution to periods, as a read from the store would. */
function read(kept: readonly Kept[], resolution: number, range: Span) {
  const own = kept.filter((kept) => kept.resolution === resolution);
  const looked = new Map(own.map((kept) => [kept.looked.from, kept.looked]));
  return stretchesOf(
    own.flatMap((kept) => kept.values),
    [...looked.values()],
    range,
  );
}

test('reads back what every look saw, with gaps where Jetlab did not look', async () => {
  const look = fc.oneof({ weight: 6, arbitrary: fc.nat(3) }, fc.constantFrom(null, undefined));
  await fc.assert(
    fc.property(fc.array(look, { minLength: 1, maxLength: 60 }), fc.nat(20), (looks, skipped) => {
      const range = { from: skipped * 5_000, to: looks.length * 5_000 };

      const steps = { from: 0, stepMs: 5_000, count: looks.length };
      const seen = inSteps('stream', read(keep(looks), 0, range), steps).map((values) => values?.[1] ?? null);

      expect(seen).toEqual(looks.map((messages, i) => (i < skipped ? null : (messages ?? null))));
    }),
    { seed: 20261223, numRuns: 200 },
  );
});

test('unchanged values are written once, and a minute after each gap', () => {
  const kept = keep([...Array.from({ length: 30 }, () => 7), undefined, 7]);

  const written = kept.flatMap(({ resolution, values }) => values.map(({ at }) => `${resolution} ${at / 1_000}`));

  expect(written).toEqual(['0 0', '1 0', '2 0', '0 155', '1 155', '2 155']);
  expect(kept.findLast((kept) => kept.resolution === 1 && kept.looked.from === 0)?.looked.to).toBe(150_000);
});

test('a short peak of a lag stays visible in the coarsest resolution', () => {
  const kept: Kept[] = [];
  const resolution = new Resolution((one) => kept.push(one));
  for (let i = 0; i < 240; i += 1) {
    const lag = i === 100 ? 900 : 0;
    resolution.add(new Map([[STREAM, [0, 1, 1, lag]]]), { from: i * 5_000, to: (i + 1) * 5_000 });
  }

  expect(read(kept, 2, { from: 0, to: 1_200_000 }).map(({ from, values }) => [from, values[3]])).toEqual([
    [0, 900],
    [600_000, 0],
  ]);
});

const flat = (rate: number, count = 20) => Array.from({ length: count }, () => rate);

test.each([
  ['a steady rate', flat(120), []],
  ['a rate that ends', [...flat(120), ...flat(0)], [{ index: 20, before: 120, after: 0 }]],
  [
    'an outage',
    [...flat(120), ...flat(0, 10), ...flat(118)],
    [
      { index: 20, before: 120, after: 0 },
      { index: 30, before: 0, after: 118 },
    ],
  ],
  ['a rate that ends within a step', [...flat(120), 50, ...flat(0)], [{ index: 20, before: 120, after: 0 }]],
  ['unknown values in between', [...flat(50), null, null, ...flat(200)], [{ index: 22, before: 50, after: 200 }]],
  ['a small change', [...flat(100), ...flat(150)], []],
  ['one value alone', [...flat(100), 0, ...flat(100)], []],
  ['bursts', Array.from({ length: 100 }, (_, i) => (Math.floor(i / 7) % 2) * 100), []],
  ['too few values', [...flat(120, 4), ...flat(0, 4)], []],
  ['almost nothing', [...flat(0), ...flat(0.05)], []],
])('a broken pattern: %s', (_, rates, expected) => {
  expect(rateBreaks(rates)).toEqual(expected);
});

test('a noisy rate around one level has no broken pattern', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 80, max: 150 }), { maxLength: 200 }), (rates) => {
      expect(rateBreaks(rates)).toEqual([]);
    }),
    { seed: 7, numRuns: 100 },
  );
});
