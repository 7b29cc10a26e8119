import { z } from 'zod';
import { advice, command } from './format.ts';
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

/** Whether a line says that a stream has dropped messages before it could store them. */
export const isDrop = ({ text }: LoggedError): boolean => text.includes('excessive stream ingest rate');

/** Reports a logged drop of messages; `null` without one. */
export function describeDrop(lines: readonly LoggedError[] = []): Cause | null {
  const drop = lines.find(isDrop);
  if (drop === undefined) return null;
  return {
    severity: 'warning',
    cause: `${drop.node} has dropped messages for the stream, because they came faster than it could store them.`,
    since: drop.at,
    evidence: [{ label: `log of ${drop.node}`, value: drop.text }],
    effect:
      'No counter of the stream has them. A publisher that waits for an ack gets the error 429, and any other gets none.',
    ways: [advice('Let publishers wait for their acks, with few messages in flight')],
  };
}
