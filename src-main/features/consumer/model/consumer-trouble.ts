import type { ConsumerFigures } from '#features/stream/model/consumer.ts';
import type { GivenUp } from './given-up.ts';
import type { NextDelivery } from './next-delivery.ts';

/** The facts from which `consumerTrouble` determines the state of a consumer. */
export interface ConsumerState {
  /** Milliseconds since the epoch. */
  now: number;
  /** Whether the consumer has a leader. */
  led: boolean;
  isPush: boolean;
  figures: ConsumerFigures;
  next: NextDelivery;
  /** The consumer's `max_ack_pending`; -1 or 0 means no limit. */
  maxInFlight: number;
  givenUp: GivenUp;
  /** Whether the consumer has a filter, starts at the first stored message, and has delivered no message. */
  isUnused: boolean;
}

/**
 * A pull consumer counts as having no client only after this long without a delivery. The delay is needed because a
 * client that pulls in batches has no pull request waiting between two batches.
 */
const BETWEEN_PULLS_MS = 60_000;

/** Ranks the state of a consumer, so that lists can show the worst first, and gives a short reason. */
export function consumerTrouble(consumerState: ConsumerState): { rank: number; text: string | null } {
  const { next, isPush, maxInFlight, figures } = consumerState;
  const { num_pending: pending, num_ack_pending: inFlight } = figures;
  if (!consumerState.led) return { rank: 0, text: 'No leader' };
  if (figures.paused) return { rank: 4, text: 'Paused' };
  if (next.gets === 'nothing' && next.because === 'window') return { rank: 1, text: 'Full: waits for acks' };
  // It is unknown whether the next pull gets a message, because an unacked message may be due for redelivery. So show
  // the number of unacked messages and the limit, and not "Full".
  if (next.gets === 'unknown' && pending > 0) return { rank: 1, text: `${inFlight} of ${maxInFlight} without an ack` };
  const isAlone = isPush ? figures.push_bound === false : figures.num_waiting === 0 && inFlight === 0;
  if (next.gets === 'messages' && isAlone) {
    const sinceMs = consumerState.now - Date.parse(figures.delivered.last_active ?? '');
    if (isPush || Number.isNaN(sinceMs)) return { rank: 2, text: isPush ? 'Nobody listens' : 'No pull request waits' };
    if (sinceMs > BETWEEN_PULLS_MS) return { rank: 2, text: 'No delivery for over a minute' };
  }
  // Show the count as a lower bound, because a server may stop counting a message that reached `max_deliver` once the
  // stream has removed it.
  const { least } = consumerState.givenUp;
  if (least > 0) return { rank: 3, text: `Gave up ${least} or more` };
  if (figures.num_redelivered > 0) return { rank: 3, text: 'Redelivers' };
  if (consumerState.isUnused && next.gets === 'nothing' && next.because === 'nothing-left')
    return { rank: 3, text: 'No stored message is for it' };
  if (pending > 0) return { rank: 5, text: 'Behind' };
  return { rank: 6, text: null };
}
