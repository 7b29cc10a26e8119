import { formatBytes } from '#basics/text/bytes.ts';
import type { Style } from '#cli/format/style.ts';

const UTF8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

interface Content {
  headers: readonly (readonly [string, string])[];
  /** The payload in base64. */
  payload: string;
}

/** The payload as text; `null` if it is not UTF-8. */
export function textOf(payload: string): string | null {
  try {
    return UTF8.decode(Buffer.from(payload, 'base64'));
  } catch {
    return null;
  }
}

/**
 * Formats the headers and the payload of a message as indented lines. Control characters are made visible, so that the
 * terminal does not execute them.
 */
export function contentLines({ headers, payload }: Content, style: Style): string[] {
  const text = textOf(payload);
  const size = formatBytes(Buffer.byteLength(payload, 'base64'));
  return [
    ...headers.map(([name, value]) => style.faint(`${name}: ${value}`)),
    ...(text === null
      ? [style.faint(`${size} that are not text; --json has them`)]
      : text === ''
        ? []
        : text.replace(/\r?\n$/, '').split(/\r?\n/)),
  ].map((line) => `  ${line}`);
}
