/*
 * Helpers that distinguish published messages from the other traffic that a subscription to `>` receives: the protocol
 * traffic between servers and clients, and a copy of each message that a stream delivers to a consumer.
 */

/**
 * Whether a message is a delivery to a consumer. Only the reply subject shows that, because a delivery keeps the
 * subject under which the message was published.
 */
export function isDelivery(reply = ''): boolean {
  return reply.startsWith('$JS.ACK.');
}

/** Whether a subject is protocol traffic: API requests and their responses, acks, and events. */
export function isProtocolTraffic(subject: string): boolean {
  return /^(\$(JS|JSC|SYS|NRG|GNR)|_INBOX|_R_|_GR_)\./.test(subject);
}

/** Whether the pattern begins with a wildcard, such as `>` or `*.created`, and so can also match protocol traffic. */
export function isForEverything(pattern: string): boolean {
  return /^[*>](\.|$)/.test(pattern);
}
