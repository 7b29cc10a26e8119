import { z } from 'zod';
import { hasParts, jsonOr } from './json-value.ts';

const ApiAnswer = z.object({
  type: z.unknown().optional(),
  server: z.unknown().optional(),
  error: z.object({ code: z.number(), err_code: z.number().optional(), description: z.string().default('') }),
});

/** An error of nats-server's own APIs. */
export interface ApiError {
  /** The status, such as 404, and JetStream's error code, such as 10059. */
  codes: string[];
  description: string;
}

/**
 * Returns the error in an answer of `$JS.API` or `$SYS.REQ`; `null` for any other answer. Unlike a service, the server
 * puts its errors into the body, and not into headers.
 */
export function apiErrorIn(answer: string | null): ApiError | null {
  const { data } = ApiAnswer.safeParse(jsonOr(answer ?? ''));
  if (data === undefined) return null;
  const { type, server, error } = data;
  const isOfServer = error.err_code !== undefined || String(type).startsWith('io.nats.') || typeof server === 'object';
  return isOfServer
    ? { codes: [error.code, error.err_code ?? []].flat().map(String), description: error.description }
    : null;
}

/** Whether an answer is a JSON object whose field `error` has a value, as many services report a failure. */
export function hasErrorField(answer: string | null): boolean {
  const body = jsonOr(answer ?? '');
  return hasParts(body) && Object.entries(body).some(([name, value]) => name === 'error' && Boolean(value));
}
