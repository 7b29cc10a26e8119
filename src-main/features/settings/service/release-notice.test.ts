import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { askForRelease } from './release-notice.ts';

const DAY_MS = 24 * 60 * 60_000;

test('asks once a day, only if the user wants it, and names only a newer release', async () => {
  await using releases = await serveRelease();
  const kept = new Map<string, unknown>();
  const said: string[] = [];
  let isWanted = false;
  let now = 10 * DAY_MS;
  const ask = (version = '0.9.0', url: string | null = releases.url) =>
    askForRelease({
      url,
      version,
      isWanted: () => isWanted,
      now: () => now,
      store: {
        read: (key) => (kept.get(key.name) ?? null) as never,
        write: (key, value) => void kept.set(key.name, value),
      },
      notices: { post: (_, text) => void said.push(text) },
    });

  await ask();
  const unasked = releases.requests;
  isWanted = true;
  await ask('0.9.0', null);
  await ask();
  now += DAY_MS - 1;
  await ask();
  const sameDay = releases.requests;
  now += 1;
  await ask('0.10.0');

  expect({ unasked, sameDay, nextDay: releases.requests }).toEqual({ unasked: 0, sameDay: 1, nextDay: 2 });
  expect(said).toEqual(['Jetlab 0.10.0 is available, and this is 0.9.0. You find it at https://example.org/0.10.0']);
});

async function serveRelease() {
  let requests = 0;
  const server = createServer((_, response) => {
    requests += 1;
    response.end(JSON.stringify({ tag_name: 'v0.10.0', html_url: 'https://example.org/0.10.0' }));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/latest`,
    get requests() {
      return requests;
    },
    [Symbol.asyncDispose]: () => new Promise<void>((resolve) => server.close(() => resolve())),
  };
}
