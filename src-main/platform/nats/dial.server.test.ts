import { channel } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { ConfiguredServer } from '#broker/testing/configured-server.ts';
import { dial } from './dial.ts';

test('closes while the server ends the connection, without an error that nobody can catch', async () => {
  const server = await ConfiguredServer.start('');
  const opened: Socket[] = [];
  const remember = (event: unknown): void => void opened.push((event as { socket: Socket }).socket);
  channel('net.client.socket').subscribe(remember);
  const address = `127.0.0.1:${server.clientPort}`;
  const connection = await dial([{ node: 'n1', address }], NO_LOGIN, { reconnect: false });
  channel('net.client.socket').unsubscribe(remember);
  const socket = opened.find((socket) => socket.remotePort === server.clientPort);
  void (async () => {
    for await (const _ of connection.status());
  })();
  const subscription = connection.subscribe('orders');
  await connection.flush();

  // After the socket's `end` event, the client library writes once more and ends its side of the socket. The socket is
  // destroyed a moment later. Close the NATS connection between these two steps.
  const closed = new Promise<void>((resolve) => {
    const closeBetween = (): void => {
      expect(socket).toMatchObject({ writableEnded: true, destroyed: false });
      subscription.unsubscribe();
      resolve(connection.close());
    };
    socket?.once('end', () => socket.write('', () => process.nextTick(closeBetween)));
  });
  await server[Symbol.asyncDispose]();

  await closed;
  expect(connection.isClosed()).toBe(true);
});
