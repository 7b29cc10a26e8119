import { once } from 'node:events';
import { createServer } from 'node:http';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { tempFolder } from '#core/testing/temp-folder.ts';
import type { Settings } from '#features/settings/model/settings.ts';
import { workspaceFiles } from '../workspace/paths.ts';
import { readRunFile } from '../workspace/run-file.ts';
import { writeRunFile } from '../workspace/write-run-file.ts';
import { connectControl } from './connect-control.ts';
import { initialSettings, logLine, partHost, soon, TestControl } from './testing/test-control.ts';

let control: TestControl;

beforeEach(async () => {
  control = await TestControl.start();
});

afterEach(() => control[Symbol.asyncDispose]());

test('finds the host by its run file, calls, watches and follows', async () => {
  const client = await connectControl(control.workspace, { as: 'cli' });
  const values: Settings[] = [];
  const items: number[] = [];
  client.watch('settings.value', null, (value) => values.push(value));
  client.follow('node.log', { nodes: ['n1'] }, (batch, restarted) => {
    if (restarted) items.length = 0;
    items.push(...batch.items.map((item) => item.seq));
  });

  expect(await client.call('settings.update', { theme: 'light' })).toMatchObject({ theme: 'light' });
  await soon(() => expect(items).toEqual([0]));
  control.parts.log.push(logLine(1));

  await soon(() => expect(items).toEqual([0, 1]));
  expect(values.map((value) => value.theme)).toEqual(['system', 'light']);
  expect(control.parts.actors).toEqual(['cli']);
  await expect(client.call('settings.update', { portBase: 1 })).rejects.toMatchObject({ code: 'bad-input' });
  client.close();
});

test('refuses a host of another version, and names both', async () => {
  await expect(connectControl(control.workspace, { version: '2.0.0' })).rejects.toMatchObject({
    code: 'lab-other-version',
    message: expect.stringMatching(/1\.2\.3.*2\.0\.0/),
  });
  (await connectControl(control.workspace, { version: '1.2.3' })).close();
});

test('reports that no lab runs if the run file is missing or its host is gone', async () => {
  using empty = tempFolder();
  await expect(connectControl(empty.path)).rejects.toMatchObject({ code: 'lab-not-running' });

  const run = readRunFile(control.runFile);
  await control.server.close();
  writeRunFile(control.runFile, run as NonNullable<typeof run>);
  await expect(connectControl(control.workspace)).rejects.toMatchObject({ code: 'lab-not-running' });
});

test('reports that no lab runs if another program answers on the port of the run file', async () => {
  using other = tempFolder();
  const run = readRunFile(control.runFile);
  // This is a real server, but it never had this token.
  writeRunFile(workspaceFiles(other.path).runFile, { ...(run as NonNullable<typeof run>), token: 'stale' });
  await expect(connectControl(other.path)).rejects.toMatchObject({ code: 'lab-not-running' });

  const stranger = createServer((_, response) => response.end('hello'));
  stranger.listen(0, '127.0.0.1');
  await once(stranger, 'listening');
  const { port } = stranger.address() as { port: number };
  writeRunFile(workspaceFiles(other.path).runFile, { ...(run as NonNullable<typeof run>), port });
  await expect(connectControl(other.path)).rejects.toMatchObject({ code: 'lab-not-running' });
  stranger.close();
});

test('rejects open calls when the host closes, and reconnects to the next host', async () => {
  const client = await connectControl(control.workspace);
  const themes: string[] = [];
  const connected: boolean[] = [];
  client.watch('settings.value', null, (value) => themes.push(value.theme));
  client.onConnection((isConnected) => connected.push(isConnected));
  await soon(() => expect(themes).toEqual(['system']));
  control.parts.answers.hold = new Promise(() => {});
  const lost = client.call('settings.update', { theme: 'dark' });
  lost.catch(() => {});

  await control.server.close();
  await expect(lost).rejects.toMatchObject({ code: 'host-disconnected' });
  await soon(() => expect(connected).toEqual([false]));
  await expect(client.call('settings.update', {})).rejects.toMatchObject({ code: 'host-disconnected' });

  control.parts = partHost();
  control.parts.settings.set({ ...initialSettings, theme: 'light' });
  await control.startAgain();
  await soon(() => expect(themes).toEqual(['system', 'light']));
  expect(connected).toEqual([false, true]);
  client.close();
});

test('a call of any length gets its answer, and the connection stays open', async () => {
  const client = await connectControl(control.workspace);
  const update = (notes: string) => client.call('settings.update', { notes });

  await expect(update('x'.repeat(6_000_000))).rejects.toMatchObject({ code: 'bad-input' });
  expect(await update('short')).toMatchObject({ notes: 'short' });
  client.close();
});

test('reports a subscription that the host refuses', async () => {
  const client = await connectControl(control.workspace);
  const refused: string[] = [];

  client.follow(
    'node.log',
    { nodes: 'all' as never },
    () => {},
    ({ code }) => refused.push(`log ${code}`),
  );
  client.watch(
    'lab.snapshot',
    null,
    () => {},
    ({ code }) => refused.push(`lab ${code}`),
  );

  await soon(() => expect(refused.toSorted()).toEqual(['lab unknown-command', 'log bad-input']));
  client.close();
});
