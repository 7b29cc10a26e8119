/** The fraction of one CPU core that Jetlab may spend on parsing the nodes' responses. */
const SHARE = 0.015;
const LONGEST_MS = 10_000;

/**
 * How long to wait before the next poll, in milliseconds. The wait grows with the time spent on parsing, so that an
 * idle lab needs little CPU. Parsing takes about 12 ms per node for 1,000 R3 streams.
 *
 * @param spentMs how long it took to parse the last answers, from `NodeMonitor.spentMs`
 */
export function pollAfterMs(spentMs: number, leastMs = 1_000): number {
  return Math.min(LONGEST_MS, Math.max(leastMs, Math.round(spentMs / SHARE)));
}
