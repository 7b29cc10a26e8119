import type { Socket } from 'node:net';
import type { NatsConnection } from '@nats-io/transport-node';
import { Turns } from '#basics/node/wait/turns.ts';

/**
 * Keeps the host responsive while a TCP or TLS connection receives a burst, by spreading the reading over several turns
 * of the event loop. Otherwise Node reads up to 2 MB from a socket in one turn, and the client library parses and
 * delivers all of it at once, which can be 50,000 messages.
 */
export function readInTurns(connection: NatsConnection): void {
  pauseWhenDue(socketOf(connection));
  void (async () => {
    for await (const { type } of connection.status()) if (type === 'reconnect') pauseWhenDue(socketOf(connection));
  })();
}

/** Pauses the socket until the next turn of the event loop, once reading has used up its time in the current turn. */
function pauseWhenDue(socket: Socket | undefined): void {
  if (socket === undefined) return;
  let turn: Turns | null = null;
  socket.on('data', () => {
    if (turn === null) {
      turn = new Turns();
      setImmediate(() => {
        turn = null;
        socket.resume();
      });
    } else if (turn.isDue) socket.pause();
  });
}

/**
 * Returns the connection's private socket, because the client library has no public way to pause a connection.
 * `undefined` if the socket has closed.
 */
function socketOf(connection: NatsConnection): Socket | undefined {
  return (connection as unknown as { protocol: { transport: { socket?: Socket } } }).protocol.transport.socket;
}
