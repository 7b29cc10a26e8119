/** How far back rates and the growth of a backlog are measured. */
export const TREND_MS = 5_000;

/** The messages in transit vary, so a backlog must change by this many, and by this share of the traffic. */
const [MIN_CHANGE, MIN_SHARE] = [3, 0.03];

/** The counts of a consumer or subscription at one moment. */
export interface BacklogSample {
  at: number;
  /** The messages that wait for the reader. */
  backlog: number;
  /** All that have arrived so far. */
  arrived: number;
}

/** Keeps the samples of the last seconds. */
export class Recent<Sample extends { at: number }> {
  readonly #samples: Sample[] = [];

  /** Adds a sample, and returns the one from about `TREND_MS` before, or else the first. */
  add(sample: Sample): Sample {
    const samples = this.#samples;
    samples.push(sample);
    while ((samples[1]?.at ?? Infinity) <= sample.at - TREND_MS) samples.shift();
    return samples[0] ?? sample;
  }
}

/** By how many messages a second a backlog has grown between two samples; 0 if the change may be chance. */
export function growthOf(before: BacklogSample, now: BacklogSample): number {
  const change = now.backlog - before.backlog;
  const isChance = Math.abs(change) < Math.max(MIN_CHANGE, (now.arrived - before.arrived) * MIN_SHARE);
  return isChance || now.backlog < MIN_CHANGE || now.at === before.at ? 0 : (change * 1_000) / (now.at - before.at);
}
