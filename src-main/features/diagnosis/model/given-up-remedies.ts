import type { Remedy } from './finding.ts';
import { action, advice, command } from './format.ts';

interface GivenUpCase {
  stream: string;
  consumer: string;
  retention: string | undefined;
  /** Whether the servers can reset this consumer. */
  canReset: boolean;
  /** Whether some stream stores the advisories about this consumer's messages that reached `max_deliver`. */
  hasDeadLetters?: boolean;
}

/**
 * Returns the remedies that get back the messages that a consumer gave up after `max_deliver`. A consumer reset is
 * offered only on a work-queue stream, which has deleted the acked messages. On any other stream, a reset would deliver
 * the acked messages again too.
 */
export function givenUpRemedies({ stream, consumer, retention, canReset, hasDeadLetters }: GivenUpCase): Remedy[] {
  const text = 'Correct the client, then deliver every message without an ack again. This deletes nothing';
  const reset = ['consumer', 'reset', stream, consumer, '--to', 'first', '--confirm', consumer];
  return [
    canReset && retention === 'workqueue'
      ? action('consumer.reset', { stream, consumer }, command(text, ...reset))
      : advice('Correct the client, then publish them again, unless a client has finished them late'),
    ...(hasDeadLetters
      ? [command('List those that were captured as dead letters', 'dead-letters', 'ls', stream, consumer)]
      : []),
  ];
}

/** Says what becomes of a message that a consumer has given up. */
export function describeAfterGivingUp(retention: string | undefined): string {
  return retention === 'interest'
    ? 'An interest stream can delete such a message once later ones are acked, so save it soon.'
    : 'Giving up deletes no message.';
}

/** Whether servers of this version can reset a consumer. */
export function hasReset(version = ''): boolean {
  const [major = 0, minor = 0] = version.replace(/^v/, '').split('.').map(Number);
  return major > 2 || minor >= 14;
}
