import type { ErrorValue } from '#domain/error-value.ts';
import { JetlabError, type ErrorData } from '#domain/errors.ts';

/**
 * Converts an error that arrived in a feed to `ErrorData`. This also works for a code that this version of Jetlab does
 * not know.
 */
export function errorOf(value: ErrorValue): ErrorData {
  return JetlabError.fromData(value as ErrorData).toData();
}
