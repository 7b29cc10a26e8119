import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, onTestFinished, test } from 'vitest';
import { cloneShop, ENTRY } from './testing/shop.ts';

const project = (keys: string, messages: string): string =>
  `jetlab: project\nlab: { nodes: 1 }\ndesign: design.yaml\nbuckets: [{ bucket: b, keys: ${keys} }]\nmessages: [${messages}]\n`;
const FILES = {
  'design.yaml': 'version: 1\nname: a\nsubjects: []\nstreams: [{ name: A, subjects: [a.>], num_replicas: 1 }]\n',
  'keys.env': 'LIMIT=5\n',
  'first/1.yaml': 'jetlab: request\nsubject: a.one\nbody: one\n',
  'first/2.yaml': 'jetlab: request\nsubject: a.two\nbodyFile: two.txt\n',
};

async function newProject(files: Record<string, string>) {
  const computer = await cloneShop();
  const folder = join(computer.home, 'own');
  const write = (name: string, text: string): void => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  };
  for (const [name, text] of Object.entries({ ...FILES, ...files })) write(name, text);
  const jetlab = computer.jetlabIn(folder);
  const restart = async () => (await jetlab('down'), jetlab('up', '--detach'));
  return { ...computer, folder, write, jetlab, restart };
}

test('an assistant learns why a set-up failed, and later set-ups finish it step by step', async () => {
  await using own = await newProject({ 'jetlab.yaml': project('missing.env', 'plain') });
  const client = new Client({ name: 'test', version: '1' });
  const env = own.env as Record<string, string>;
  await client.connect(
    new StdioClientTransport({ command: process.execPath, args: [ENTRY, 'mcp'], env, cwd: own.folder }),
  );
  onTestFinished(() => client.close());
  const call = async (name: string, input = {}) =>
    (await client.callTool({ name, arguments: input }, { timeout: 120_000 })).structuredContent;

  expect(await call('status')).toMatchObject({ lab: expect.stringMatching(/set-up .* failed.*missing\.env/) });

  own.write('jetlab.yaml', project('keys.env', 'plain'));
  expect((await own.restart()).err).toContain('plain: there is no such file or folder');

  own.write('jetlab.yaml', project('keys.env', 'first'));
  expect(await own.restart()).toMatchObject({
    code: 1,
    out: expect.stringContaining('Made the first message.'),
    err: expect.stringMatching(/2\.yaml: .*two\.txt.*tries it again/s),
  });

  own.write('first/two.txt', 'two');
  expect((await own.restart()).out).toContain('Made the first message.');
  expect((await own.restart()).out).not.toContain('Made');
  expect(await call('list', { what: 'keys', of: 'b' })).toMatchObject({ rows: [expect.anything()] });
  const { messages } = (await call('read_messages', { stream: 'A' })) as { messages: { data: string }[] };
  expect(messages.map(({ data }) => data).toSorted()).toEqual(['one', 'two']);
});

test('the next set-up sends the first messages that a killed one has not reached', async () => {
  await using own = await newProject({
    'jetlab.yaml': project('keys.env', 'first'),
    'first/2.yaml':
      'jetlab: request\nsubject: a.two\nexpect: { keys: [{ bucket: b, key: never, value: 1 }], eventually: 60s }\n',
    'first/3.yaml': 'jetlab: request\nsubject: a.three\n',
  });
  const up = own.start([ENTRY, 'up'], {}, own.folder);
  const stored = async () => (await own.jetlab('stream', 'info', 'A', '--json')).out;
  await expect.poll(stored, { timeout: 60_000 }).toMatch(/"messages":\s*2\b/);
  up.child.kill('SIGKILL');
  await up.ended;
  own.write('first/2.yaml', readFileSync(join(own.folder, 'first/3.yaml'), 'utf8'));

  expect((await own.jetlab('up', '--detach')).out).toContain('Made 2 first messages.');
});

test('a change that the server refuses is named, fails --apply, and the printed commands make it', async () => {
  const design = (stream: string, consumer: string): string =>
    `version: 1\nname: a\nsubjects: []\nstreams: [{ name: A, subjects: [a.>], ${stream} }, { name: B, subjects: [b.>] }]\n` +
    `consumers: [{ stream: B, durable_name: c, ${consumer} }, { stream: B, durable_name: d, ${consumer.includes('none') ? 'pause_until: 2099-01-01T00:00:00Z' : ''} }]\n`;
  const withStorage = (storage: string): string =>
    `jetlab: project\nlab: { nodes: 1 }\ndesign: design.yaml\nbuckets: [{ bucket: k, storage: ${storage} }]\nobjectStores: [{ bucket: o, storage: ${storage} }]\n`;
  await using own = await newProject({
    'jetlab.yaml': withStorage('file'),
    'design.yaml': design('storage: file', 'ack_policy: explicit'),
  });
  expect(await own.jetlab('up', '--detach')).toMatchObject({ code: 0 });
  await own.jetlab('pub', 'a.one', 'kept');
  await own.jetlab('kv', 'put', 'k', 'key', 'kept');
  own.write('jetlab.yaml', withStorage('memory'));
  own.write('design.yaml', design('retention: workqueue', 'ack_policy: none'));

  const listed = await own.jetlab('up');
  expect(listed.code).toBe(0);
  expect(listed.out.match(/refused: you cannot change/g)).toHaveLength(4);
  expect(listed.out).toContain('`jetlab consumer rm B c --confirm c`');
  const { code, out, err } = await own.jetlab('up', '--apply');
  expect({ code, isChanged: out.includes('Changed:') }).toEqual({ code: 1, isChanged: false });
  expect(err).toContain('the server has accepted the update, but pause_until is still');
  expect((await own.jetlab('messages', 'A', '--export', 'ndjson')).out).toContain('a.one');

  const printed = (pattern: RegExp): string[][] => [...err.matchAll(pattern)].map(([, words = '']) => words.split(' '));
  const steps = [
    ...printed(/`jetlab (kv export .*?)`/g),
    ...printed(/`jetlab (\w+ rm .*?)`/g),
    ['up'],
    ...printed(/`jetlab (kv import .*?)`/g),
  ];
  expect(steps).toHaveLength(8);
  for (const step of steps) expect(await own.jetlab(...step), step.join(' ')).toMatchObject({ code: 0 });
  expect((await own.jetlab('up', '--apply')).out).toContain('The lab is as the project says.');
  expect((await own.jetlab('kv', 'get', 'k', 'key')).out).toContain('kept');
});
