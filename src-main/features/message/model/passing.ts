/*
 * Helpers that distinguish published messages from the protocol traffic between servers and clients, which a
 * subscription to `>` also receives. `isAckSubject` recognises the deliveries to consumers.
 */

/** Whether a subject is protocol traffic: API requests and their responses, acks, and events. */
export function isProtocolTraffic(subject: string): boolean {
  return /^(\$(JS|JSC|SYS|NRG|GNR)|_INBOX|_R_|_GR_)\./.test(subject);
}

/** Whether the pattern begins with a wildcard, such as `>` or `*.created`, and so can also match protocol traffic. */
export function isForEverything(pattern: string): boolean {
  return /^[*>](\.|$)/.test(pattern);
}
