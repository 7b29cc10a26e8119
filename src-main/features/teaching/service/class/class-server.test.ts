import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { LectureRun } from '../../model/lecture/lecture.ts';
import { Allowance } from './allowance.ts';
import { ClassApi } from './class-api.ts';
import { classServer } from './class-server.ts';

const dir = mkdtempSync(join(tmpdir(), 'jetlab-class-'));
const asks = { kind: 'number', unit: 's', min: 0, max: 60 };
const scene = { round: 3, question: { question: 'How long?', asks, isOpen: true } };
const api = new ClassApi({
  lecture: () => ({ scene }) as unknown as LectureRun,
  page: ({ guess }) => ({ mine: guess }) as never,
});
let server: Awaited<ReturnType<ReturnType<typeof classServer>>>;

beforeAll(async () => {
  mkdirSync(join(dir, 'assets'));
  writeFileSync(join(dir, 'index.html'), 'the app');
  writeFileSync(join(dir, 'assets', 'app.js'), 'the app');
  writeFileSync(join(dir, 'class.html'), '<script src="/assets/class.js"></script>');
  writeFileSync(join(dir, 'assets', 'class.js'), 'the page');
  server = await classServer(dir)({ address: '127.0.0.1', code: 'ABCDE', api });
});
afterAll(async () => {
  await server.close();
  rmSync(dir, { recursive: true });
});

async function ask(method: string, path: string, body?: object | string, headers: Record<string, string> = {}) {
  const { port } = server;
  const request = httpRequest({
    host: '127.0.0.1',
    port,
    method,
    path,
    headers: { host: `127.0.0.1:${port}`, ...headers },
  });
  request.end(typeof body === 'object' ? JSON.stringify(body) : body);
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  let text = '';
  for await (const chunk of response) text += String(chunk);
  return { status: response.statusCode, text };
}

test('serves the page of the class, and no other file or request of Jetlab', async () => {
  expect((await ask('GET', '/')).text).toContain('class.js');
  expect((await ask('GET', '/assets/class.js')).text).toBe('the page');

  for (const path of ['/index.html', '/assets/app.js', '/control', '/metrics', '/streams', '/../package.json']) {
    expect(await ask('GET', path), path).toEqual({ status: 404, text: 'null' });
  }
  const upgrade = {
    connection: 'Upgrade',
    upgrade: 'websocket',
    'sec-websocket-key': 'a',
    'sec-websocket-version': '13',
  };
  expect((await ask('GET', '/control', undefined, upgrade)).status).toBe(404);
  expect((await ask('GET', '/', undefined, { host: 'class.example' })).status).toBe(403);
  expect((await ask('POST', '/join', { code: 'ABCDE' }, { origin: 'http://page.example' })).status).toBe(403);
});

test('a learner with the code can look and guess, and nobody else', async () => {
  expect((await ask('POST', '/join', { code: 'WRONG' })).status).toBe(403);
  const { learner } = JSON.parse((await ask('POST', '/join', { code: ' abcde' })).text) as { learner: string };
  expect((await ask('GET', '/page?learner=other')).status).toBe(403);
  expect((await ask('POST', '/guess', { learner: 'other', round: 3, value: 4 })).status).toBe(403);

  expect((await ask('POST', '/guess', { learner, round: 3, value: 4 })).status).toBe(200);
  expect((await ask('POST', '/guess', { learner, round: 2, value: 5 })).status).toBe(409);
  expect((await ask('POST', '/guess', { learner, round: 3, value: 61 })).status).toBe(400);
  expect((await ask('POST', '/guess', { learner, round: 3, value: 'yes' })).status).toBe(400);
  expect((await ask('POST', '/guess', { learner, round: 3, value: 5, name: 'Ada' })).status).toBe(400);
  expect((await ask('POST', '/guess', 'x'.repeat(2_000))).status).toBe(400);

  expect(JSON.parse((await ask('GET', `/page?learner=${learner}`)).text)).toEqual({ mine: 4 });
  expect(api.guesses).toEqual([4]);
});

test('who tries many codes is not let in, with the right one either', async ({ onTestFinished }) => {
  // Stop the clock, because the allowance would otherwise fill up again on a slow machine.
  vi.useFakeTimers({ toFake: ['Date', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const tries = Array.from({ length: 200 }, () => ask('POST', '/join', { code: 'WRONG' }));
  await Promise.all(tries);

  expect((await ask('POST', '/join', { code: 'ABCDE' })).status).toBe(429);
});

test('an allowance fills up again with time, for each key alone', () => {
  const allowance = new Allowance({ burst: 2, perSecond: 1 });

  expect([0, 0, 0, 500, 1_000].map((at) => allowance.take('a', at))).toEqual([true, true, false, false, true]);
  expect(allowance.take('b', 0)).toBe(true);
});
