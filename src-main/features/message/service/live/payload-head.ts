const HEAD_BYTES = 240;
const decoder = new TextDecoder('utf-8', { fatal: true });

/** The beginning of a payload as text, without an incomplete character at the end; `null` if it is not UTF-8 text. */
export function payloadHead(payload: Uint8Array): string | null {
  let head = payload.subarray(0, HEAD_BYTES);
  if (head.length < payload.length) head = head.subarray(0, lastCharacterEnd(head));
  try {
    return head.some(isControl) ? null : decoder.decode(head);
  } catch {
    return null;
  }
}

/** Position after the last complete UTF-8 character. */
function lastCharacterEnd(bytes: Uint8Array): number {
  for (let at = bytes.length - 1; at >= Math.max(0, bytes.length - 4); at--) {
    const byte = bytes[at] ?? 0;
    if ((byte & 0xc0) === 0x80) continue;
    const length = byte < 0x80 ? 1 : byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2;
    return at + length <= bytes.length ? at + length : at;
  }
  return bytes.length;
}

/** Whether the byte is a control character other than tab, LF and CR. A payload with one is not treated as text. */
function isControl(byte: number): boolean {
  return byte < 0x20 && byte !== 0x09 && byte !== 0x0a && byte !== 0x0d;
}
