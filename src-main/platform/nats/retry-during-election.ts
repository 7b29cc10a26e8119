import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { retry } from '#basics/node/wait/index.ts';

/** How long a request is retried. It allows for several elections, which take 4 to 9 s each. */
export const TIMEOUT_MS = 40_000;
export const RETRY_MS = 250;

/** Repeats a request while it fails with a transient error, such as a missing leader, for up to `TIMEOUT_MS`. */
export async function retryDuringElection<T>(signal: AbortSignal | null, ask: () => Promise<T>): Promise<T> {
  const attempt = (): Promise<T> => {
    signal?.throwIfAborted();
    return ask();
  };
  const shouldRetry = (error: unknown): boolean => error instanceof JetlabError && isTransient(error);
  return retry(attempt, shouldRetry, { timeoutMs: TIMEOUT_MS, everyMs: RETRY_MS });
}

/**
 * Whether an error is transient: caused by an election, a lost connection or a dead node. Such errors stop when there
 * is a leader again.
 */
export function isTransient(error: JetlabError): boolean {
  return (['no-leader', 'server-timeout', 'server-disconnected', 'jetstream-unavailable', 'no-server'] as const).some(
    (code) => isJetlabError(error, code),
  );
}
