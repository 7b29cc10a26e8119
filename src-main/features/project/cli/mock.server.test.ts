import { mkdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { cloneShop, ENTRY } from './testing/shop.ts';

test('jetlab mock says why it ends at jetlab down, and keeps its released exit code', async () => {
  await using shop = await cloneShop();
  expect(await shop.jetlab('up', '--detach')).toMatchObject({ code: 0 });
  const mock = shop.start([ENTRY, 'mock']);
  await until('the mock answers', () => mock.output.out.includes('Payments answers'), {
    lastSeen: () => mock.output.err,
  });

  expect(await shop.jetlab('down')).toMatchObject({ code: 0 });

  expect(await mock.ended).toMatchObject({ code: 4, err: expect.stringContaining('the mocks have ended') });
});

test('an answer with a long delay does not hold up jetlab down', async () => {
  await using shop = await cloneShop();
  await writeFile(
    join(shop.shop, 'mocks/slow.yaml'),
    'jetlab: mock\nsubject: slow\nanswers: [{ body: a, delay: 70s }]',
  );
  await writeFile(join(shop.shop, 'ask.yaml'), 'jetlab: request\nsubject: slow\nhow: request\ntimeout: 200ms');
  await shop.jetlab('up', '--detach');
  const mock = shop.start([ENTRY, 'mock']);
  await until('the mock answers', () => mock.output.out.includes('answers on slow'));
  await shop.jetlab('request', 'run', 'ask.yaml');

  expect(await shop.jetlab('down')).toMatchObject({ code: 0 });
});

test('without a project, jetlab mock runs the mocks of the workspace, and masks the secrets that it can read', async () => {
  await using shop = await cloneShop();
  const workspace = join(shop.home, 'plain');
  const jetlab = (...words: string[]) => shop.jetlabIn(shop.home)(...words, '--workspace', workspace);
  expect(await jetlab('up', '--detach')).toMatchObject({ code: 0 });
  for (const folder of ['mocks', 'requests']) await mkdir(join(workspace, folder), { recursive: true });
  await writeFile(join(workspace, 'mocks/door.yaml'), 'jetlab: mock\nsubject: door\nanswers: [{ body: open }]');
  await writeFile(join(workspace, 'requests/a.yaml'), "jetlab: request\nsubject: door\nbody: '{{env.DOOR}}'");
  const mock = shop.start([ENTRY, 'mock', '--workspace', workspace], { DOOR: 'open-sesame' }, shop.home);
  await until('the mock answers', () => mock.output.out.includes('answers on door'), {
    lastSeen: () => mock.output.err,
  });

  await jetlab('pub', 'door', 'key open-sesame', '--core');

  await until('the call is masked', () => mock.output.out.includes('key •••'), { lastSeen: () => mock.output.out });

  await writeFile(join(workspace, 'requests/a.yaml'), 'jetlab: request\nsubject: door\nhow: request');
  expect((await jetlab('request', 'run')).err).toContain('There is no jetlab.yaml');
  expect((await jetlab('request', 'run', 'plain/requests')).out).toContain('The mock door');
  for (const path of ['plain/mocks/door.yaml', 'plain/mocks'])
    expect(await jetlab('request', 'check', path)).toMatchObject({ code: 0, out: expect.stringContaining('1 file') });
});

test('an assistant needs consent to stop the mock of the user, and jetlab mock ends with its last mock', async () => {
  await using shop = await cloneShop();
  await writeFile(join(shop.shop, 'core.yaml'), 'jetlab: request\nsubject: bell\nhow: core');
  expect(await shop.jetlab('up', '--detach')).toMatchObject({ code: 0 });
  const assistant = async (...flags: string[]) => {
    const client = new Client({ name: 'test', version: '1' });
    const [args, env] = [[ENTRY, 'mcp', ...flags], shop.env as Record<string, string>];
    await client.connect(new StdioClientTransport({ command: process.execPath, args, env, cwd: shop.shop }));
    onTestFinished(() => client.close());
    return async (name: string, input = {}) => (await client.callTool({ name, arguments: input })).structuredContent;
  };
  const [unasked, allowed] = [await assistant(), await assistant('--allow', 'delete', '--allow', 'run')];
  const stop = { stop: 'payments.yaml' };
  await unasked('mocks', { start: 'payments.yaml' });
  expect(await unasked('mocks', stop)).toMatchObject({ mocks: [{ isRunning: false }] });
  await unasked('mocks', { start: 'payments.yaml' });
  expect(await unasked('clean_up')).toMatchObject({ stoppedMocks: ['payments.yaml'] });
  expect(await unasked('mocks')).toMatchObject({ mocks: [{ isRunning: false }] });
  const mock = shop.start([ENTRY, 'mock']);
  await until('the mock answers', () => mock.output.out.includes('Payments answers'));
  expect(await unasked('clean_up')).not.toHaveProperty('stoppedMocks');

  const [file, away] = [join(shop.shop, 'mocks/payments.yaml'), join(shop.home, 'payments.yaml')];
  await rename(file, away);
  await until('the mock misses its file', () => mock.output.out.includes('Its file is gone'));
  expect(JSON.stringify(await unasked('mocks'))).toContain('Its file is gone');
  await rename(away, file);
  await until('it has its file again', () => /is gone[^]*Payments answers/.test(mock.output.out));
  expect(mock.output.err).not.toContain('cannot read');

  expect(JSON.stringify(await unasked('mocks', stop))).toContain('--allow delete');
  expect(await unasked('mocks')).toMatchObject({ mocks: [{ isRunning: true }] });
  expect(await allowed('mocks', stop)).toMatchObject({ mocks: [{ isRunning: false }] });
  expect(await mock.ended).toMatchObject({ code: 0, err: expect.stringContaining('Payments has stopped') });

  expect(JSON.stringify(await unasked('run_requests', { paths: ['none'] }))).toContain('no file or folder none');
  expect(await allowed('run_requests', { paths: ['core.yaml'], variables: { unused: '1' } })).toMatchObject({
    asExpected: null,
    remarks: [expect.stringContaining('No request uses the variable unused.')],
    requests: [{ asExpected: null, held: 0, notChecked: [expect.any(String)] }],
  });
});
