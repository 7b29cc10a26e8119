/**
 * What is known of a consumer that had old messages to deliver, or to get acks for, when a step began. Its counter of
 * deliveries does not tell old messages from new ones.
 */
export interface Evidence {
  /** The deliveries since the step began, of old and new messages, with redeliveries. */
  deliveries: number;
  /** The old messages that were waiting for their first delivery. */
  oldWaiting: number;
  /** The old messages that the stream has deleted since, on any subject. */
  oldDeleted: number;
  /** Whether the consumer has come as far as the new messages. */
  hasReachedNew: boolean;
  /** The stored new messages that fit its filters, and that it has not come to yet. */
  waiting: number;
  /** The stored new messages that fit its filters, and that it has passed. */
  delivered: number;
  /** The deleted new messages that are known to fit its filters. */
  deletedOwn: number;
  /** The deleted new messages whose subject nobody has seen. */
  deletedUnknown: number;
}

/** The least and the most that a count can be. They are equal if the count is known. */
export type Bounds = readonly [least: number, most: number];

/** How many new messages the consumer has got, delivered or waiting. A redelivery of a new message counts again. */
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
