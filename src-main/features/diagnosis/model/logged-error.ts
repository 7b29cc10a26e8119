import { z } from 'zod';
import { command } from './format.ts';
import type { Cause } from './rule.ts';

/** An error about a stream in the log of a server. */
export const LoggedError = z.object({ node: z.string(), at: z.number(), text: z.string() });
export type LoggedError = z.infer<typeof LoggedError>;

/** Reports an error that a server has logged since the stream stored its last message; `null` without one. */
export function describeLoggedError(error: LoggedError | undefined): Cause | null {
  if (error === undefined) return null;
  return {
    severity: 'warning',
    cause: `${error.node} has logged an error in writing the stream, which has stored no message since.`,
    since: error.at,
    evidence: [{ label: `log of ${error.node}`, value: error.text }],
    effect: 'If that lasts, publishes can fail, and the stream can count messages that it cannot read.',
    ways: [command('Read the log', 'logs', error.node, '--level', 'WRN')],
  };
}
