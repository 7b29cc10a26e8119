import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test, vi } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { CliLab } from './testing/run-cli.ts';

const lab = forAllTests(async () => {
  const config = tempFolder('jetlab-contexts-');
  const contexts = join(config.path, 'nats/context');
  mkdirSync(contexts, { recursive: true });
  vi.stubEnv('XDG_CONFIG_HOME', config.path);
  const cli = await CliLab.up();
  vi.unstubAllEnvs();
  await cli.json('stream', 'add', 'ORDERS', '--subjects', 'orders');
  await cli.json('pub', 'orders', 'one');
  const dispose = async (): Promise<void> => {
    await cli[Symbol.asyncDispose]();
    config[Symbol.dispose]();
  };
  return { cli, contexts, [Symbol.asyncDispose]: dispose };
});

/** Runs a command whose output nobody reads, and returns its exit code. */
async function withoutReader(...words: string[]): Promise<number | null> {
  const command = lab.cli.start(...words);
  command.child.stdout?.destroy();
  return (await command.ended()).code;
}

test('a command with a verdict ends with its own exit code', async () => {
  expect(await withoutReader('why', 'publish', 'nowhere')).toBe(10);
  expect(await withoutReader('why', 'publish', 'orders')).toBe(0);
});

test('a run of requests goes on to its last file, and writes its report', async () => {
  const paths = ['orders', 'nowhere'].map((subject) => {
    const path = join(lab.cli.workspace, `${subject}.yaml`);
    writeFileSync(path, `jetlab: request\nsubject: ${subject}\n`);
    return path;
  });
  const report = join(lab.cli.workspace, 'report.xml');

  expect(await withoutReader('request', 'run', ...paths, '--junit', report)).toBe(1);
  expect(readFileSync(report, 'utf8')).toContain('failures="1"');
});

test.for(['events --follow', 'logs --follow', 'messages ORDERS --follow', 'programs --follow'])(
  'jetlab %s ends with its reader',
  async (line) => expect(await withoutReader(...line.split(' '))).toBe(0),
);

test('consumer next fails if the server does not confirm its ack', async () => {
  await using server = await ConfiguredServer.start(
    'authorization { users: [{ user: a, password: a, permissions: { publish: { deny: ["$JS.ACK.>"] } } }] }',
  );
  const connection = await server.connect({ user: 'a', pass: 'a' });
  const manager = await jetstreamManager(connection);
  await manager.streams.add({ name: 'JOBS' });
  await manager.consumers.add('JOBS', { durable_name: 'worker', ack_policy: 'explicit' });
  for (const job of ['one', 'two']) await connection.request('JOBS', job);
  const context = { url: `nats://127.0.0.1:${server.clientPort}`, user: 'a', password: 'a' };
  writeFileSync(join(lab.contexts, 'noack.json'), JSON.stringify(context));
  await lab.cli.allow('noack');
  const next = ['consumer', 'next', 'JOBS', 'worker', '--ack', '--context', 'noack'];

  expect(await lab.cli.run(...next)).toMatchObject({ code: 1, out: expect.stringContaining('not confirmed') });
  expect(await withoutReader(...next)).toBe(1);
});
