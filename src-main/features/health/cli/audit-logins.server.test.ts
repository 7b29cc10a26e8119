import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { ShownVerdict } from '#features/diagnosis/model/for-target.ts';
import type { ShownReport } from '../model/report.ts';

/** The server configuration. The account ORIGIN exports what a source needs, except the flow control subjects. */
const ACCOUNTS = `
server_name: one
accounts {
  ORIGIN {
    jetstream: enabled
    users: [{ user: origin, password: origin }]
    exports: [{ service: "$JS.API.CONSUMER.>", response_type: stream }, { stream: "to.app.>" }]
  }
  APP {
    jetstream: enabled
    users: [
      { user: app, password: app }
      { user: reader, password: reader, permissions: { publish: { deny: ["$JS.API.STREAM.UPDATE.>"] } } }
    ]
    imports: [
      { service: { account: ORIGIN, subject: "$JS.API.CONSUMER.>" }, to: "origin.API.CONSUMER.>" }
      { stream: { account: ORIGIN, subject: "to.app.>" } }
    ]
  }
  SYS { users: [{ user: sys, password: sys }] }
}
system_account: SYS`;

let server: ConfiguredServer;
let cli: CliLab;
const config = mkdtempSync(join(tmpdir(), 'jetlab-contexts-'));

beforeAll(async () => {
  server = await ConfiguredServer.start(ACCOUNTS, undefined, { jetstream: 'max_file_store: 10MB' });
  mkdirSync(join(config, 'nats/context'), { recursive: true });
  for (const user of ['app', 'reader', 'sys']) {
    const context = { url: `nats://127.0.0.1:${server.clientPort}`, user, password: user };
    writeFileSync(join(config, `nats/context/${user}.json`), JSON.stringify(context));
  }
  vi.stubEnv('XDG_CONFIG_HOME', config);
  cli = await CliLab.make();
  vi.unstubAllEnvs();
  await cli.allow('app');
});

afterAll(async () => {
  await cli[Symbol.asyncDispose]();
  await server[Symbol.asyncDispose]();
  rmSync(config, { recursive: true });
});

async function login(user: string) {
  const connection = await server.connect({ user, pass: user });
  return { js: jetstream(connection), manager: await jetstreamManager(connection) };
}

const ask = async <T>(...args: string[]) => JSON.parse((await cli.run(...args, '--json')).out) as T;

test('a way out that the login may not run is not offered as a command', async () => {
  await (await login('app')).manager.streams.add({ name: 'MUTE', subjects: ['mute'], no_ack: true });
  const wayOf = async (user: string) =>
    (await ask<ShownVerdict>('why', 'MUTE', '--context', user)).findings[0]?.ways[0];

  const [full, limited] = [await wayOf('app'), await wayOf('reader')];

  expect(full?.command).toContain('stream edit MUTE no_ack=false');
  expect(limited).toMatchObject({ command: null, text: expect.stringContaining('$JS.API.STREAM.UPDATE.MUTE') });
});

test('the system account names the account of a full stream, and offers no command that it cannot run', async () => {
  const [app, origin] = [await login('app'), await login('origin')];
  for (const { manager } of [app, origin])
    await manager.streams.add({ name: 'TINY', subjects: ['tiny'], max_msgs: 1, discard: 'new' });
  await app.js.publish('tiny');

  const { findings } = await ask<ShownReport>('audit', '--context', 'sys');
  const { findings: own } = await ask<ShownVerdict>('why', 'TINY', '--context', 'app');

  expect(findings).toMatchObject([{ code: 'JETSTREAM_003', account: 'APP', ways: [{ command: null, nats: null }] }]);
  expect(own.find(({ code }) => code === 'JETSTREAM_003')).toMatchObject({ since: null });
  const [command = ''] = /jetlab .*/.exec(findings[0]?.ways[0]?.text ?? '') ?? [];
  expect(await cli.shell(command.replace('CONTEXT', 'app'))).toMatchObject({ code: 0 });
  expect((await ask<ShownReport>('audit', '--context', 'sys')).findings).toEqual([]);
});

test('the error of a source is a finding, in the words of the server', async () => {
  const [app, origin] = [await login('app'), await login('origin')];
  await origin.manager.streams.add({ name: 'SCANS', subjects: ['scans'] });
  for (let sent = 0; sent < 100; sent += 1) await origin.js.publish('scans', 'x'.repeat(50_000));
  await app.manager.streams.add({
    name: 'COPY',
    sources: [{ name: 'SCANS', external: { api: 'origin.API', deliver: 'to.app' } }],
  });
  await until('the source reports an error', async () => (await app.manager.streams.info('COPY')).sources?.[0]?.error, {
    withinMs: 30_000,
  });

  const { code, out } = await cli.run('audit', '--context', 'app');

  expect(out).toMatch(/COPY +JETSTREAM_015 .*stalled on flow control.*10228[^]*\$JS\.FC\.>/);
  expect(code).toBe(1);
  await app.manager.streams.delete('COPY');
  await origin.manager.streams.delete('SCANS');
});

test('a full server: the application’s login promises nothing, and the system account names the stream', async () => {
  const { js, manager } = await login('app');
  for (const name of ['ORDERS', 'FRAMES']) await manager.streams.add({ name, subjects: [name.toLowerCase()] });
  const isStored = (size: number) =>
    js.publish('frames', 'x'.repeat(size)).then(
      () => true,
      () => false,
    );
  for (const size of [500_000, 10]) while (await isStored(size));

  const verdict = await ask<ShownVerdict>('why', 'publish', 'orders', '--context', 'app');
  const refused = await cli.run('pub', 'orders', 'x', '--context', 'app');
  const { checks } = await ask<ShownReport>('audit', '--context', 'app');

  expect(verdict.findings[0]?.cause).toMatch(/^By its own settings, .* Not checked: whether the server is full/);
  expect(refused.out).toMatch(/10023[^]*max_file_store/);
  expect(checks.find(({ code }) => code === 'SERVER_005')).toMatchObject({
    result: 'unknown',
    detail: { result: 'not-checked' },
  });
  for (const question of [['audit'], ['why', 'one']])
    expect((await cli.run(...question, '--context', 'sys')).out).toMatch(
      /of max_file_store\. Largest: FRAMES of the account APP/,
    );
  expect((await cli.run('why', 'two', '--context', 'app')).err).toContain('no stream two');
});
