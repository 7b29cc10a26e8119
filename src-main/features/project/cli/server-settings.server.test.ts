import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, test } from 'vitest';
import { cloneShop, ENTRY } from './testing/shop.ts';

test('server settings name the variables that they read, and never keep a corrected project from starting', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'settings');
  mkdirSync(folder);
  writeFileSync(join(folder, 'jetlab.yaml'), 'jetlab: project\nlab: { nodes: 1, config: s.conf }\n');
  const writeLines = (text: string) => writeFileSync(join(folder, 's.conf'), text);
  const jetlab = (variables: Record<string, string>, ...args: string[]) =>
    computer.start([ENTRY, ...args], variables, folder).ended;
  const named = { code: 0, out: expect.stringContaining('read the environment variable SIZE') };
  writeLines('max_payload: $SIZE\n');

  expect(await jetlab({ SIZE: '2MB' }, 'up', '--detach')).toMatchObject(named);
  await jetlab({}, 'down');
  expect(await jetlab({ SIZE: '2MB' }, 'up', '--detach')).toMatchObject(named);
  await jetlab({}, 'down');

  const client = new Client({ name: 'test', version: '1' });
  const env = { ...computer.env, SIZE: '3MB' } as Record<string, string>;
  await client.connect(new StdioClientTransport({ command: process.execPath, args: [ENTRY, 'mcp'], env, cwd: folder }));
  const { structuredContent } = await client.callTool({ name: 'status', arguments: {} }, { timeout: 120_000 });
  await client.close();
  expect(structuredContent).toMatchObject({ error: 'not-allowed', message: expect.stringContaining('$SIZE') });

  expect(await jetlab({}, 'up', '--detach')).toMatchObject({ code: 1, err: expect.stringContaining('SIZE') });
  writeLines('max_payload: 2MB\n');
  expect(await jetlab({}, 'up', '--detach')).toMatchObject({
    code: 0,
    err: expect.stringContaining('those of s.conf'),
  });
  await jetlab({}, 'down');

  writeLines('max_payload: 4MB\n');
  expect(await jetlab({}, 'config', 's.conf')).toMatchObject({ code: 0 });
  await jetlab({}, 'up', '--detach');
  expect(await jetlab({}, 'config', '--node', 'n1')).toMatchObject({
    out: expect.stringContaining('max_payload: 4MB'),
  });
  await jetlab({}, 'down');
});

test('one `up --apply` closes the network listener and turns on TLS', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'own');
  mkdirSync(folder);
  const jetlab = computer.jetlabIn(folder);
  writeFileSync(join(folder, 'jetlab.yaml'), 'jetlab: project\nlab: { nodes: 1, network: true }\n');
  expect(await jetlab('up', '--detach')).toMatchObject({ code: 0 });

  writeFileSync(join(folder, 'jetlab.yaml'), 'jetlab: project\nlab: { nodes: 1 }\nlogins: { encryption: tls }\n');
  expect(await jetlab('up', '--apply')).toMatchObject({ code: 0, out: expect.stringContaining('-> closed') });
  expect((await jetlab('access')).out).toMatch(/Encryption +tls/i);
});
