/**
 * The facts about a consumer that still had pending or unacked messages when a step began. "Old" messages were stored
 * before the step, and "new" ones since. The consumer's delivery counter does not distinguish them.
 */
export interface Evidence {
  /** The number of deliveries since the step began, of old and new messages, including redeliveries. */
  deliveries: number;
  /** The old messages that were waiting for their first delivery. */
  oldWaiting: number;
  /** The old messages that the stream has deleted since, on any subject. */
  oldDeleted: number;
  /** Whether the consumer's position has reached the new messages. */
  hasReachedNew: boolean;
  /** The stored new messages that match the consumer's filters and are not delivered yet. */
  waiting: number;
  /** The stored new messages that match the consumer's filters and are already delivered. */
  delivered: number;
  /** The deleted new messages that are known to match the consumer's filters. */
  deletedOwn: number;
  /** The deleted new messages whose subject is unknown. */
  deletedUnknown: number;
}

/** The lower and upper bound of a count. They are equal if the count is known exactly. */
export type Bounds = readonly [least: number, most: number];

/**
 * Returns the minimum and maximum number of new messages for the consumer, whether delivered or still waiting. A
 * redelivery of a new message counts again.
 */
export function countGets(evidence: Evidence): Bounds {
  const [least, most] = newDeliveries(evidence);
  return [least + evidence.waiting, most + evidence.waiting];
}

function newDeliveries(evidence: Evidence): Bounds {
  const { deliveries, oldWaiting, oldDeleted, hasReachedNew, delivered, deletedOwn, deletedUnknown } = evidence;
  const known = delivered + deletedOwn;
  if (deliveries === 0 || !hasReachedNew || known + deletedUnknown === 0) return [0, 0];
  // A consumer delivers in order, so each old message that the stream still has took one delivery.
  const most = Math.max(delivered, deliveries - Math.max(0, oldWaiting - oldDeleted));
  // The counter and the stream agree that each message was delivered once.
  if (known === deliveries - oldWaiting && (deletedUnknown === 0 || known === most)) return [known, known];
  return [delivered, most];
}
