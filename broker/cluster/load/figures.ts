import { isNodeName } from '../lab/model/node-name.ts';
import type { LatencySummary } from './latency.ts';
import type { LoadFigures } from './model/load.ts';
import type { Counts } from './outbox.ts';
import type { LoadSample } from './protocol.ts';

/** The lowest rate, in messages per second, at which a quarter of a second has enough acks to compute the ack rate. */
const SLOT_RATE = 20;

/** The figures before the first message. */
export const NO_FIGURES: LoadFigures = {
  acked: 0,
  duplicates: 0,
  failed: 0,
  indeterminate: 0,
  inFlight: 0,
  retries: 0,
  ackedPerSecond: 0,
  p50Ms: null,
  p99Ms: null,
  node: null,
  lastError: null,
};

/**
 * Converts the load generator's counters to the `LoadFigures` that windows and commands get. `serverName` is the node
 * that the client is connected to, or `null`.
 */
export function figuresOf(
  counts: Counts,
  second: LatencySummary,
  serverName: string | null,
  lastError: string | null,
): LoadFigures {
  return {
    acked: counts.acked,
    duplicates: counts.duplicates,
    failed: counts.failed,
    indeterminate: counts.indeterminate,
    inFlight: counts.inFlight,
    retries: counts.retries,
    ackedPerSecond: round(second.ackedPerSecond, 1),
    p50Ms: second.p50Ms === null ? null : round(second.p50Ms, 2),
    p99Ms: second.p99Ms === null ? null : round(second.p99Ms, 2),
    node: serverName !== null && isNodeName(serverName) ? serverName : null,
    lastError,
  };
}

/**
 * Returns one point of the chart. A point covers the last quarter of a second. At low rates it covers the last second,
 * because one ack more or less would otherwise change the rate by 4 per second.
 */
export function sampleOf(at: number, rate: number, slot: LatencySummary, second: LatencySummary): LoadSample {
  const from = rate >= SLOT_RATE ? slot : second;
  return {
    at: Math.round(at),
    ackedPerSecond: round(from.ackedPerSecond, 1),
    p99Ms: from.p99Ms === null ? null : round(from.p99Ms, 2),
  };
}

/**
 * Returns the final figures of a load whose process has died. The messages that were in flight count as indeterminate.
 */
export function figuresAfterLoss(figures: LoadFigures): LoadFigures {
  return {
    ...figures,
    indeterminate: figures.indeterminate + figures.inFlight,
    inFlight: 0,
    ackedPerSecond: 0,
    p50Ms: null,
    p99Ms: null,
    node: null,
  };
}

function round(value: number, digits: number): number {
  const factor = 10 ** digits;
  return Math.round(value * factor) / factor;
}
