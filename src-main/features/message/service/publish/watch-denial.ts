import { setImmediate as nextTurn } from 'node:timers/promises';
import { PermissionViolationError, type NatsConnection, type Status } from '@nats-io/transport-node';

/**
 * Watches for the error with which a server denies a publish. A Core NATS publish has no reply, so the client reports
 * that error only as a status of the connection.
 */
export function watchDenial(connection: NatsConnection, subject: string) {
  // The client's type lacks `stop`, without which the iterator would stay until the connection closes.
  const statuses = connection.status() as AsyncIterable<Status> & { stop(): void };
  let denial: PermissionViolationError | null = null;
  void (async () => {
    for await (const status of statuses) {
      const error = status.type === 'error' ? status.error : null;
      if (error instanceof PermissionViolationError && error.operation === 'publish' && error.subject === subject)
        denial = error;
    }
  })();
  return {
    /** The denial, if there was one. Call it after a flush: the server sends the error before it confirms that. */
    seen: () => nextTurn().then(() => denial),
    [Symbol.dispose]: () => statuses.stop(),
  };
}
