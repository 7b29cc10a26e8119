import { setImmediate as nextTurn } from 'node:timers/promises';
import { PermissionViolationError, type NatsConnection, type Status } from '@nats-io/transport-node';

export type Denials = ReturnType<typeof watchDenials>;

/**
 * Collects the server's permission violations for publishes and subscriptions, until the watcher is disposed or the
 * connection closes. Core NATS acks neither operation, so the client reports such an error only as a connection status.
 * Flush before reading the results: the server sends the error before it confirms the flush.
 */
export function watchDenials(connection: NatsConnection) {
  // Cast to reach `stop`, which the client's type omits. Without calling it, the iterator would run until the
  // connection closes.
  const statuses = connection.status() as AsyncIterable<Status> & { stop(): void };
  const publishes = new Map<string, PermissionViolationError[]>();
  const subscriptions = new Set<string>();
  void (async () => {
    for await (const status of statuses) {
      const error = status.type === 'error' ? status.error : null;
      if (!(error instanceof PermissionViolationError)) continue;
      if (error.operation !== 'publish') subscriptions.add(error.subject);
      else if (publishes.has(error.subject)) publishes.get(error.subject)?.push(error);
      else publishes.set(error.subject, [error]);
    }
  })();
  const take = (subject: string): PermissionViolationError | null => {
    const errors = publishes.get(subject);
    if (errors?.length === 1) publishes.delete(subject);
    return errors?.pop() ?? null;
  };
  return {
    /** Returns the denial of a publish to this subject, if there was one. Each is returned once. */
    takePublish: (subject: string) => nextTurn().then(() => take(subject)),
    /** Like `takePublish`, for several messages. */
    takePublishes: (subjects: readonly string[]) => nextTurn().then(() => subjects.map(take)),
    /** The subjects of the denied subscriptions. */
    subscriptions: (): Promise<string[]> => nextTurn().then(() => [...subscriptions]),
    [Symbol.dispose]: () => statuses.stop(),
  };
}
