import { mkdir, readFile, readdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { expect, onTestFinished, test } from 'vitest';
import { cloneShop, ENTRY } from './testing/shop.ts';

const PROJECT = [
  'name: depot',
  'jetlab: Project',
  'lab: { nodes: 1 }',
  'schemas: [{ subject: scans, file: scan.proto, type: Scan }]',
].join('\r');

/** Starts the lab of a project whose file has old Mac line ends, and a Protobuf schema. */
async function startDepot() {
  const user = await cloneShop();
  const folder = join(user.home, 'depot');
  await mkdir(folder);
  await writeFile(join(folder, 'jetlab.yaml'), PROJECT);
  await writeFile(join(folder, 'scan.proto'), 'syntax = "proto3"; message Scan { string parcel = 1; }');
  const jetlab = user.jetlabIn(folder);
  await jetlab('up', '--detach');
  return { ...user, folder, jetlab };
}

test("an assistant reads and sends by the project's schemas, and learns what its files lack", async () => {
  await using depot = await startDepot();
  const client = new Client({ name: 'test', version: '1' });
  const [args, env] = [[ENTRY, 'mcp'], depot.env as Record<string, string>];
  await client.connect(new StdioClientTransport({ command: process.execPath, args, env, cwd: depot.folder }));
  onTestFinished(() => client.close());
  const call = async (name: string, input = {}) =>
    (await client.callTool({ name, arguments: input })).structuredContent;
  const misfit = { schema: expect.stringContaining('does not fit Scan') };

  expect(await call('configure', { stream: { name: 'SCANS', subjects: ['scans'] } })).toHaveProperty('project');
  expect(await call('publish', { subject: 'scans', body: 'CgJwMQ==', encoding: 'base64' })).not.toHaveProperty(
    'schema',
  );
  expect(await call('publish', { subject: 'scans', body: 'junk' })).toMatchObject({ result: 'acked', ...misfit });
  expect(await call('read_messages', { stream: 'SCANS', seq: 1 })).toMatchObject({ data: '{"parcel":"p1"}' });
  expect(await call('read_messages', { stream: 'SCANS', seq: 2 })).toMatchObject({ data: 'junk', ...misfit });
});

test('a renamed folder names the path of its earlier lab', async () => {
  await using depot = await startDepot();
  const renamed = join(depot.home, 'hub');
  await depot.jetlab('down');
  await rename(depot.folder, renamed);

  const { err } = await depot.jetlabIn(renamed)('up', '--detach');

  expect(err).toMatch(/new lab. If it was .*depot before/);
});

test.skipIf(process.platform === 'win32')('a suspended host is not said to be gone', async () => {
  await using depot = await startDepot();
  const runFile = (await readdir(depot.home, { recursive: true })).find((path) => path.endsWith('run.json')) ?? '';
  const { pid } = JSON.parse(await readFile(join(depot.home, runFile), 'utf8')) as { pid: number };
  process.kill(pid, 'SIGSTOP');

  const { err } = await depot.jetlab('status').finally(() => process.kill(pid, 'SIGCONT'));

  expect(err).toContain(`does not answer. Its host was started with pid ${pid}`);
});
