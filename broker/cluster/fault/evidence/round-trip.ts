import type { Proof } from '../fault.ts';
import { pollUntilProved, proved, unproved } from './poll-until.ts';

/** How far a measured delay may differ from the wanted one: 20 %. */
export const TOLERANCE = 0.2;
const SAMPLES = 5;
/** Sampling stops after this time, even if slow round trips have given only a few samples. */
const SAMPLING_MS = 2_500;
const TIMEOUT_MS = 8_000;

interface Measurable {
  roundTrip(withinMs: number): Promise<number | null>;
}

/** The median of a few round trips in milliseconds. `null` if any of them timed out. */
export async function measureRoundTrip(probe: Measurable, withinMs: number, samples = SAMPLES): Promise<number | null> {
  const trips: number[] = [];
  const startedAt = performance.now();
  while (trips.length < samples && (trips.length === 0 || performance.now() - startedAt < SAMPLING_MS)) {
    const trip = await probe.roundTrip(withinMs);
    if (trip === null) return null;
    trips.push(trip);
  }
  return median(trips);
}

/**
 * Proves that a round trip takes `beforeMs` (its time before the fault) plus `addedMs` (the fault's delay), within 20
 * %. Measures again for a while before it gives up, because a busy machine is sometimes late.
 */
export function proveRoundTrip(options: {
  name: string;
  direction: Measurable;
  beforeMs: number;
  addedMs: number;
  jitterMs: number;
  signal: AbortSignal;
}): Promise<Proof> {
  const expectedMs = options.beforeMs + options.addedMs;
  // Jitter spreads the samples, so the median needs more of them.
  const samples = options.jitterMs > 0 ? SAMPLES * 3 : SAMPLES;
  return pollUntilProved({
    signal: options.signal,
    timeoutMs: TIMEOUT_MS,
    check: async () => {
      const measured = await measureRoundTrip(options.direction, expectedMs * 2 + 1_000, samples);
      if (measured === null)
        return unproved(`${options.name}: no answer within ${Math.round(expectedMs * 2 + 1_000)} ms.`);
      const reported = `${options.name} and back: ${words(measured)} measured, ${words(expectedMs)} expected (${words(options.beforeMs)} before).`;
      return Math.abs(measured - expectedMs) <= expectedMs * TOLERANCE ? proved(reported) : unproved(reported);
    },
  });
}

function median(numbers: readonly number[]): number {
  const sorted = numbers.toSorted((a, b) => a - b);
  const middle = Math.floor(sorted.length / 2);
  const [low, high] = [sorted[Math.ceil(sorted.length / 2) - 1] ?? 0, sorted[middle] ?? 0];
  return (low + high) / 2;
}

function words(ms: number): string {
  return ms < 10 ? `${ms.toFixed(1)} ms` : `${Math.round(ms)} ms`;
}
