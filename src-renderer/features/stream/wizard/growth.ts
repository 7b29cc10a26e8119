import {
  estimateStream,
  withStreamDefaults,
  type StreamConfig,
  type StreamEstimate,
  type Traffic,
} from '#features/config/model/stream/index.ts';
import { timeStep } from '#renderer/ui/times.ts';

/** How one replica of a stream fills up over time. Durations are in seconds, and sizes in bytes. */
export interface Growth {
  bytesPerSecond: number;
  replicas: number;
  /** Maximum size of one replica; `null` if there is no limit. */
  ceiling: number | null;
  /** The seconds until a replica reaches `ceiling`; `null` if it never does. */
  fullAfter: number | null;
  /** The limit that the stream reaches first. */
  by: StreamEstimate['limit'];
  maxAge: number | null;
  refuses: boolean;
}

/** Estimates how a stream fills with the expected traffic, assuming that acks remove no messages. */
export function growthOf(config: StreamConfig, traffic: Traffic): Growth {
  const { max_age, num_replicas } = withStreamDefaults(config);
  const estimate = estimateStream(config, traffic);
  return {
    bytesPerSecond: estimate.bytesPerDay / 86_400,
    replicas: num_replicas,
    ceiling: estimate.bytes,
    fullAfter: estimate.fullAfter,
    by: estimate.limit,
    maxAge: max_age > 0 ? max_age / 1e9 : null,
    refuses: estimate.whenFull === 'new-refused',
  };
}

/**
 * Returns the time span of the growth chart in seconds. It extends past the time when the stream is full. It also
 * includes the stream's `max_age`, unless that is much longer.
 */
export function shownSeconds({ fullAfter, maxAge }: Growth): number {
  const day = 86_400;
  if (fullAfter === null) return 30 * day;
  const wanted = Math.max(fullAfter * 1.6, maxAge !== null && maxAge < fullAfter * 6 ? maxAge * 1.05 : 0);
  return Math.max(60, wanted);
}

/** Returns at most four round tick positions for a time axis of this length, in seconds. */
export function timeTicks(seconds: number): number[] {
  const step = timeStep(seconds * 1_000, 4.5) / 1_000;
  return Array.from({ length: Math.floor(seconds / step) }, (_, index) => (index + 1) * step);
}
