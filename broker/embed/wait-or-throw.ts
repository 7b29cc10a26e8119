import { pollUntil } from '#basics/node/wait/index.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';

const POLL_MS = 50;

/**
 * Polls until there is a result: anything but `undefined`, `null` and `false`. Errors count as "not yet".
 *
 * @param what subject of the error's sentence: "Waiting for ORDERS"
 * @throws JetlabError `not-ready-in-time` with the last state
 */
export async function waitOrThrow<T>(
  what: string,
  read: () => T | Promise<T>,
  options: { timeoutMs: number; lastSeen?: () => string },
): Promise<NonNullable<Exclude<T, false>>> {
  const attempt = async (): Promise<{ value?: T; failure?: unknown }> => {
    try {
      return { value: await read() };
    } catch (error) {
      return { failure: error instanceof Error ? error.message : error };
    }
  };
  const { timeoutMs } = options;
  const last = await pollUntil(attempt, ({ value }) => isResult(value), { timeoutMs, everyMs: POLL_MS });
  if (isResult(last.value)) return last.value;
  const lastSeen = options.lastSeen?.() ?? `the condition gave ${String(last.failure ?? last.value)}`;
  throw labError('not-ready-in-time', { what, seconds: timeoutMs / 1_000, lastSeen });
}

function isResult<T>(value: T | undefined): value is NonNullable<Exclude<T, false>> {
  return value !== undefined && value !== null && value !== false;
}
