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

/**
 * The fastest of a few round trips in milliseconds, because a busy machine only ever adds time. `null` if any of them
 * timed out.
 */
export async function measureRoundTrip(probe: Measurable, withinMs: number): Promise<number | null> {
  const trips = await sampleRoundTrips(probe, withinMs, SAMPLES);
  return trips && Math.min(...trips);
}

/**
 * Proves that a round trip takes `beforeMs` (its time before the fault) plus `addedMs` (the fault's delay), within 20
 * % or its jitter. Measures again for a while before it gives up, because a busy machine is sometimes late.
 */
export function proveRoundTrip(options: {
  name: string;
  direction: Measurable;
  beforeMs: number;
  addedMs: number;
  /** The jitter of all delayed hops together. */
  jitterMs: number;
  signal: AbortSignal;
}): Promise<Proof> {
  const expectedMs = options.beforeMs + options.addedMs;
  const lowMs = expectedMs * (1 - TOLERANCE);
  // Data keeps its order, so on a busy link most of it waits behind a piece with nearly the longest delay.
  const highMs = expectedMs + Math.max(expectedMs * TOLERANCE, options.jitterMs);
  // Jitter spreads the samples, so the median needs more of them.
  const samples = options.jitterMs > 0 ? SAMPLES * 3 : SAMPLES;
  return pollUntilProved({
    signal: options.signal,
    timeoutMs: TIMEOUT_MS,
    check: async () => {
      const trips = await sampleRoundTrips(options.direction, expectedMs * 2 + 1_000, samples);
      if (trips === null)
        return unproved(`${options.name}: no answer within ${Math.round(expectedMs * 2 + 1_000)} ms.`);
      // On a busy machine most trips are late. The fastest then counts, and jitter may have shortened it.
      const [measured, shortenedMs] =
        median(trips) > highMs ? [Math.min(...trips), options.jitterMs] : [median(trips), 0];
      const reported = `${options.name} and back: ${words(measured)} measured, ${words(expectedMs)} expected (${words(options.beforeMs)} before).`;
      return measured >= lowMs && measured + shortenedMs <= highMs ? proved(reported) : unproved(reported);
    },
  });
}

async function sampleRoundTrips(probe: Measurable, withinMs: number, samples: number): Promise<number[] | null> {
  const trips: number[] = [];
  const startedAt = performance.now();
  while (trips.length < samples && (trips.length === 0 || performance.now() - startedAt < SAMPLING_MS)) {
    const trip = await probe.roundTrip(withinMs);
    if (trip === null) return null;
    trips.push(trip);
  }
  return trips;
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
