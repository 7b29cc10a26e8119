import type { ConnectionId } from '#basics/nats/connection.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { Host } from '#features/contracts.ts';
import { pageUrl, type RunFile } from '../workspace/run-file.ts';
import { removeRunFile, writeRunFile } from '../workspace/write-run-file.ts';
import { keepAddress, knowsTabOf } from './last-address.ts';
import { limits } from './limits.ts';
import type { PageServer } from './page-server.ts';
import { serveSockets, type SocketTimeouts } from './socket-server.ts';
import { newToken, proofOf } from './token.ts';

export interface ControlServer {
  port: number;
  token: string;
  /** The address of the app, with the token in its fragment. Only useful if the host serves pages. */
  url: string;
  close(): Promise<void>;
}

/**
 * Serves the host's API over WebSocket on the port of `pages`. Writes that port and a token to the run file, where the
 * command line and other windows look them up. Closing this server also closes `pages`.
 */
export function startControlServer(
  pages: PageServer,
  options: {
    hostFor(actor: Actor, target?: ConnectionId): Host;
    runFile: string;
    lastAddress: string;
    hostKind: RunFile['host'];
    version: string;
    /** Overrides the default timeouts of limits.ts. Tests use it to set shorter ones. */
    timeouts?: SocketTimeouts;
  },
): ControlServer {
  const { server, port, token, last, servesPages } = pages;
  const sockets = serveSockets(server, {
    hostFor: options.hostFor,
    token,
    knowsTab: knowsTabOf(last),
    version: options.version,
    timeouts: { helloMs: limits.helloMs, heartbeatMs: limits.heartbeatMs, ...options.timeouts },
  });
  const nonce = newToken();
  const run: RunFile = {
    pid: process.pid,
    port,
    token,
    proof: { nonce, proof: proofOf(token, nonce) },
    startedAt: Date.now(),
    host: options.hostKind,
    servesPages,
  };
  writeRunFile(options.runFile, run);
  if (servesPages) keepAddress(options.lastAddress, run);
  pages.admitSockets();

  return {
    port,
    token,
    url: pageUrl(run),
    async close() {
      removeRunFile(options.runFile);
      sockets.close();
      await pages.close();
    },
  };
}
