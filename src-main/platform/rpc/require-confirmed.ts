import { commandError } from '#basics/errors/command-errors.ts';

/**
 * Throws unless the user has typed the expected name, as actions that lose data require.
 *
 * @throws JetlabError `confirmation-mismatch`
 */
export function requireConfirmed(typed: string | undefined, expected: string): void {
  if (typed !== expected) throw commandError('confirmation-mismatch', { expected });
}
