import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Kvm } from '@nats-io/kv';
import { afterAll, expect, test, vi } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';

const config = tempFolder();
afterAll(() => config[Symbol.dispose]());
const production = forAllTests(() => ConfiguredServer.start(''));
const cli = forAllTests(async () => {
  vi.stubEnv('XDG_CONFIG_HOME', config.path);
  vi.stubEnv('NATS_CONTEXT', '');
  return CliLab.make().finally(() => vi.unstubAllEnvs());
});

function writeContext(name: string, fields: object): void {
  mkdirSync(join(config.path, 'nats/context'), { recursive: true });
  writeFileSync(join(config.path, `nats/context/${name}.json`), JSON.stringify(fields));
}

const REFUSED = { code: 1, err: expect.stringContaining('may only read') };
const publish = (context: string) => cli.run('pub', 'a', 'x', '--core', '--context', context);

test('a server behind a forwarded port is read-only, until the command in the refusal allows changes', async () => {
  writeContext('production', { url: `nats://localhost:${production.clientPort}` });
  const bucket = await new Kvm(await production.connect()).create('flags');
  await bucket.put('a', '1');
  const purge = ['kv', 'purge', 'flags', 'a', '--context', 'production'];

  const refused = await cli.run(...purge);

  expect(refused).toMatchObject(REFUSED);
  expect(await cli.run('kv', 'get', 'flags', 'a', '--context', 'production')).toMatchObject({ code: 0, out: '1' });
  expect(await cli.shell(/`(jetlab .*?)`/.exec(refused.err)?.[1] ?? '')).toMatchObject({ code: 0 });
  expect((await cli.run('connection', 'list')).out).toContain('changes are allowed until');
  expect(await cli.run(...purge)).toMatchObject({ code: 0 });
  expect(await bucket.get('a')).toMatchObject({ operation: 'PURGE' });

  await cli.json('connection', 'lock', 'production');
  expect(await publish('production')).toMatchObject(REFUSED);
});

test.for([{ url: 'nats://localhost:PORT' }, { user: 'root', password: 'x' }, { jetstream_domain: 'hub' }])(
  'an edit of the context to %j ends the permission',
  async (edit) => {
    const withPort = (fields: { url: string }) => ({
      ...fields,
      url: fields.url.replace('PORT', `${production.clientPort}`),
    });
    const fields = { url: 'nats://127.0.0.1:PORT' };
    writeContext('edited', withPort(fields));
    await cli.json('connection', 'allow', 'edited', '--always');
    expect(await publish('edited')).toMatchObject({ code: 0 });

    writeContext('edited', withPort({ ...fields, ...edit }));

    expect(await publish('edited')).toMatchObject(REFUSED);
  },
);

test('only the lab of this workspace is exempt, and only until the user locks it', async () => {
  await using other = await CliLab.up();
  await cli.run('up', '--detach');
  writeContext('mine', { url: `nats://localhost:${cli.firstPort}` });
  writeContext('other', { url: `nats://localhost:${other.firstPort}` });

  expect(await publish('mine')).toMatchObject({ code: 0 });
  expect(await publish('other')).toMatchObject(REFUSED);

  await cli.json('connection', 'lock', 'mine');
  expect(await publish('mine')).toMatchObject(REFUSED);
});
