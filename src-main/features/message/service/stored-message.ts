import type { Frame } from '#broker/cluster/link/frame.ts';
import type { NodeConnections } from '#platform/nats/node-connections.ts';
import type { MessageHeaders } from './message-headers.ts';

/** A message in a stream. */
export interface StoredMessage {
  seq: number;
  subject: string;
  /** RFC 3339 with nanoseconds, as in the server's answer. */
  time: string;
  /** Those of the message itself, without the ones that the server adds to its answer. */
  headers: MessageHeaders;
  /** The size of the headers on the wire, in bytes. */
  headerBytes: number;
  data: Uint8Array;
}

/** A message of which only the sequence is decoded, because decoding is most of the work in a bulk read. */
export interface RawMessage {
  readonly seq: number;
  /** The bytes that hold its subject, its headers and its payload; `null` if it came in another form. */
  readonly frame: Frame | null;
  decode(): StoredMessage;
}

/** The most that one request for several messages may bring. */
export type BatchLimits = { count: number; maxBytes: number };

/** Selects the messages of a direct read: the newest one on a subject, or those starting at a sequence or at a time. */
export type DirectQuery = ({ last_by_subj: string } | { seq: number } | { start_time: string }) & {
  /** The subject filter, with wildcards allowed. Without one, all subjects match. */
  next_by_subj?: string;
};

/** The connections to the servers, and the JetStream API for requests to a leader. */
export type Servers = Pick<NodeConnections, 'all' | 'pick' | 'isLive' | 'api'>;
