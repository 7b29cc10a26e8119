import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { applyDelta, deltaOf } from './delta.ts';

const overWire = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

describe('a change that was saved as JSON', () => {
  test('turns any old value into any new value', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), fc.jsonValue(), (a, b) => {
        const [before, after] = [overWire(a), overWire(b)];
        const delta = deltaOf(before, after);

        expect(delta === null ? before : applyDelta(before, overWire(delta))).toEqual(after);
      }),
      { numRuns: 500 },
    );
  });

  test('turns a list into a similar one and does not modify the old list', async () => {
    const item = fc.record({ name: fc.constantFrom('a', 'b', 'c', 'd'), figure: fc.nat(5) });
    await fc.assert(
      fc.property(fc.array(item), fc.array(item), fc.nat(8), (first, more, drop) => {
        const before = { list: first, same: 1 };
        const kept = overWire(before);
        const after = { list: [...first.slice(drop), ...more], same: 1 };
        const delta = deltaOf(before, after);

        expect(delta === null ? before : applyDelta(before, overWire(delta))).toEqual(after);
        expect(before).toEqual(kept);
      }),
      { numRuns: 500 },
    );
  });

  test('is small when samples are removed at the start and added at the end', () => {
    const samples = Array.from({ length: 240 }, (_, i) => ({ at: i * 250, rate: (i * 37) % 1_000 }));
    const next = [...samples.slice(2), { at: 60_000, rate: 1 }, { at: 60_250, rate: 2 }];

    expect(deltaOf(samples, next)).toEqual(['a', 2, 238, [], next.slice(-2)]);
  });
});

test.each([
  ['a number instead of a change', {}, 7],
  ['a change of an object for an array', [], ['o', {}, []]],
  ['a change that keeps more items than exist', [1], ['a', 0, 2, [], []]],
  ['a change of a missing item', [1], ['a', 0, 1, [[1, ['=', 2]]], []]],
  ['a negative count', [1], ['a', -1, 1, [], []]],
])('refuses %s', (_, before, delta) => {
  expect(() => applyDelta(before, delta)).toThrow(/change/);
});

test('a key named __proto__ becomes a plain field', () => {
  const delta: unknown = JSON.parse('["o", { "__proto__": ["=", { "polluted": true }] }, []]');
  const after = applyDelta({}, delta) as Record<string, unknown>;

  expect(Object.getPrototypeOf(after)).toBe(Object.prototype);
  expect(after['polluted']).toBeUndefined();
});

test('refuses very deep nesting before the stack overflows', () => {
  let delta: unknown = ['=', 1];
  for (let i = 0; i < 1_000; i += 1) delta = ['o', { a: delta }, []];
  let before: unknown = 0;
  for (let i = 0; i < 1_000; i += 1) before = { a: before };

  expect(() => applyDelta(before, delta)).toThrow('no such change');
});
