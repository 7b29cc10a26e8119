import { Buffer, isUtf8 } from 'node:buffer';

/** Decodes a payload from Base64; `null` if it is not valid UTF-8. */
export function textIn(base64: string): string | null {
  const bytes = Buffer.from(base64, 'base64');
  return isUtf8(bytes) ? bytes.toString('utf8') : null;
}
