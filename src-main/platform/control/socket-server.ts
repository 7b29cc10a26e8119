import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import type { ConnectionId } from '#basics/nats/connection.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { contract, type Host } from '#features/contracts.ts';
import { PieceReader } from '../protocol/long-frame.ts';
import { ClientFrame, type HostFrame } from '../protocol/wire.ts';
import { SOCKET_PATH } from '../workspace/run-file.ts';
import { limits } from './limits.ts';
import { Passes } from './pass.ts';
import { isOfOtherUser } from './peer-user.ts';
import { checkSource } from './same-origin.ts';
import { serveConnection, type Connection } from './serve-connection.ts';
import { isSameToken, proofOf } from './token.ts';

export interface SocketServerOptions {
  hostFor(actor: Actor, target?: ConnectionId): Host;
  token: string;
  /**
   * Whether a token is that of the host's previous run. A browser tab that stayed open across a restart sends that
   * token.
   */
  knowsTab(token: string): boolean;
  version: string;
  timeouts: Required<SocketTimeouts>;
}

export interface SocketTimeouts {
  helloMs?: number;
  heartbeatMs?: number;
}

/**
 * The WebSocket close codes (RFC 6455). After 1008, a policy violation, a window does not reconnect. 1001 means that
 * the host is stopping. A page that was too busy to send its hello in time gets an application code (4000 and up), so
 * that it may try again.
 */
const CLOSE = { badHello: 1008, noHello: 4408, badFrame: 4400, shutdown: 1001 } as const;

/** Serves the host's API over the WebSockets of `server`. The returned `close` closes them all. */
export function serveSockets(server: Server, options: SocketServerOptions): { close(): void } {
  const sockets = new WebSocketServer({
    noServer: true,
    maxPayload: limits.maxFrameBytes,
    perMessageDeflate: false,
    // Handles one message per turn of the event loop. A screen opens with many subscriptions at once, and other clients
    // must be served in between.
    allowSynchronousEvents: false,
  });
  const alive = new WeakSet<WebSocket>();
  const passes = new Passes(options.token);

  const onUpgrade = (request: IncomingMessage, stream: Duplex, head: Buffer): void => {
    const refusal = refusalOf(request, portOf(server));
    if (refusal !== null) {
      stream.end(`HTTP/1.1 ${refusal}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
      return;
    }
    sockets.handleUpgrade(request, stream, head, (socket) => {
      alive.add(socket);
      socket.on('pong', () => alive.add(socket));
      converse(
        socket,
        options,
        (given) => options.knowsTab(given) || (!isOfOtherUser(request.socket) && passes.redeem(given)),
      );
    });
  };
  server.on('upgrade', onUpgrade);

  const heartbeat = setInterval(() => {
    for (const socket of sockets.clients) {
      if (!alive.has(socket)) socket.terminate();
      alive.delete(socket);
      socket.ping();
    }
  }, options.timeouts.heartbeatMs);
  heartbeat.unref();

  return {
    close() {
      clearInterval(heartbeat);
      server.off('upgrade', onUpgrade);
      for (const socket of sockets.clients) {
        socket.close(CLOSE.shutdown);
        setTimeout(() => socket.terminate(), 500).unref();
      }
      sockets.close();
    },
  };
}

/**
 * Serves one WebSocket. The client must first authenticate in time, with the token or a one-time pass. Then its
 * requests are handled until one side closes.
 */
function converse(socket: WebSocket, options: SocketServerOptions, redeem: (pass: string) => boolean): void {
  let connection: Connection | null = null;
  const helloTimer = setTimeout(() => socket.close(CLOSE.noHello, 'no hello'), options.timeouts.helloMs);

  const send = (frame: HostFrame): void => {
    if (socket.readyState !== socket.OPEN) return;
    if (socket.bufferedAmount > limits.abandonedBytes) {
      socket.terminate();
      return;
    }
    socket.send(JSON.stringify(frame), () => {
      if (socket.bufferedAmount <= limits.congestedBytes) connection?.drained();
    });
  };

  const pieces = new PieceReader();
  socket.on('message', (data, isBinary) => {
    // A binary message is a piece of a long frame. Pieces are not accepted before the hello.
    const text = !isBinary ? String(data) : connection === null ? undefined : pieces.receive(data as Buffer);
    if (text === null) return;
    const frame = parseJson(text ?? '');
    if (connection !== null) {
      connection.receive(frame);
      return;
    }
    clearTimeout(helloTimer);
    const hello = ClientFrame.safeParse(frame);
    const given = hello.success && hello.data.t === 'hello' ? hello.data : null;
    const isKnown = given !== null && isSameToken(given.token, options.token);
    if (given === null || (!isKnown && !redeem(given.token))) {
      socket.close(CLOSE.badHello, 'this address is old, or somebody has already used it');
      return;
    }
    const { nonce, as, ownsWork = false } = given;
    const token = isKnown ? {} : { token: options.token };
    const proof = nonce === undefined ? {} : { proof: proofOf(options.token, nonce) };
    connection = serveConnection({
      host: options.hostFor(as ?? 'app'),
      hostOf: (target) => options.hostFor(as ?? 'app', target),
      isFeed: (name) => Object.hasOwn(contract, name) && contract[name as keyof typeof contract].kind === 'feed',
      ownsWork,
      send,
      isCongested: () => socket.bufferedAmount > limits.congestedBytes,
      onBadFrame: (reason) => socket.close(CLOSE.badFrame, reason),
    });
    send({ t: 'welcome', version: options.version, ...token, ...proof });
  });
  // An error here is usually a frame that is too large. `ws` has already closed the socket with 1009.
  socket.on('error', () => {});
  socket.on('close', () => {
    clearTimeout(helloTimer);
    connection?.close();
  });
}

function refusalOf(request: IncomingMessage, port: number): string | null {
  if (checkSource(request.headers, port) !== null) return '403 Forbidden';
  return request.url === SOCKET_PATH ? null : '404 Not Found';
}

function portOf(server: Server): number {
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
