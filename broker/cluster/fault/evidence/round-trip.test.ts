import { test } from 'vitest';
import { measureRoundTrip, proveRoundTrip } from './round-trip.ts';

/** Round trips of `ms` on a busy machine, on which only each fourth is not late. */
function busy(ms: number) {
  let count = 0;
  return { roundTrip: async () => ms + (++count % 4 === 0 ? 0 : 60) };
}

test.concurrent.for([
  { realMs: 101, jitterMs: 0, state: 'proved' },
  { realMs: 86, jitterMs: 10, state: 'proved' },
  { realMs: 115, jitterMs: 10, state: 'unproved' },
  { realMs: 70, jitterMs: 0, state: 'unproved' },
  { realMs: 130, jitterMs: 10, state: 'unproved' },
])(
  'trips of $realMs ms prove 100 ms ± $jitterMs on a busy machine: $state',
  async ({ realMs, jitterMs, state }, { expect }) => {
    const beforeMs = (await measureRoundTrip(busy(1), 1_000)) ?? 0;
    const { signal } = new AbortController();

    const proof = await proveRoundTrip({
      name: 'n1–n2',
      direction: busy(realMs),
      beforeMs,
      addedMs: 100,
      jitterMs,
      signal,
    });

    expect(proof).toEqual({
      state,
      evidence: `n1–n2 and back: ${realMs} ms measured, 101 ms expected (1.0 ms before).`,
    });
  },
);

test.concurrent.for([
  { realMs: 138, state: 'proved' },
  { realMs: 160, state: 'unproved' },
  { realMs: 60, state: 'unproved' },
])('trips of $realMs ms prove 100 ms ± 50 on a link with traffic: $state', async ({ realMs, state }, { expect }) => {
  const { signal } = new AbortController();
  const direction = { roundTrip: async () => realMs };

  const proof = await proveRoundTrip({ name: 'n1–n2', direction, beforeMs: 0, addedMs: 100, jitterMs: 50, signal });

  expect(proof.state).toBe(state);
});
