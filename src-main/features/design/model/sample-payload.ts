import { sampleOfSchema } from '#features/message/model/schema-sample.ts';
import type { Design, PlannedSubject } from './document.ts';

/** The payload size in bytes for a subject that has no `size` in the design. */
export const DEFAULT_SIZE = 128;
/** The maximum payload size in bytes. It leaves room for headers below the server's default `max_payload`. */
const MAX_SIZE = 1_000_000;
const ANY_PAYLOAD = '{"simulated":true}';

/** The text of a subject's payloads: its example, or a value that fits its schema. `null` if it has neither. */
export function payloadText(design: Pick<Design, 'schemas'>, { example, schema }: PlannedSubject): string | null {
  if (example !== undefined) return typeof example === 'string' ? example : JSON.stringify(example);
  const named = new Map(design.schemas.map((item) => [item.name, item.schema]));
  const given = typeof schema === 'string' ? named.get(schema) : schema;
  return typeof given === 'object' && given !== null ? JSON.stringify(sampleOfSchema(given, named)) : null;
}

/**
 * Pads the text to `size` bytes with spaces, which keeps JSON valid. A text that is longer than `size` is kept whole,
 * up to `MAX_SIZE` bytes.
 */
export function paddedPayload(text: string | null, size: number): Uint8Array {
  const bytes = new TextEncoder().encode(text ?? ANY_PAYLOAD);
  const length = Math.min(Math.max(Math.round(size), text === null ? 0 : bytes.length), MAX_SIZE);
  const payload = new Uint8Array(length).fill(32);
  payload.set(bytes.subarray(0, length));
  return payload;
}
