import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { serveMetrics } from './metrics-server.ts';

let server: Awaited<ReturnType<typeof serveMetrics>>;

beforeAll(async () => {
  server = await serveMetrics(0, () => Promise.resolve('up 1\n'));
});

afterAll(() => server.close());

test.each([
  ['GET', '/metrics', {}, 200],
  ['GET', '/metrics', { host: 'localhost' }, 200],
  ['GET', '/', {}, 404],
  ['GET', '/control', {}, 404],
  ['POST', '/metrics', {}, 405],
  ['HEAD', '/metrics', {}, 405],
  ['GET', '/metrics', { host: 'metrics.example' }, 403],
  ['GET', '/metrics', { origin: 'http://page.example' }, 403],
  ['GET', '/metrics', { 'sec-fetch-site': 'cross-site' }, 403],
])(
  '%s %s with %o answers %i',
  async (method, path, { host = '127.0.0.1', ...headers }: Record<string, string>, status) => {
    const { port } = server;
    const request = httpRequest({
      host: '127.0.0.1',
      port,
      method,
      path,
      headers: { ...headers, host: `${host}:${port}` },
    });
    request.end();
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    let body = '';
    for await (const chunk of response) body += String(chunk);

    expect(response.statusCode).toBe(status);
    expect(body.includes('up 1')).toBe(status === 200);
    if (status === 200) expect(response.headers['content-type']).toBe('text/plain; version=0.0.4; charset=utf-8');
  },
);

test('says which program uses the port, and takes no other one', async () => {
  const { port } = server;
  await expect(serveMetrics(port, () => Promise.resolve(''))).rejects.toMatchObject({
    code: 'metrics-port-in-use',
    details: { port },
  });
});
