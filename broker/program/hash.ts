const MESSAGE_ID = /\r\nNats-Msg-Id:[ \t]*([^\r\n]*)/;
/**
 * The most characters of a message id that are recorded, so that the recorded traffic stays small. A longer id is
 * truncated, and a hash of the whole id is appended.
 */
const LONGEST_ID = 200;

/** A 53-bit hash that identifies a payload without storing it. It does not protect against forgery. */
export function hashOf(bytes: Uint8Array, start = 0, end = bytes.length): number {
  let [low, high] = [0x811c9dc5, 0x9e3779b9 ^ (end - start)];
  for (let at = start; at < end; at++) {
    const byte = bytes[at] ?? 0;
    low = Math.imul(low ^ byte, 0x01000193);
    high = Math.imul(high ^ byte, 0x85ebca6b);
    high ^= high >>> 15;
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

/** Returns the `Nats-Msg-Id` from a message's raw header text; `null` if there is none. */
export function idIn(headers: string): string | null {
  const id = MESSAGE_ID.exec(headers)?.[1]?.trim() || null;
  if (id === null) return null;
  // Copies the id, because a substring would keep all headers in memory.
  const bytes = Buffer.from(id);
  return id.length <= LONGEST_ID ? bytes.toString() : `${id.slice(0, LONGEST_ID)}…${hashOf(bytes).toString(36)}`;
}
