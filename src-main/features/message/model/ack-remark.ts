import type { StoredAck } from './publish.ts';
import { ttlText } from './ttl.ts';

/** Why an ack with `isUnconfirmed` does not prove that the message is stored. */
export const UNCONFIRMED_ACK =
  'Jetlab cannot confirm that the stream takes this subject, so a service may have sent the ack.';

/**
 * Returns a sentence to show after a publish ack if it is unconfirmed, or if the stream has already deleted the message
 * or has raised its TTL. Otherwise returns an empty string.
 */
export function ackRemark({ isGone, ttl, isUnconfirmed }: StoredAck): string {
  if (isUnconfirmed) return ` Not checked: ${UNCONFIRMED_ACK}`;
  if (isGone) return ' It is no longer in the stream: no consumer wants it, or one has already acked it.';
  return ttl === undefined ? '' : ` The stream keeps it for ${ttlText(ttl)}, as its delete markers need.`;
}

/** Explains to the user that the reply to their request is a stream's publish ack, not the answer of a service. */
export function describeAckAsReply(stream: string): string {
  return `This is the ack of the stream ${stream}, not the answer of a service. ${stream} captures this subject, so it answers each request on it.`;
}
