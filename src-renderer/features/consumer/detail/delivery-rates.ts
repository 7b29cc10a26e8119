/** The counters of a consumer at one moment. */
export interface DeliverySample {
  at: number;
  consumerSeq: number;
  streamSeq: number;
  floor: number;
  /** The number of naks, counted from the server's advisories; `null` while nothing subscribes to them. */
  naks: number | null;
}

export interface DeliveryRates {
  /** How long the samples reach back. */
  seconds: number;
  deliveredPerSecond: number;
  ackedPerSecond: number;
  /**
   * A lower bound for redeliveries per minute: the growth of the consumer sequence minus the growth of the stream
   * sequence.
   */
  redeliveredPerMinute: number;
  /**
   * The redeliveries per minute, split by cause: a nak, or an expired ack_wait. `null` while the number of naks is
   * unknown.
   */
  causes: { nakedPerMinute: number; ackWaitPerMinute: number } | null;
}

const WINDOW_MS = 60_000;

/**
 * Adds a sample and keeps only the samples of the last minute. Starts over if the consumer or its count of naks was
 * reset.
 */
export function withSample(samples: readonly DeliverySample[], next: DeliverySample): DeliverySample[] {
  const last = samples.at(-1);
  if (last && (next.consumerSeq < last.consumerSeq || next.streamSeq < last.streamSeq)) return [next];
  if (last && ((next.naks === null) !== (last.naks === null) || (next.naks ?? 0) < (last.naks ?? 0))) return [next];
  return [...samples.filter((sample) => next.at - sample.at <= WINDOW_MS), next];
}

/**
 * Computes rates from samples of a consumer's counters. `consumerSeq` counts every delivery and `streamSeq` every
 * message, so the difference of their growth is the number of redeliveries. Filtered or deleted messages also increase
 * `streamSeq`, so that number is a minimum. The server reports each nak but not an expired ack_wait, so redeliveries
 * without a nak are attributed to ack_wait.
 */
export function ratesOf(samples: readonly DeliverySample[]): DeliveryRates | null {
  const [first] = samples;
  const last = samples.at(-1);
  if (!first || !last || last.at - first.at < 1_000) return null;
  const seconds = (last.at - first.at) / 1_000;
  const delivered = last.consumerSeq - first.consumerSeq;
  const again = Math.max(0, delivered - (last.streamSeq - first.streamSeq));
  const naks = first.naks === null || last.naks === null ? null : last.naks - first.naks;
  const perMinute = (count: number) => (count * 60) / seconds;
  return {
    seconds,
    deliveredPerSecond: delivered / seconds,
    ackedPerSecond: Math.max(0, last.floor - first.floor) / seconds,
    redeliveredPerMinute: perMinute(again),
    causes:
      naks === null
        ? null
        : { nakedPerMinute: perMinute(naks), ackWaitPerMinute: perMinute(Math.max(0, again - naks)) },
  };
}
