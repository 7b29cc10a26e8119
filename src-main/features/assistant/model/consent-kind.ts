import { z } from 'zod';
import { commandError } from '#basics/errors/command-errors.ts';

/**
 * The kinds of action that an assistant may take only with the user's consent. `jetlab mcp --allow` gives that consent
 * in advance.
 */
export const ConsentKind = z.enum(['delete', 'flood', 'run']);
export type ConsentKind = z.infer<typeof ConsentKind>;

/** A call that publishes more messages or bytes than this needs the user's consent of the kind `flood`. */
export const FLOOD = { messages: 1_000, bytes: 10_000_000 };

/**
 * Refuses to publish to a subject that may be reserved for the servers: such a message could delete a stream or a key
 * without consent. A first token that is `>` or has a placeholder is refused too, because it can become anything.
 * `$SRV` is allowed, because its subjects only ask services for information.
 *
 * @throws JetlabError `not-allowed`
 */
export function refuseReserved(subject: string | null | undefined): void {
  const [first = ''] = (subject ?? '').trim().split('.');
  if (first === '$SRV' || !(first.startsWith('$') || first.includes('{{') || first === '>')) return;
  throw commandError('not-allowed', {
    reason: `${subject} can be a subject of the servers themselves, where a message changes or deletes things`,
    wayOut:
      'Begin the subject with a fixed word without $. For streams, consumers and keys use configure, put_key and delete.',
  });
}

/**
 * Returns a warning for each of these headers that can make the user lose data.
 *
 * @throws JetlabError `not-allowed` if a header makes the servers send to a reserved subject
 */
export function harmOfHeaders(headers: readonly (readonly [string, string])[]): string[] {
  return headers.flatMap(([given, value]) => {
    const name = given.trim().toLowerCase();
    if (name === 'nats-trace-dest' || name === 'nats-schedule-target') refuseReserved(value);
    if (name === 'nats-expected-last-msg-id')
      return 'If the expected id is wrong, nats-server can end the stream for good.';
    if (name === 'nats-schedule' || name === 'nats-schedule-next')
      return 'A schedule header makes the stream delete the earlier messages of a subject.';
    return /^nats-.*rollup/.test(name) ? 'A rollup header makes the stream delete earlier messages.' : [];
  });
}
