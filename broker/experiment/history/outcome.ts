/**
 * The outcome of a publish, as its client knows it. Each publish ends with exactly one of these.
 *
 * - `acked`: the stream answered with a sequence. `duplicate` is true if an earlier attempt, or an earlier message with
 *   the same id, was already stored. The sequence is then that of the earlier one.
 * - `refused`: the server refused every attempt, so the message is not stored.
 * - `indeterminate`: at least one attempt got no answer, so the message may or may not be stored. It never counts as
 *   lost.
 */
export type PublishResult =
  | { kind: 'acked'; stream: string; sequence: number; duplicate: boolean }
  /** `code` is the server's error code. 503 if there were no responders, 0 if the client refused the message. */
  | { kind: 'refused'; code: number; reason: string }
  | { kind: 'indeterminate'; reason: string };

/** The values of the column `outcome`. */
export const OPEN = 0;
export const ACKED = 1;
export const REFUSED = 2;
export const INDETERMINATE = 3;
