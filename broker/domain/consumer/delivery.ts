/** One delivery of a stored message to a client. */
export interface Delivery {
  /** The sequence number in the stream. */
  sequence: number;
  /** 1 for the first delivery. */
  delivery: number;
}

/**
 * Parses the stream sequence and the delivery count from an ack subject:
 * `$JS.ACK.<stream>.<consumer>.<deliveries>.<stream seq>.…`. Also accepts the longer form of the subject, which has a
 * domain and an account hash before the stream (server/consumer.go, ackReplyTokens).
 */
export function readDelivery(ackSubject: string): Delivery | null {
  if (!ackSubject.startsWith('$JS.ACK.')) return null;
  const tokens = ackSubject.split('.');
  const from = tokens.length >= 11 ? 6 : 4;
  const [delivery, sequence] = [Number(tokens[from]), Number(tokens[from + 1])];
  return delivery > 0 && sequence > 0 ? { delivery, sequence } : null;
}
