import type { jsonpath } from 'json-p3';
import { asBuffer } from '#basics/node/as-buffer.ts';
import { isExact, parseExactJson } from '#basics/text/exact-json.ts';

type JsonPath = ReturnType<typeof jsonpath.compile>;
type JsonValue = Parameters<JsonPath['query']>[0];

/** The payload as JSON, for JSONPath. */
export interface PayloadJson {
  text: string;
  value: JsonValue;
}

/** Parses a payload as JSON; `null` if it is not JSON. */
export function payloadJson(data: Uint8Array): PayloadJson | null {
  try {
    const text = asBuffer(data).toString('utf8');
    return { text, value: JSON.parse(text) as JsonValue };
  } catch {
    return null;
  }
}

/**
 * Returns the values that a JSONPath selects. Numbers keep their original digits, because a 64-bit id would lose
 * precision as a JavaScript number.
 */
export function valuesAt(path: JsonPath, { text, value: root }: PayloadJson): unknown[] {
  let exact: unknown;
  return path.query(root).nodes.map(({ value, location }) => {
    if (typeof value === 'number' ? isExact(value) : typeof value !== 'object' || value === null) return value;
    exact ??= parseExactJson(text, 'value');
    return location.reduce((inner, step) => (inner as Record<string | number, unknown>)[step], exact);
  });
}
