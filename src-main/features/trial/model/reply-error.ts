import { z } from 'zod';

const Described = z.union([z.string().min(1), z.record(z.string(), z.unknown()).refine(hasFields)]);

const Failure = z.union([
  z.object({ ok: z.literal(false) }),
  z.object({ success: z.literal(false) }),
  z.object({ error: Described }),
  z.object({ err: Described }),
  z.object({ errors: z.array(z.unknown()).min(1) }),
  z.object({ status: z.union([z.string().regex(/^(?:error|fail)/i), z.number().min(400).max(599)]) }),
]);

/** Whether the payload of a service's reply reports a failure, in one of the usual forms of JSON or as a text. */
export function reportsFailure(payload: string): boolean {
  try {
    return Failure.safeParse(JSON.parse(payload)).success;
  } catch {
    return /^\W*(?:err(?:or)?|fail(?:ed|ure)?)\b/i.test(payload);
  }
}

function hasFields(record: object): boolean {
  return Object.values(record).some(Boolean);
}
