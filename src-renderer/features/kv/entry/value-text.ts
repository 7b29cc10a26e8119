import { formatJson } from '#basics/text/json-text.ts';
import { bytesOf } from '#renderer/ui/base64.ts';
import { hexLines } from '#renderer/ui/hex.ts';

const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** A value as text for comparison: formatted if it is JSON, in hex if it is not text. */
export function comparableText(base64: string): string {
  const bytes = bytesOf(base64);
  const text = textOf(bytes);
  if (text === null) return hexLines(bytes.subarray(0, 64_000));
  const json = formatJson(text);
  return json.isJson && text.trim() !== '' ? json.text : text;
}

/** Decodes the bytes as UTF-8; `null` if they are not valid UTF-8. */
export function textOf(bytes: Uint8Array): string | null {
  try {
    return strict.decode(bytes);
  } catch {
    return null;
  }
}
