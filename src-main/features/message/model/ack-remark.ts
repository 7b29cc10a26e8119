import { ttlText } from '#features/kv/model/kv-ttl.ts';
import type { StoredAck } from './publish.ts';

/** Returns a sentence to append to an ack if the message is already gone or got a longer TTL; otherwise empty. */
export function ackRemark({ isGone, ttl }: StoredAck): string {
  if (isGone) return ' It is no longer in the stream: no consumer wants it, or one has already acked it.';
  return ttl === undefined ? '' : ` The stream keeps it for ${ttlText(ttl)}, as its delete markers need.`;
}

/** Describes a reply to a request that is really the ack of a stream. */
export function describeAckAsReply(stream: string): string {
  return `This is the ack of the stream ${stream}, not the answer of a service. ${stream} captures this subject, so it answers each request on it.`;
}
