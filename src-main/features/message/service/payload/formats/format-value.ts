import { asBuffer } from '#basics/node/as-buffer.ts';

const MAX_BYTES_SHOWN = 256;

/** Text in double quotes as in JSON; `null` if the bytes are not UTF-8. */
export function quotedUtf8(bytes: Uint8Array): string | null {
  const text = utf8(bytes);
  return text === null ? null : JSON.stringify(text);
}

const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

export function utf8(bytes: Uint8Array): string | null {
  try {
    return strict.decode(bytes);
  } catch {
    return null;
  }
}

/**
 * Formats bytes in CBOR's diagnostic notation (RFC 8949 section 8): h'01ff'. A long byte string is shortened and
 * followed by its length.
 */
export function formatBytes(bytes: Uint8Array): string {
  const shown = bytes.subarray(0, MAX_BYTES_SHOWN);
  const hex = asBuffer(shown).toString('hex');
  return bytes.length > shown.length ? `h'${hex}…' (${bytes.length} bytes)` : `h'${hex}'`;
}

export function formatNumber(value: number): string {
  return Object.is(value, -0) ? '-0' : String(value);
}
