import { formatCountOf } from '#basics/text/count.ts';

/**
 * The subjects of the advisories about messages that reached `max_deliver` or were terminated. The advisories are
 * stored only if a stream captures these subjects.
 */
export const GIVEN_UP = {
  maxDeliveries: '$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>',
  terminated: '$JS.EVENT.ADVISORY.CONSUMER.MSG_TERMINATED.>',
};

interface Position {
  consumer_seq: number;
}

/** The server's counters from which the number of given-up messages is estimated, by their wire names. */
export interface DeliveryFigures {
  num_ack_pending: number;
  /**
   * The number of messages that were redelivered and are not acked. It includes messages that have reached
   * `max_deliver`.
   */
  num_redelivered: number;
  delivered: Position | null;
  ack_floor: Position | null;
}

/** Bounds for the number of messages that reached `max_deliver`. No client of the consumer gets them again. */
export interface GivenUp {
  least: number;
  /** The upper bound; `null` if it is unknown. */
  most: number | null;
  /** Why the number is not exact, as a sentence; `null` if it is. */
  unknown: string | null;
}

const FLOOR_BEHIND =
  'Its ack floor is behind its deliveries although none is in flight, as after max_deliver, but the server counts no such message.';

/**
 * Estimates how many messages have reached a consumer's `max_deliver`. The stream sequences of its ack floor and of its
 * last delivery cannot show this, because they also advance over messages that do not match its filter.
 *
 * @param observed the number of advisories about the consumer since Jetlab subscribed
 */
export function givenUp(
  config: { max_deliver?: number | undefined; ack_policy?: string | undefined },
  { num_ack_pending: inFlight, num_redelivered: redelivered, delivered, ack_floor: floor }: DeliveryFigures,
  observed = 0,
): GivenUp {
  const none = { least: 0, most: 0, unknown: null };
  const deliveries = delivered?.consumer_seq ?? 0;
  if (config.ack_policy === 'none' || deliveries === 0) return none;
  const isGap = inFlight === 0 && deliveries > (floor?.consumer_seq ?? 0);
  if (config.max_deliver === 1) {
    // A reset sets the delivery count back to 0. If there are more advisories than finished deliveries, some are from
    // before a reset, so ignore them.
    const reported = observed > deliveries - inFlight ? 0 : observed;
    const unknown = 'With max_deliver 1, no server counts the messages that a consumer gave up.';
    return { least: Math.max(reported, isGap ? 1 : 0), most: null, unknown };
  }
  const { max_deliver: most = -1 } = config;
  // A restore loses `num_redelivered`, and keeps the ack floor.
  if (isGap && redelivered === 0 && most > 0 && deliveries - (floor?.consumer_seq ?? deliveries) >= most)
    return { least: 0, most: null, unknown: FLOOR_BEHIND };
  const min = Math.max(0, redelivered - inFlight);
  if (redelivered === 0 || inFlight === 0 || most <= 0) return { ...none, least: min, most: min };
  const unknown = `${formatCountOf(redelivered, 'message')} had several deliveries, and no server tells which of them are in flight.`;
  return { least: min, most: redelivered, unknown };
}

/**
 * Formats the count as a lower bound, because a server may stop counting a message that reached `max_deliver` once the
 * stream has removed it.
 */
export function describeGivenUp({ least }: GivenUp): string {
  return `at least ${formatCountOf(least, 'message')}`;
}
