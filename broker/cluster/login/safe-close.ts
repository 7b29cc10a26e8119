import { setImmediate as nextTurn } from 'node:timers/promises';
import type { NatsConnection } from '@nats-io/transport-node';

/**
 * Patches a connection so that `close` first waits for one turn of the event loop. If the server is closing the same
 * connection, the client library's last write fails a moment later. After an immediate `close`, nothing would listen
 * for that write error, and the unhandled error would crash the process.
 */
export function withSafeClose(connection: NatsConnection): NatsConnection {
  const { close } = connection;
  connection.close = async () => {
    await nextTurn();
    return close.call(connection);
  };
  return connection;
}
