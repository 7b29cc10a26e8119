import { jsonpath } from 'json-p3';
import { payloadJson, valuesAt } from './json-path.ts';

/** Reads the values for the columns of a message list from a JSON payload, one for each column's JSONPath. */
export type ColumnReader = (data: Uint8Array) => (string | null)[];

/** Larger payloads have no column values, so that the list stays fast. */
const MAX_BYTES = 262_144;
const MAX_CHARS = 200;

/**
 * Returns a reader for the column paths. An invalid JSONPath finds nothing; the window shows the error at its input
 * field.
 */
export function columnReader(paths: readonly string[]): ColumnReader {
  if (paths.length === 0) return () => [];
  const queries = paths.map((path) => {
    try {
      return jsonpath.compile(path);
    } catch {
      return null;
    }
  });
  return (data) => {
    const payload = data.length > MAX_BYTES ? null : payloadJson(data);
    if (payload === null) return queries.map(() => null);
    return queries.map((query) => {
      try {
        const [first] = query === null ? [] : valuesAt(query, payload);
        return first === undefined ? null : shown(first);
      } catch {
        return null;
      }
    });
  };
}

function shown(value: unknown): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return text.length > MAX_CHARS ? `${text.slice(0, MAX_CHARS)}…` : text;
}
