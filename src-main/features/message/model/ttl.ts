import { isJetlabError } from '#basics/errors/errors.ts';
import { nanos, parseDuration, toMillis, writeDuration } from '#basics/text/duration.ts';
import { goDurationMs } from '#basics/text/go-duration.ts';

/**
 * Converts a TTL as the user typed it, such as `90 days`, to a form that the server accepts: whole seconds, `never` or
 * a Go duration. A text that is not a duration is passed on unchanged, and the server refuses it.
 */
export function ttlHeader(typed: string): string {
  const text = typed.trim();
  if (/^\d+$/.test(text) || goDurationMs(text) !== null) return text;
  try {
    return `${toMillis(parseDuration(text))}ms`;
  } catch (error) {
    if (isJetlabError(error, 'invalid-config')) return text;
    throw error;
  }
}

/** Formats a stored TTL for display: both `3600` and `1h0m0s` become `1h`. Empty if the value never expires. */
export function ttlText(stored: string | null): string {
  const millis = ttlMillis(stored ?? '');
  return millis === null ? '' : writeDuration(nanos({ millis }));
}

/** A stored TTL in milliseconds; `null` if the value never expires. */
export function ttlMillis(stored: string): number | null {
  const millis = /^\d+$/.test(stored) ? Number(stored) * 1_000 : goDurationMs(stored);
  return millis === 0 ? null : millis;
}
