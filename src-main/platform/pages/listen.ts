import { once } from 'node:events';
import type { Server } from 'node:http';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import { describeHolder } from '#broker/cluster/ports/index.ts';

/**
 * Makes `server` listen on loopback, and returns its port. If the port is taken, throws `port-in-use` with the name of
 * the program that holds it.
 */
export function listenOnLoopback(server: Server, port: number): Promise<number> {
  return listenOn(server, '127.0.0.1', port);
}

/**
 * Like `listenOnLoopback`, but on the address `host`. Only the page that a teacher shares with a class is served
 * outside loopback.
 */
export async function listenOn(server: Server, host: string, port: number): Promise<number> {
  server.headersTimeout = 10_000;
  server.requestTimeout = 10_000;
  server.listen({ host, port });
  try {
    await once(server, 'listening');
  } catch (error) {
    const isInUse = error instanceof Error && 'code' in error && error.code === 'EADDRINUSE';
    if (!isInUse) throw error;
    throw labError('port-in-use', { port, holder: await describeHolder(port) }, { cause: error });
  }
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : port;
}

/** Ends all connections, then the server. */
export async function closeServer(server: Server): Promise<void> {
  server.closeAllConnections();
  if (!server.listening) return;
  server.close();
  await once(server, 'close');
}
