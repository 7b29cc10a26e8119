import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';

/**
 * Tracks an asynchronous operation that the user waits for: whether it is running, and why it failed. `run` resolves
 * with `undefined` after a failure.
 *
 * @param name the name of the command, used to describe errors that have no code
 */
export function useWork(name: string) {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState<ErrorData | null>(null);
  const run = async <T>(work: () => Promise<T>): Promise<T | undefined> => {
    setBusy(true);
    setError(null);
    try {
      return await work();
    } catch (thrown) {
      setError(toErrorData(thrown, name));
      return undefined;
    } finally {
      setBusy(false);
    }
  };
  return { isBusy, error, setError, run };
}
