import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import type { z } from 'zod';
import { isJetlabError } from '#basics/errors/errors.ts';
import { closeServer, listenOn } from '#platform/pages/listen.ts';
import { pageFile } from '#platform/pages/page-file.ts';
import { securityHeaders } from '#platform/pages/security-headers.ts';
import { GuessRequest, JoinRequest } from '../../contract/class-page.ts';
import { teachingError } from '../../model/errors.ts';
import { Allowance } from './allowance.ts';
import type { ServeClass } from './class-service.ts';

/** The preferred port. It is fixed, because learners may have to type it. */
const PORT = 4280;
const PAGE = 'class.html';
const MAX_BYTES = 1_000;
const MAX_CONNECTIONS = 1_500;

interface Answer {
  status: number;
  body: unknown;
}

/**
 * Serves the page of a class on a network address. Because other computers can reach it, it serves only the files of
 * that page and the three requests of `contract/class-page.ts`, and can call only `ClassApi`, never the host.
 */
export function classServer(rendererDir: string | null): ServeClass {
  return async ({ address, code, api }) => {
    const files = await filesOf(rendererDir);
    const requests = new Allowance({ burst: 600, perSecond: 300 });
    const byLearner = new Allowance({ burst: 10, perSecond: 4 });
    // A rate limit for joins: enough for a whole class behind one address, but too few to guess the code.
    const joins = new Allowance({ burst: 200, perSecond: 1 });

    const answer = async (request: IncomingMessage, url: URL): Promise<Answer> => {
      const from = request.socket.remoteAddress ?? '';
      if (!requests.take(from)) return refused(429);
      switch (`${request.method} ${url.pathname}`) {
        case 'POST /join': {
          if (!joins.take(from)) return refused(429);
          const { code: typed } = await read(request, JoinRequest);
          if (typed.trim().toUpperCase() !== code) return refused(403);
          const learner = api.join();
          return learner === null ? refused(503) : { status: 200, body: { learner } };
        }
        case 'GET /page': {
          const learner = url.searchParams.get('learner') ?? '';
          if (!byLearner.take(learner)) return refused(429);
          const page = api.page(learner);
          return page === null ? refused(403) : { status: 200, body: page };
        }
        case 'POST /guess': {
          const guess = await read(request, GuessRequest);
          if (!byLearner.take(guess.learner)) return refused(429);
          return refused({ taken: 200, late: 409, wrong: 400, unknown: 403 }[api.guess(guess)]);
        }
        default:
          return refused(404);
      }
    };

    let host = '';
    const server = createServer((request, response) => {
      const send = (status: number, type: string, body: string | Buffer): void => {
        response.writeHead(status, {
          ...securityHeaders({ connect: [] }),
          'content-type': type,
          'cache-control': 'no-store',
        });
        response.end(request.method === 'HEAD' ? undefined : body);
      };
      const { headers, method } = request;
      const isOwn = headers.host === host && (headers.origin === undefined || headers.origin === `http://${host}`);
      const url = URL.parse(request.url ?? '/', 'http://class');
      const file = method === 'GET' || method === 'HEAD' ? files.get(url?.pathname ?? '') : undefined;
      if (!isOwn || url === null) return send(403, 'text/plain', 'Forbidden\n');
      if (file) return send(200, file.type, file.bytes);
      answer(request, url).then(
        ({ status, body }) => send(status, 'application/json; charset=utf-8', JSON.stringify(body)),
        (error: unknown) =>
          error instanceof BadRequest ? send(400, 'text/plain', 'Bad request\n') : response.destroy(),
      );
    });
    server.maxConnections = MAX_CONNECTIONS;
    const port = await listenOn(server, address, PORT).catch((error: unknown) => {
      if (isJetlabError(error, 'port-in-use')) return listenOn(server, address, 0);
      throw error;
    });
    host = `${address}:${port}`;
    return { port, close: () => closeServer(server) };
  };
}

class BadRequest extends Error {}

function refused(status: number): Answer {
  return { status, body: null };
}

async function read<T>(request: IncomingMessage, schema: z.ZodType<T>): Promise<T> {
  let text = '';
  for await (const chunk of request) {
    text += String(chunk);
    if (text.length > MAX_BYTES) throw new BadRequest();
  }
  try {
    return schema.parse(JSON.parse(text));
  } catch (cause) {
    throw new BadRequest('not the expected request', { cause });
  }
}

/**
 * Reads the class page's HTML and the files that it links to, keyed by URL path. The rest of the build is not served.
 */
async function filesOf(rendererDir: string | null): Promise<Map<string, { type: string; bytes: Buffer }>> {
  const html = rendererDir && (await readFile(join(rendererDir, PAGE), 'utf8').catch(() => null));
  if (!rendererDir || !html) throw teachingError('class-no-page', {});
  const named = [...html.matchAll(/(?:src|href)="(\/[^"]+)"/g)].map(([, path = '']) => path);
  const files = await Promise.all(
    [`/${PAGE}`, ...named].map(async (path) => {
      const file = pageFile(rendererDir, path);
      return file ? [[path, { type: file.type, bytes: await readFile(file.path) }] as const] : [];
    }),
  );
  const all = new Map(files.flat());
  const page = all.get(`/${PAGE}`);
  if (page) all.set('/', page);
  return all;
}
