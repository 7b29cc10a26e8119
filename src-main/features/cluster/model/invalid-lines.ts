import { natsError } from '#basics/errors/nats-errors.ts';

/** The error for a mistake in the lines that the user adds to the configuration of the servers. */
export function invalidLines({ line, reason }: { line: number | null; reason: string }) {
  return natsError('invalid-config', {
    field: line === null ? null : `Line ${line}`,
    reason,
    advice: 'Correct the line and try again. The servers have not changed.',
  });
}
