import type { Msg } from '@nats-io/transport-node';
import type { Outgoing } from './outgoing.ts';

/** Whether a stream takes the subject of a message; `null` if Jetlab cannot tell. */
export type Captures = (stream: string) => Promise<boolean | null>;

/** The sender of a reply. `unknown` if the reply looks like an ack, but Jetlab cannot confirm that a stream sent it. */
export type Sender = { is: 'stream'; stream: string } | { is: 'service' } | { is: 'unknown' };

const ACK_FIELDS = new Set(['stream', 'seq', 'domain', 'duplicate', 'val', 'batch', 'count', 'error']);
const MAX_ACK_BYTES = 2_000;

/**
 * Distinguishes the acks of streams from the replies of services. The format alone proves nothing, because a service
 * can forward the ack of its own publish as its reply.
 *
 * @param hasEdges whether the lab has edge sites, so that several streams can have the same name. Without edges, only
 *   one ack per stream name is genuine
 */
export async function sendersOf(
  message: Outgoing,
  answers: readonly Msg[],
  captures: Captures,
  hasEdges = false,
): Promise<Sender[]> {
  const named = answers.map(streamNamedBy);
  const streams = [...new Set(named)].filter((stream) => stream !== null);
  const captured = new Map(await Promise.all(streams.map(async (stream) => [stream, await captures(stream)] as const)));
  return answers.map((answer, at): Sender => {
    if (mayBeBatchAck(answer, message)) return { is: 'unknown' };
    const stream = named[at] ?? null;
    if (stream === null || captured.get(stream) === false) return { is: 'service' };
    const isRepeated = !hasEdges && named.indexOf(stream) < at;
    return captured.get(stream) === null || isRepeated ? { is: 'unknown' } : { is: 'stream', stream };
  });
}

/** A stream acks each message of an atomic batch before the commit with an empty reply. */
export function mayBeBatchAck(answer: Msg, { headers }: Outgoing): boolean {
  return headers?.has('Nats-Batch-Id') === true && answer.data.length === 0 && !hasHeaders(answer);
}

/** The subjects that Jetlab has found for the streams of a name. `isComplete` if no other message can reach them. */
export interface FoundSubjects {
  subjects: string[];
  isComplete: boolean;
}

/**
 * Returns a check of whether a stream takes a subject; `null` if Jetlab cannot tell. It reads the subjects once per
 * stream, because that costs a request and a run gets many acks. After a result of `false` it reads them again, because
 * the stream may get the subject later.
 */
export function capturesBy(
  read: (stream: string) => Promise<FoundSubjects>,
  takes: (patterns: readonly string[], subject: string) => boolean,
): (stream: string, subject: string) => Promise<boolean | null> {
  const cache = new Map<string, Promise<FoundSubjects>>();
  return async (stream, subject) => {
    const found = cache.get(stream) ?? read(stream);
    cache.set(stream, found);
    const { subjects, isComplete } = await found;
    if (takes(subjects, subject)) return true;
    if (!isComplete) return null;
    cache.delete(stream);
    return false;
  };
}

/**
 * Returns the stream name in a reply that looks like an ack: it has only an ack's fields, and no headers. Returns
 * `null` for any other reply.
 */
function streamNamedBy(answer: Msg): string | null {
  const sent = answer.data.length > MAX_ACK_BYTES || hasHeaders(answer) ? {} : objectOf(answer);
  const { stream, seq } = sent;
  const isAck = typeof seq === 'number' && Object.keys(sent).every((field) => ACK_FIELDS.has(field));
  return isAck && typeof stream === 'string' ? stream : null;
}

/** A stream sends its acks without headers. */
export function hasHeaders({ headers }: Msg): boolean {
  return (headers?.keys().length ?? 0) > 0;
}

/** The payload as a JSON object; an empty one if it is anything else. */
export function objectOf(answer: Msg): Record<string, unknown> {
  try {
    const sent: unknown = answer.json();
    return typeof sent === 'object' && sent !== null ? (sent as Record<string, unknown>) : {};
  } catch {
    return {};
  }
}
