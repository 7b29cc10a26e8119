import type { ErrorValue } from '#basics/errors/error-value.ts';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';

/**
 * Converts an error that arrived in a feed to `ErrorData`. This also works for a code that this version of Jetlab does
 * not know.
 */
export function errorOf(value: ErrorValue): ErrorData {
  return JetlabError.fromData(value as ErrorData).toData();
}
