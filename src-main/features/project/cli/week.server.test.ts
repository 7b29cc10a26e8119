import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { cloneShop } from './testing/shop.ts';

const DAY = 86_400e9;
const design = (...streams: string[]): string =>
  `version: 1\nname: a\nsubjects: []\nstreams:\n${streams.map((stream) => `  - { ${stream} }\n`).join('')}`;
const project = (...lines: string[]): string =>
  ['jetlab: project', 'design: design.yaml', ...lines].join('\n').concat('\n');

test('a week of a team: `jetlab up` follows each pull on a running lab', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'team');
  const jetlab = computer.jetlabIn(folder);
  const pull = (files: Record<string, string>): void => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text);
    }
  };
  const LAB = 'lab: { nodes: 1, config: server.conf }';
  const STORE = 'objectStores: [{ bucket: images, files: images }]';
  pull({
    'jetlab.yaml': project(LAB, 'buckets: [{ bucket: settings, history: 5, keys: settings.json }]', STORE),
    'design.yaml': design('name: OLD, subjects: [old.>], max_age: 7d'),
    'settings.json': '{ "limit": 5, "title": "shop" }',
    'server.conf': 'max_payload: 2MB\n',
    'images/icons/cart.svg': '<svg/>',
  });

  const first = await jetlab('up', '--detach');
  expect(first).toMatchObject({ code: 0, err: '' });
  expect(first.out).toContain(
    'Made the server settings, the stream OLD, the bucket settings, the object store images, 2 keys of settings, 1 object of images.',
  );
  const servers = /nats:\/\/[\d.:]+/.exec(first.out)?.[0] ?? '';
  await using client = await connect({ servers, maxReconnectAttempts: -1, reconnectTimeWait: 100 });
  const manager = await jetstreamManager(client);
  const configOf = async (stream: string) => (await manager.streams.info(stream)).config;
  const settings = await new Kvm(client).open('settings');
  expect(client.info?.max_payload).toBe(2 * 1024 * 1024);
  expect(
    new TextDecoder().decode((await (await new Objm(client).open('images')).getBlob('icons/cart.svg')) ?? undefined),
  ).toBe('<svg/>');
  await jetstream(client).publish('old.one', 'kept');
  await settings.put('limit', '9');
  await manager.streams.add({ name: 'OWN', subjects: ['own.>'] });
  expect(await jetlab('up')).toMatchObject({
    code: 0,
    out: expect.stringContaining('The lab is as the project says.'),
  });

  pull({
    'jetlab.yaml': project(LAB, 'buckets: [{ bucket: settings, history: 10, ttl: 1d, keys: settings.json }]', STORE),
    'design.yaml': design('name: OLD, subjects: [old.>], max_age: 30d', 'name: NEW, subjects: [new.>]'),
  });
  const pulled = await jetlab('up');
  expect(pulled.code).toBe(0);
  expect(pulled.out).toContain('Made the stream NEW.');
  expect(pulled.out).toMatch(/~ stream OLD +design\.yaml, line 5\n +max_age: 7 d -> 30 d\n/);
  expect(pulled.out).toMatch(
    /~ bucket settings +jetlab\.yaml, line 4\n +history: 5 per key -> 10 per key\n +ttl: .* -> 1 d/,
  );
  expect(await configOf('OLD')).toMatchObject({ max_age: 7 * DAY });

  expect(await jetlab('up', '--apply')).toMatchObject({ code: 0, out: expect.stringContaining('jetlab design undo') });
  expect(await configOf('OLD')).toMatchObject({ max_age: 30 * DAY });
  expect(await configOf('KV_settings')).toMatchObject({ max_msgs_per_subject: 10, max_age: DAY });
  expect(await jetlab('design', 'undo')).toMatchObject({ code: 0 });
  expect(await configOf('KV_settings')).toMatchObject({ max_msgs_per_subject: 5, max_age: 0 });
  expect(await jetlab('up', '--apply')).toMatchObject({ code: 0 });

  pull({ 'settings.json': '{\n  "limit": 5,\n  "colour": "red",\n}' });
  expect(await jetlab('up')).toMatchObject({ code: 1, err: expect.stringMatching(/settings\.json.*line 4/is) });
  pull({ 'settings.json': '{ "limit": 5, "title": "shop", "colour": "red" }' });
  expect(await jetlab('up')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/Made 1 key of settings\.\n1 key of settings\.json kept /),
  });
  expect((await settings.get('limit'))?.string()).toBe('9');

  pull({
    'design.yaml': design(
      'name: OLD, subjects: [old.>]',
      'name: CLASH, subjects: [own.a]',
      'name: FINE, subjects: [fine]',
    ),
  });
  const refused = await jetlab('up', '--apply');
  expect(refused).toMatchObject({
    code: 1,
    err: expect.stringMatching(/design\.yaml, line 6: Jetlab cannot create the stream CLASH/),
  });
  const names = async () => (await manager.streams.names().next()).toSorted();
  expect(await names()).toEqual(['FINE', 'KV_settings', 'OBJ_images', 'OLD', 'OWN']);
  expect(await configOf('OLD')).toMatchObject({ max_age: 0 });

  pull({ 'design.yaml': design('name: FINE, subjects: [fine]', 'name: LAST, subjects: [last]') });
  const [runFile = ''] = globSync('**/run.json', { cwd: computer.home });
  process.kill((JSON.parse(readFileSync(join(computer.home, runFile), 'utf8')) as { pid: number }).pid, 'SIGKILL');
  const afterKill = await jetlab('up', '--detach', '--apply');
  expect(afterKill).toMatchObject({
    code: 1,
    out: expect.stringMatching(/Made the stream LAST.*--apply --confirm OLD/s),
  });
  await expect.poll(async () => (await manager.streams.info('OLD')).state.messages, { timeout: 60_000 }).toBe(1);
  expect(await jetlab('up', '--apply', '--confirm', 'OLD')).toMatchObject({ code: 0 });
  expect(await names()).toEqual(['FINE', 'KV_settings', 'LAST', 'OBJ_images', 'OWN']);
});
