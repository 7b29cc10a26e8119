import { formatJson } from '#domain/text/json-text.ts';
import { bytesOf } from '#renderer/ui/base64.ts';

const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** A value as text for comparison: formatted if it is JSON, in hex if it is not text. */
export function comparableText(base64: string): string {
  const bytes = bytesOf(base64);
  const text = textOf(bytes);
  if (text === null) return hexLines(bytes);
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

function hexLines(bytes: Uint8Array): string {
  const lines: string[] = [];
  for (let at = 0; at < Math.min(bytes.length, 64_000); at += 16) {
    lines.push([...bytes.subarray(at, at + 16)].map((byte) => byte.toString(16).padStart(2, '0')).join(' '));
  }
  return lines.join('\n');
}
