import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { cloneShop } from './testing/shop.ts';

/* Files that an earlier release ran rightly. The tests share one project and its lab. */

const machine = forAllTests(cloneShop);
const jetlab = (...args: string[]) => machine.jetlabIn(join(machine.home, 'p'))(...args);
const PROJECT = 'jetlab: project\nname: p\ndesign: design.yaml\nmessages: [first]\nlab: { websocket: true }\n';

function write(files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    const path = join(machine.home, 'p', name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}

async function streams() {
  const listed = JSON.parse((await jetlab('streams', '--json')).out) as { name: string; leader: string }[];
  return new Map(listed.map((stream) => [stream.name, stream]));
}

test('notes and an invalid option of a bucket do not stop up, which prints the open listeners', async () => {
  write({
    'jetlab.yaml': `${PROJECT}logins: see the vault\nbuckets: [{ bucket: sessions, ttl: 3600 }, { bucket: flags }]`,
    'design.yaml': 'version: 1\nname: p\nstreams: [{ name: P, subjects: [p.>], num_replicas: 1 }]',
    'first/seed.yaml': 'jetlab: request\nsubject: p.first\nbody: hello\nresult: one message in P',
  });

  const up = await jetlab('up', '-d');

  expect(up).toMatchObject({ code: 0, out: expect.stringContaining('The bucket sessions is left out') });
  expect(up.out).toContain('first/seed.yaml, line 4');
  expect([...(await streams()).keys()].toSorted()).toEqual(['KV_flags', 'P']);
  expect((await jetlab('messages', 'P')).out).toContain('hello');
  for (const { out } of [up, await jetlab('connect')]) expect(out).toContain('WebSocket: ws://127.0.0.1:');
  expect(await jetlab('up', '-d', '--apply')).toMatchObject({ code: 1, err: expect.stringContaining('logins') });
});

test('a bucket that is left out is not deleted', async () => {
  write({ 'jetlab.yaml': `${PROJECT}buckets: [{ bucket: flags, compression: s2 }]` });

  expect((await jetlab('up', '-d', '--apply')).code).toBe(0);
  expect((await streams()).has('KV_flags')).toBe(true);
});

test('notes only get a warning, and a file with a mistake fails alone', async () => {
  write({
    'jetlab.yaml': `${PROJECT}environments: { local: { owner: shop } }`,
    'requests/02.yaml': 'jetlab: request\nsubject: p.b\nbody: b\ntests: SHOP-12\nexpect: { stream: P }',
  });
  expect(await jetlab('request', 'run', '--env', 'local')).toMatchObject({
    code: 0,
    err: expect.stringMatching(/field owner.*field tests/s),
  });

  write({ 'requests/01.yaml': 'jetlab: request\nsubject: p.a\nbody: a\nassert: { stream: P }' });
  const { code, out } = await jetlab('request', 'run', '--json');

  expect(code).toBe(1);
  expect(
    out
      .trim()
      .split('\n')
      .map((line): unknown => JSON.parse(line)),
  ).toMatchObject([
    { file: 'requests/01.yaml', outcome: { isMet: false, steps: [{ result: null }] } },
    { file: 'requests/02.yaml', outcome: { isMet: true } },
  ]);
});

test('refused: true holds for a subject that nobody has, and not for a stream that is down', async () => {
  const refuse = (subject: string, how: string) => {
    write({ 'refused.yaml': `jetlab: request\nsubject: ${subject}\nhow: ${how}\nbody: x\nexpect: { refused: true }` });
    return jetlab('request', 'run', 'refused.yaml');
  };
  for (const how of ['jetstream', 'request'])
    expect(await refuse('nobody.a', how)).toMatchObject({
      code: 0,
      out: expect.stringContaining('1 expectation held'),
    });

  expect((await jetlab('kill', 'leader:P')).code).toBe(0);

  for (const how of ['jetstream', 'request'])
    expect(await refuse('p.a', how)).toMatchObject({ code: 1, out: expect.stringContaining('cannot check') });
});
