import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { Diagnosis } from '../model/diagnosis.ts';
import { NEW_CONNECTION } from '../model/own-connection.ts';

const server = forAllTests(() => ConfiguredServer.start('authorization { user: anna, password: right }'));
let config = '';
let cli: CliLab;

beforeAll(async () => {
  config = mkdtempSync(join(tmpdir(), 'jetlab-contexts-'));
  mkdirSync(join(config, 'nats/context'), { recursive: true });
  const url = `nats://127.0.0.1:${server.clientPort}`;
  for (const [name, context] of Object.entries({
    shop: { url, user: 'anna', password: 'right' },
    old: { url, user: 'anna' },
    both: { url, user: 'anna', password: 'right' },
  })) {
    writeFileSync(join(config, 'nats/context', `${name}.json`), JSON.stringify(context));
  }
  writeFileSync(join(config, 'nats/context.txt'), 'shop');
  vi.stubEnv('XDG_CONFIG_HOME', config);
  vi.stubEnv('NATS_CONTEXT', '');
  cli = await CliLab.make();
  vi.unstubAllEnvs();
  const own = { ...NEW_CONNECTION, url, way: 'password', user: 'anna' };
  const entries = { 'own/mine': { own: { ...own, name: 'mine' } }, 'own/both': { own: { ...own, name: 'both' } } };
  writeFileSync(join(cli.workspace, 'connections.json'), JSON.stringify(entries));
  await cli.allow('shop');
});

afterAll(async () => {
  await cli[Symbol.asyncDispose]();
  rmSync(config, { recursive: true });
});

test('a single server gets one replica unless the user chooses', async () => {
  const { streams } = await jetstreamManager(await server.connect({ user: 'anna', pass: 'right' }));
  for (const [stream, ...words] of [
    ['ONE', 'stream', 'add', 'ONE', '--subjects', 'one'],
    ['KV_one', 'kv', 'add', 'one'],
    ['OBJ_one', 'obj', 'add', 'one'],
    ['ONE', 'dead-letters', 'capture', 'ONE'],
  ] as const) {
    expect(await cli.run(...words, '--context', 'shop')).toMatchObject({ code: 0 });
    expect((await streams.info(stream)).config.num_replicas).toBe(1);
    await streams.delete(stream);
  }
});

test('the shown undo of a purge works as it stands, on the servers of the purge', async () => {
  const client = await server.connect({ user: 'anna', pass: 'right' });
  const { streams } = await jetstreamManager(client);
  await streams.add({ name: 'PURGED', subjects: ['purged'] });
  for (let i = 0; i < 3; i += 1) await jetstream(client).publish('purged');

  const purged = await cli.run('stream', 'purge', 'PURGED', '--confirm', 'PURGED', '--context', 'shop');
  const listed = await cli.run('undo', '--context', 'shop');
  const [, undo = ''] = /Undo with: (.*)/.exec(purged.out) ?? [];
  const undone = await cli.shell(undo);

  expect(listed.out).toMatch(/ PURGED purged, 3 messages/);
  expect(undone).toMatchObject({ code: 0, out: 'Restored PURGED with 3 messages.\n' });
  expect((await streams.info('PURGED')).state.messages).toBe(3);
  await streams.delete('PURGED');
});

test('status names what this login may not see, and takes it for no fault', async () => {
  const { code, out } = await cli.run('status', '--context', 'shop');

  expect(code).toBe(0);
  expect(out).toMatch(/^connection +shop$/m);
  expect(out).not.toMatch(/electing|does not answer/);
});

test('lists the contexts and own connections without a lab', async () => {
  const { code, out } = await cli.run('connection', 'list');

  expect(code).toBe(0);
  expect(out).toMatch(/^mine +nats:\/\/127\.0\.0\.1:\d+ +password +made in Jetlab$/m);
  expect(out).toMatch(/^shop +nats:\/\/127\.0\.0\.1:\d+ +password +changes are allowed until .+, selected$/m);
  expect(out).not.toContain('right');
});

test('a connection that works', async () => {
  const { code, out, err } = await cli.run('connection', 'test', '--context', 'shop');

  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toMatch(/^login +127\.0\.0\.1 accepts the login\.$/m);
});

test('a connection that fails: exit code 1 and one sentence with the cause', async () => {
  const { code, out, err } = await cli.run('connection', 'test', '--context', 'old');
  const json = await cli.run('connection', 'test', `nats://127.0.0.1:${server.monitorPort}`, '--json');
  const diagnosis = JSON.parse(json.out) as Diagnosis;

  expect({ code, err }).toEqual({
    code: 1,
    err: 'error 127.0.0.1 does not accept this login.\nCheck the user and the password, the token or the key.\n',
  });
  expect(out).toContain('Port');
  expect(json.code).toBe(1);
  expect(diagnosis).toMatchObject({ works: false, servers: [{ problem: { code: 'port-monitoring' } }] });
});

test('a context that does not exist, and no address at all', async () => {
  expect(await cli.run('connection', 'test', '--context', 'gone')).toMatchObject({
    code: 1,
    err: expect.stringContaining('There is no connection gone.'),
  });
  expect(await cli.run('connection', 'test')).toMatchObject({ code: 2 });
});

test('an own connection without its password, where nobody can be asked', async () => {
  expect(await cli.run('streams', '--context', 'mine')).toMatchObject({
    code: 1,
    err: expect.stringContaining('Jetlab does not have the password of mine.') as string,
  });
});

test('a context goes before an own connection of the same name, and a remark says so', async () => {
  const { code, err } = await cli.run('streams', '--context', 'both');
  const other = await cli.run('streams', '--context', 'own/both');

  expect(code).toBe(0);
  expect(err).toContain('Two connections are called both.');
  expect(other.err).toContain('Jetlab does not have the password of both.');
});

test.skipIf(process.platform !== 'linux')('asks for a password in a terminal, and does not show it', async () => {
  const command = cli.startInTerminal('streams', '--context', 'mine');
  await command.waitForOutput('The password of mine: ');
  command.child.stdin?.write('right\r');
  const { code, out } = await command.ended();

  expect(out).toContain('No streams');
  expect(out).not.toContain('right');
  expect(code).toBe(0);
});

test('copies the whole account into the lab: one line for each stream, and the sum', async () => {
  const connection = await server.connect({ user: 'anna', pass: 'right' });
  const manager = await jetstreamManager(connection);
  for (const name of ['ORDERS', 'PAYMENTS']) await manager.streams.add({ name, subjects: [name.toLowerCase()] });
  await jetstream(connection).publish('orders', 'one');
  await cli.run('up', '--detach');

  const { code, out, err } = await cli.run('copy', '--whole-account', '--context', 'shop');
  const again = await cli.run('copy', 'ORDERS', '--context', 'shop', '--json');

  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out.trimEnd().split('\n')).toEqual([
    'ORDERS: 1 message, 3 B.',
    'PAYMENTS: 0 messages, 0 B.',
    'In all: 1 message, 3 B.',
  ]);
  expect(again).toMatchObject({ code: 1, err: expect.stringContaining('stream-exists') as string });
});
