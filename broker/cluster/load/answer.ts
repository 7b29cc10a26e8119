/**
 * The meaning of the answer to a publish.
 *
 * - `ack`: stored. `duplicate` when an earlier attempt had stored it.
 * - `not-stored`: the server refused this attempt. `retry` if another attempt may succeed. `code` is the server's error
 *   code, 503 if nobody subscribes to the subject, 0 if the client refused.
 * - `unknown`: the message may be stored. Try again with the same id. `code` is set if the server sent an error.
 */
export type Answer =
  | { kind: 'ack'; stream: string; sequence: number; duplicate: boolean }
  | { kind: 'not-stored'; retry: boolean; code: number; text: string }
  | { kind: 'unknown'; text: string; code?: number };

/** Refusals for which a retry never helps: limit reached, message or headers too large, stream sealed, no rollups. */
const FINAL = new Set([10077, 10054, 10097, 10109, 10111]);

/** Temporary refusals: JetStream is not available, no space, too many requests. The message was not stored. */
const TRANSIENT_CODES = new Set([10002, 10008, 10023, 10028, 10039, 10047, 10076, 10167]);

/**
 * Reads the reply to a publish. Status 503 without a body means no responders. 10158 ("duplicate message id is in
 * process") leaves the outcome open, so it is `unknown`, like every code that does not clearly mean "not stored".
 */
export function readAnswer(status: number, body: Uint8Array): Answer {
  if (status === 503) {
    return {
      kind: 'not-stored',
      retry: true,
      code: 503,
      text: 'No server answers on this subject, because the stream has no leader now (503)',
    };
  }
  const reply = parse(body);
  if (reply === null) return { kind: 'unknown', text: `The answer is not a publish ack (status ${status})` };
  if (reply.error) {
    const { err_code: code, description } = reply.error;
    const text = `${description ?? 'refused'} (${code ?? reply.error.code ?? 'no code'})`;
    if (code !== undefined && FINAL.has(code)) return { kind: 'not-stored', retry: false, code, text };
    if (code !== undefined && TRANSIENT_CODES.has(code)) return { kind: 'not-stored', retry: true, code, text };
    // Status 400 means that the message itself is invalid for this stream, such as a plain message for a counter
    // stream.
    if (code !== undefined && reply.error.code === 400) return { kind: 'not-stored', retry: false, code, text };
    return { kind: 'unknown', text, ...(code !== undefined && { code }) };
  }
  if (typeof reply.seq !== 'number') return { kind: 'unknown', text: 'The answer has no sequence' };
  return { kind: 'ack', stream: reply.stream ?? '', sequence: reply.seq, duplicate: reply.duplicate === true };
}

interface PublishReply {
  stream?: string;
  seq?: number;
  duplicate?: boolean;
  error?: { code?: number; err_code?: number; description?: string };
}

const text = new TextDecoder();

function parse(body: Uint8Array): PublishReply | null {
  try {
    const value: unknown = JSON.parse(text.decode(body));
    return typeof value === 'object' && value !== null ? value : null;
  } catch {
    return null;
  }
}
