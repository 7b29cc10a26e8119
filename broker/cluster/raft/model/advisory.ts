import type { NodeName } from '../../lab/model/node.ts';

export type AdvisoryKind =
  | 'meta-leader-elected'
  | 'stream-leader-elected'
  | 'consumer-leader-elected'
  | 'stream-quorum-lost'
  | 'consumer-quorum-lost'
  | 'stream-created'
  | 'stream-updated'
  | 'stream-deleted'
  | 'consumer-created'
  | 'consumer-deleted'
  | 'consumer-paused'
  | 'consumer-pinned'
  | 'consumer-unpinned'
  | 'max-deliveries'
  | 'message-terminated'
  | 'server-shutdown'
  | 'server-lame-duck'
  | 'server-out-of-storage'
  | 'server-removed'
  /** An advisory that Jetlab does not know; `facts.subject` has its subject. */
  | 'other';

export type FactValue = string | number | boolean | null;

/** One advisory or system event that a server published, converted to Jetlab's field names. */
export interface Advisory {
  /** The server's id of the event. It is the same on every connection that receives the event. */
  id: string;
  /** Time of the event, in milliseconds since the epoch. If the server does not send it, the time of receipt. */
  at: number;
  kind: AdvisoryKind;
  /** The Raft group: `meta`, `stream/ORDERS`, `consumer/ORDERS/billing`. */
  group: string | null;
  stream: string | null;
  consumer: string | null;
  /** The elected leader, as the name of its node. */
  leader: NodeName | null;
  /** The server that shuts down or enters lame duck mode. */
  node: NodeName | null;
  /** All other fields of the event, as a flat map. */
  facts: Record<string, FactValue>;
}

/**
 * The values of `reason` in a `message-terminated` advisory which mean that the server ended the delivery itself,
 * because the message is no longer in the stream.
 */
const DELETED = new Set<FactValue | undefined>([
  'Unacknowledged message was deleted',
  'Message deleted by stream limits',
]);

/** Whether a `message-terminated` advisory was caused by the deletion of the message, and not by a client's `+TERM`. */
export function isTerminatedByDeletion(facts: Readonly<Record<string, FactValue>>): boolean {
  return DELETED.has(facts['reason']);
}
