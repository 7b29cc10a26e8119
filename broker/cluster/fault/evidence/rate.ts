import { setTimeout as delay } from 'node:timers/promises';
import { formatBytesPerSecond } from '#basics/text/bytes.ts';
import type { Direction } from '../../link/index.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Proof } from '../fault.ts';
import { pollUntilProved, proved, unproved } from './poll-until.ts';
import { TOLERANCE } from './round-trip.ts';

/** The measured transfer is sized to take this long at the expected rate. */
const TRANSFER_MS = 1_000;
/** The size limit of the measured transfer. At very high rates the transfer therefore takes less than `TRANSFER_MS`. */
const LARGEST = 16 * 1024 * 1024;
const PIECES = 40;
const SAMPLES = 40;
const TIMEOUT_MS = 8_000;

/** Sends test messages through the link in the measured direction, and counts those that arrive. */
export interface Carrier {
  send(bytes: number): void;
  arrived(): number;
  hasArrived(messages: number, withinMs: number): Promise<boolean>;
}

/**
 * Proves that the link passes bytes at the wanted rate, within 20 %. The measurement ends when the last message of a
 * test transfer arrives, because the link limits the rate only while data is waiting.
 */
export function proveRate(options: {
  name: string;
  context: FaultContext;
  /** The links, each in one direction, that share the bandwidth limit. */
  hops: readonly { link: string; direction: Direction }[];
  carrier: Carrier;
  bytesPerSecond: number;
  signal: AbortSignal;
}): Promise<Proof> {
  return pollUntilProved({
    signal: options.signal,
    timeoutMs: TIMEOUT_MS,
    check: async () => {
      const measured = await measureRate(options);
      const asked = `${formatBytesPerSecond(options.bytesPerSecond)} expected`;
      if (measured === null) return unproved(`${options.name}: a transfer did not arrive; ${asked}.`);
      const reported = `${options.name}: ${formatBytesPerSecond(Math.round(measured))} measured while more data was waiting, ${asked}.`;
      return Math.abs(measured - options.bytesPerSecond) <= options.bytesPerSecond * TOLERANCE
        ? proved(reported)
        : unproved(reported);
    },
  });
}

/**
 * Measures the rate from the link's byte counters, until the last message arrives. The arrival times of single messages
 * would mislead: servers compress a slow leaf connection, and then many messages arrive at once.
 */
async function measureRate(options: Parameters<typeof proveRate>[0]): Promise<number | null> {
  const total = Math.min(LARGEST, Math.ceil((options.bytesPerSecond * TRANSFER_MS) / 1_000));
  // The protocol adds about 60 bytes to each message.
  const size = Math.max(8, Math.ceil(total / PIECES) - 60);
  const expectedMs = (total / options.bytesPerSecond) * 1_000;
  const start = await countBytes(options.context, options.hops);
  const before = options.carrier.arrived();
  for (let i = 0; i < PIECES; i += 1) options.carrier.send(size);
  const arrival = options.carrier.hasArrived(before + PIECES, expectedMs * 3 + 2_000);
  const state = { isOver: false };
  void arrival.then(() => (state.isOver = true));
  const samples: { bytes: number; at: number }[] = [];
  while (!state.isOver) {
    const askedAt = performance.now();
    const bytes = await countBytes(options.context, options.hops);
    // Ignores the first tenth of the transfer, because after a pause a link lets a burst of bytes pass at once.
    if (!state.isOver && bytes - start > total / 10) samples.push({ bytes, at: (askedAt + performance.now()) / 2 });
    await delay(expectedMs / SAMPLES);
  }
  const [from, to] = [samples[0], samples.at(-1)];
  if (!(await arrival) || from === undefined || to === undefined || from === to) return null;
  return ((to.bytes - from.bytes) / (to.at - from.at)) * 1_000;
}

/** The total bytes that have passed these hops since their links were opened. */
export async function countBytes(
  context: FaultContext,
  hops: readonly { link: string; direction: Direction }[],
): Promise<number> {
  const stats = await context.linkStats();
  const passed = hops.map(({ link, direction }) => {
    const linkStats = stats.find(({ id }) => id === link);
    return (direction === 'up' ? linkStats?.bytesUp : linkStats?.bytesDown) ?? 0;
  });
  return passed.reduce((sum, bytes) => sum + bytes, 0);
}
