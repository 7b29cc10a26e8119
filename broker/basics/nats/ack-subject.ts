/*
 * The reply subject of a delivery has one of two forms (ADR-15). The feature flag `js_ack_fc_v2` selects the second,
 * which can have more tokens at its end.
 *
 *     $JS.ACK.                        <stream>.<consumer>.<attempt>.<stream seq>.<consumer seq>.<time>.<pending>
 *     $JS.ACK.<domain>.<account hash>.<stream>.<consumer>.<attempt>.<stream seq>.<consumer seq>.<time>.<pending>
 */

/** The start of every ack subject. */
export const ACK_PREFIX = '$JS.ACK.';

const V1_TOKENS = 9;

/** What the ack subject says about a delivery. */
export interface DeliveryInfo {
  stream: string;
  consumer: string;
  /** 1 for the first delivery of a message. */
  attempt: number;
  streamSeq: number;
  consumerSeq: number;
  /** When the stream stored the message, in milliseconds since the epoch, with a fraction. */
  storedAt: number;
  /** The same time in nanoseconds, which have more digits than a number holds. */
  storedNanos: string;
  /** How many messages the consumer has not delivered yet. */
  pending: number;
}

/**
 * Whether a subject is for acks. A delivery keeps the subject under which it was published, so only such a reply
 * subject tells it from a publish.
 */
export function isAckSubject(subject: string | undefined): boolean {
  return subject?.startsWith(ACK_PREFIX) === true;
}

/** Reads an ack subject of either form; `null` for any other subject. */
export function readAckSubject(subject: string | undefined): DeliveryInfo | null {
  if (!subject?.startsWith(ACK_PREFIX)) return null;
  // This runs for each message, so it indexes the tokens and makes no further arrays.
  const tokens = subject.split('.');
  const at = tokens.length === V1_TOKENS ? 2 : 4;
  const attempt = Number(tokens[at + 2]);
  const streamSeq = Number(tokens[at + 3]);
  const consumerSeq = Number(tokens[at + 4]);
  const storedNanos = tokens[at + 5] ?? 'none';
  const storedAt = Number(storedNanos) / 1e6;
  const pending = Number(tokens[at + 6]);
  // A token that is missing or no number makes the sum NaN.
  if (!Number.isFinite(attempt + streamSeq + consumerSeq + storedAt + pending)) return null;
  return {
    stream: tokens[at] ?? '',
    consumer: tokens[at + 1] ?? '',
    attempt,
    streamSeq,
    consumerSeq,
    storedAt,
    storedNanos,
    pending,
  };
}

/** The last second that `storedTimeOf` has formatted. Messages come in order, and `toISOString` is slow. */
let lastSecond = { digits: '', text: '' };

/** When the stream stored a message, as the JetStream API writes it: RFC 3339, with the nanoseconds that are not 0. */
export function storedTimeOf({ storedNanos }: DeliveryInfo): string {
  const digits = storedNanos.slice(0, -9);
  if (digits !== lastSecond.digits)
    lastSecond = { digits, text: new Date(Number(digits) * 1_000).toISOString().slice(0, -5) };
  const fraction = `.${storedNanos.slice(-9)}`;
  return `${lastSecond.text}${fraction.endsWith('0') ? fraction.replace(/\.?0+$/, '') : fraction}Z`;
}
