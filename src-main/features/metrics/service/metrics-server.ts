import { createServer, type IncomingMessage } from 'node:http';
import { isJetlabError } from '#basics/errors/errors.ts';
import { whyFromPage } from '#broker/cluster/monitor/index.ts';
import { closeServer, listenOnLoopback } from '#platform/pages/listen.ts';
import { securityHeaders } from '#platform/pages/security-headers.ts';
import { metricsError } from '../model/errors.ts';

/** Starts an HTTP server from which Prometheus scrapes the metrics that `read` returns. */
export type ServeMetrics = (port: number, read: () => Promise<string>) => Promise<MetricsServer>;

export interface MetricsServer {
  port: number;
  close(): Promise<void>;
}

/**
 * Serves the metrics on loopback. Prometheus has no token, so every program on this computer can read them: nothing in
 * them may be secret. Throws `metrics-port-in-use`.
 */
export const serveMetrics: ServeMetrics = async (wanted, read) => {
  const server = createServer((request, response) => {
    answer(request, read).then(
      ({ status, text }) => {
        response.writeHead(status, {
          ...securityHeaders({ connect: [] }),
          'content-type': `text/plain; ${status === 200 ? 'version=0.0.4; ' : ''}charset=utf-8`,
          'cache-control': 'no-store',
          ...(status === 405 ? { allow: 'GET' } : {}),
        });
        response.end(text);
      },
      () => response.destroy(),
    );
  });
  try {
    return { port: await listenOnLoopback(server, wanted), close: () => closeServer(server) };
  } catch (error) {
    if (isJetlabError(error, 'port-in-use')) throw metricsError('metrics-port-in-use', error.details);
    throw error;
  }
};

async function answer(
  request: IncomingMessage,
  read: () => Promise<string>,
): Promise<{ status: number; text: string }> {
  const { method, url } = request;
  const refusal = whyFromPage(request);
  if (refusal !== null) return { status: 403, text: `${refusal}\n` };
  if (method !== 'GET') return { status: 405, text: 'Method not allowed\n' };
  if (url?.split('?')[0] !== '/metrics') return { status: 404, text: 'The metrics are at /metrics\n' };
  return { status: 200, text: await read() };
}
