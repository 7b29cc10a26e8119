import type { Msg } from '@nats-io/transport-node';

/** Whether a stream takes the subject of a message; `null` if Jetlab cannot tell. */
export type Captures = (stream: string) => Promise<boolean | null>;

/** Who has sent an answer. It is `unknown` if the answer has the form of an ack, and no stream is known to send it. */
export type Sender = { is: 'stream'; stream: string } | { is: 'service' } | { is: 'unknown' };

const ACK_FIELDS = new Set(['stream', 'seq', 'domain', 'duplicate', 'val', 'batch', 'count', 'error']);
const MAX_ACK_BYTES = 2_000;

/**
 * Tells the acks of streams from the answers of services. The form alone proves nothing, because a service can pass on
 * the ack of its own publish.
 *
 * @param hasEdges whether several streams can have the same name. Otherwise a stream acks only once
 */
export async function sendersOf(answers: readonly Msg[], captures: Captures, hasEdges = false): Promise<Sender[]> {
  const named = answers.map(streamNamedBy);
  const streams = [...new Set(named)].filter((stream) => stream !== null);
  const captured = new Map(await Promise.all(streams.map(async (stream) => [stream, await captures(stream)] as const)));
  return named.map((stream, at): Sender => {
    if (stream === null || captured.get(stream) === false) return { is: 'service' };
    const isRepeated = !hasEdges && named.indexOf(stream) < at;
    return captured.get(stream) === null || isRepeated ? { is: 'unknown' } : { is: 'stream', stream };
  });
}

/** The stream in an answer that has the fields of an ack, no other fields and no headers; otherwise `null`. */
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
