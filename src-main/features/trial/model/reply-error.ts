import { z } from 'zod';

const Failure = z.union([
  z.object({ ok: z.literal(false) }),
  z.object({ success: z.literal(false) }),
  z.object({ error: z.union([z.string().min(1), z.record(z.string(), z.unknown()).refine(hasFields)]) }),
]);

/** Whether the payload of a service's reply reports a failure: JSON with an `error`, or with `ok` or `success` false. */
export function reportsFailure(payload: string): boolean {
  try {
    return Failure.safeParse(JSON.parse(payload)).success;
  } catch {
    return false;
  }
}

function hasFields(record: object): boolean {
  return Object.values(record).some(Boolean);
}
