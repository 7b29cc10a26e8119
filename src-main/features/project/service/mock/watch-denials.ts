import { setImmediate as nextTurn } from 'node:timers/promises';
import { PermissionViolationError, type NatsConnection } from '@nats-io/transport-node';
import { commandError } from '#domain/command-errors.ts';

/**
 * Watches what the server denies a mock, until the mock's connection closes. The server confirms neither a subscription
 * nor a reply, but it sends a denial before it confirms the next flush.
 */
export function watchDenials(connection: NatsConnection, subject: string) {
  let subscription: string | null = null;
  /** How many denied replies are not reported yet, by their subject. */
  const replies = new Map<string, number>();
  void (async () => {
    for await (const status of connection.status()) {
      const error = status.type === 'error' ? status.error : null;
      if (!(error instanceof PermissionViolationError)) continue;
      if (error.operation === 'publish') replies.set(error.subject, (replies.get(error.subject) ?? 0) + 1);
      // The NATS services library stops the whole service if one of its own subscriptions is denied.
      else if (error.subject === subject || error.subject.startsWith('$SRV.')) subscription ??= error.subject;
    }
  })();
  const flush = () => connection.flush().then(() => nextTurn());
  return {
    /** Waits until the server has the mock's subscriptions. @throws JetlabError `not-allowed` if it denies one */
    async requireSubscribed(): Promise<void> {
      await flush();
      if (subscription === null) return;
      throw commandError('not-allowed', {
        reason: `The mock cannot answer on ${subject}, because its login may not subscribe to ${subscription}`,
        wayOut: 'Allow that in the permissions of the user, or use another login.',
      });
    },
    /** Returns `did` if the server has not denied the reply, and otherwise what happened instead. */
    async outcomeOf(did: string, reply = ''): Promise<string> {
      try {
        await flush();
      } catch {
        return `${did} (unconfirmed: the connection was lost)`;
      }
      const count = replies.get(reply);
      if (count === undefined) return did;
      if (count > 1) replies.set(reply, count - 1);
      else replies.delete(reply);
      return `could not answer: its login may not publish to ${reply}`;
    },
  };
}
