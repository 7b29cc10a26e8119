import { tailOf } from '../call/call-buffer.ts';
import { KEPT_BYTES } from '../call/model/call.ts';

const MESSAGE_ID = /\r\nNats-Msg-Id:[ \t]*([^\r\n]*)/;
/**
 * The most characters of a message id that are recorded, so that the recorded traffic stays small. A longer id is
 * truncated, and a hash of the whole id is appended.
 */
const LONGEST_ID = 200;

/** A 53-bit hash. It does not protect against forgery. */
export function hashOf(bytes: Uint8Array, seed = 0): number {
  let [low, high] = [0x811c9dc5 ^ seed, 0x9e3779b9 ^ bytes.length];
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at] ?? 0;
    low = Math.imul(low ^ byte, 0x01000193);
    high = Math.imul(high ^ byte, 0x85ebca6b);
    high ^= high >>> 15;
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

/**
 * Identifies a payload without storing it. It needs no more than the call log keeps of a long payload: its start, and
 * the checksum `tail` of the rest.
 */
export function printOf(payload: Uint8Array, tail = tailOf(payload)): number {
  return hashOf(payload.subarray(0, KEPT_BYTES), tail);
}

/** Returns the `Nats-Msg-Id` from a message's raw header text; `null` if there is none. */
export function idIn(headers: string): string | null {
  const id = MESSAGE_ID.exec(headers)?.[1]?.trim() || null;
  if (id === null) return null;
  // Copies the id, because a substring would keep all headers in memory.
  const bytes = Buffer.from(id);
  return id.length <= LONGEST_ID ? bytes.toString() : `${id.slice(0, LONGEST_ID)}…${hashOf(bytes).toString(36)}`;
}
