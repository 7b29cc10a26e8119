import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { closeServer, listenOnLoopback } from '../pages/listen.ts';
import { answerPage } from './http-pages.ts';
import { readLastAddress, type LastAddress } from './last-address.ts';
import { newToken } from './token.ts';

/**
 * The HTTP server for the files of the user interface. It needs none of the services, so a browser can load the page
 * while the host is still starting.
 */
export interface PageServer {
  server: Server;
  port: number;
  token: string;
  /**
   * The port and token hash of the host's previous run. `null` if there was no such run, or if this host serves no
   * pages.
   */
  last: LastAddress | null;
  servesPages: boolean;
  /**
   * Call this once the host is ready. WebSocket upgrade requests are held back until then, and this passes them to the
   * server's current `upgrade` handler.
   */
  admitSockets(): void;
  close(): Promise<void>;
}

export interface PageServerOptions {
  /** The folder of the built pages. With `null`, every page is refused. */
  rendererDir: string | null;
  /** The port to listen on. 0 means the port of the last start, or else any free port. */
  port: number;
  /**
   * The path of the file that saves the port and a hash of the token for the host's next run. With them, a browser tab
   * that stays open can reconnect after a restart, provided the port is still free.
   */
  lastAddress: string;
}

/** Listens on loopback. Throws `port-in-use` with the name of the program that uses the port. */
export async function openPageServer({
  rendererDir,
  port: wanted,
  lastAddress,
}: PageServerOptions): Promise<PageServer> {
  const server = createServer();
  const last = rendererDir === null ? null : readLastAddress(lastAddress);
  const port = await listenOnLoopback(server, wanted || (last?.port ?? 0)).catch((error: unknown) => {
    if (wanted !== 0) throw error;
    return listenOnLoopback(server, 0);
  });
  server.on('request', (request, response) => {
    try {
      answerPage(request, response, { rendererDir, port });
    } catch {
      response.destroy();
    }
  });

  // Holds new sockets until the host is ready, because a window whose socket is refused reports that the host is lost.
  const waiting: [IncomingMessage, Duplex, Buffer][] = [];
  const hold = (request: IncomingMessage, stream: Duplex, head: Buffer): void => {
    stream.on('error', () => stream.destroy());
    waiting.push([request, stream, head]);
  };
  server.on('upgrade', hold);

  return {
    server,
    port,
    last,
    token: newToken(),
    servesPages: rendererDir !== null,
    admitSockets() {
      server.off('upgrade', hold);
      for (const upgrade of waiting.splice(0)) server.emit('upgrade', ...upgrade);
    },
    close() {
      for (const [, stream] of waiting.splice(0)) stream.destroy();
      return closeServer(server);
    },
  };
}
