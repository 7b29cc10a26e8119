import { isJetlabError, type ErrorCode } from '#basics/errors/errors.ts';

/**
 * Resolves with `null` if the promise rejects with this error code, such as that of a missing stream. Other errors pass
 * through.
 */
export function unless<T>(code: ErrorCode, asked: Promise<T>): Promise<T | null> {
  return asked.catch((error: unknown) => (isJetlabError(error, code) ? null : Promise.reject(error)));
}
