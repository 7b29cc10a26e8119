import { readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { pageFile } from '../pages/page-file.ts';
import { securityHeaders } from '../pages/security-headers.ts';
import { checkSource } from './same-origin.ts';

/**
 * Answers an HTTP request with a file of the built user interface. Refuses any other request with a status and a short
 * text. It reads synchronously, because each asynchronous step would wait for a turn of the event loop, and turns are
 * rare while the host starts. Throws if the file cannot be read.
 */
export function answerPage(
  request: IncomingMessage,
  response: ServerResponse,
  options: { rendererDir: string | null; port: number },
): void {
  const { port } = options;
  const headers = securityHeaders({ connect: [`ws://127.0.0.1:${port}`, `ws://localhost:${port}`] });
  const refuse = (status: number, text: string): void => {
    response.writeHead(status, {
      ...headers,
      'content-type': 'text/plain; charset=utf-8',
      'cache-control': 'no-store',
    });
    response.end(`${text}\n`);
  };

  if (checkSource(request.headers, port) !== null) return refuse(403, 'Forbidden');
  if (request.method !== 'GET' && request.method !== 'HEAD') return refuse(405, 'Method not allowed');
  if (options.rendererDir === null) return refuse(404, 'This host serves no pages.');
  const [path = '/'] = (request.url ?? '/').split('?');
  const file = pageFile(options.rendererDir, path);
  if (file === null) return refuse(404, 'Not found');

  // The names of built assets contain a hash of their content. Pages have no hash, so browsers must not cache them.
  const caching = path.startsWith('/assets/') ? 'public, max-age=31536000, immutable' : 'no-store';
  response.writeHead(200, { ...headers, 'content-type': file.type, 'cache-control': caching });
  response.end(request.method === 'HEAD' ? undefined : readFileSync(file.path));
}
