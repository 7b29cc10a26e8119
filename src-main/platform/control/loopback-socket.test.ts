import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { WebSocketServer, type WebSocket } from 'ws';
import { LoopbackSocket } from './loopback-socket.ts';
import { soon } from './testing/test-control.ts';

let server: WebSocketServer;

beforeEach(async () => {
  server = new WebSocketServer({ host: '127.0.0.1', port: 0, path: '/control' });
  await once(server, 'listening');
});

afterEach(() => {
  for (const client of server.clients) client.terminate();
  server.close();
});

function dial(path = '/control') {
  const got: string[] = [];
  const closed = Promise.withResolvers<void>();
  const accepted = once(server, 'connection') as Promise<[WebSocket]>;
  const socket = new LoopbackSocket((server.address() as AddressInfo).port, path, 'hello');
  socket.onText = (text) => got.push(text);
  socket.onClose = () => closed.resolve();
  return { socket, got, accepted, closed: closed.promise };
}

/** Texts with the lengths at which a WebSocket frame header changes its size, and one that is not ASCII. */
const texts = ['ü €', ...[0, 125, 126, 65_535, 65_536, 3_000_000].map((length) => 'x'.repeat(length))];

test('sends and receives texts of every size, complete and in order', async () => {
  const observed: string[] = [];
  server.on('connection', (peer) =>
    peer.on('message', (data) => {
      observed.push(String(data));
      peer.send(data, { binary: false });
    }),
  );
  const { socket, got } = dial();

  await soon(() => expect(socket.isOpen).toBe(true));
  for (const text of texts) socket.send(text);

  await soon(() => expect(got).toHaveLength(texts.length + 1));
  expect(observed).toEqual(['hello', ...texts]);
  expect(got).toEqual(observed);
  socket.close();
});

test('joins a message in several frames, and answers a ping between them', async () => {
  const { socket, got, accepted } = dial();
  const [peer] = await accepted;
  const pong = once(peer, 'pong');

  peer.send('one ', { fin: false });
  peer.ping('still there?');
  peer.send('text', { fin: true });

  expect(String((await pong)[0])).toBe('still there?');
  await soon(() => expect(got).toEqual(['one text']));
  socket.close();
});

test('tells when the other side closes, or never agrees to talk', async () => {
  const { socket, accepted, closed } = dial();
  const [peer] = await accepted;
  const refused = dial('/elsewhere');

  peer.close();

  await Promise.all([closed, refused.closed]);
  expect([socket.isOpen, refused.socket.isOpen]).toEqual([false, false]);
});
