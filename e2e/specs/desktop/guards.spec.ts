import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { countWindows, expect, NO_SERVER, test } from '../../desktop/fixtures.ts';
import { App } from '../../pages/app.ts';

/** Asks the host through the preload's bridge, and resolves with the kind of its answer. */
const ask = (name: string, input: unknown) => `new Promise((resolve) => {
  jetlab.onFrame((text) => JSON.parse(text).id === 90001 && resolve(JSON.parse(text).t));
  jetlab.send({ t: 'call', id: 90001, name: '${name}', input: ${JSON.stringify(input)} });
})`;

test('a page stays in the app, gets no permission but to copy, and writes no file that the user has not chosen', async ({
  startApp,
  lab,
}) => {
  const asked: unknown[] = [];
  await using elsewhere = createServer((request, response) => response.end(String(asked.push(request.url)))).listen(
    0,
    '127.0.0.1',
  );
  const desktop = await startApp({ env: NO_SERVER });
  const page = await desktop.window();
  await new App(page).open('Settings');
  const url = `http://127.0.0.1:${(elsewhere.address() as AddressInfo).port}/`;

  const answers = await desktop.evaluate(({ net }) =>
    Promise.all(
      ['app/', 'app/streams', 'app/%2e%2e/%2e%2e/package.json', 'elsewhere/'].map(async (path) => {
        const { status, headers } = await net.fetch(`jetlab://${path}`);
        return { status, policy: headers.get('content-security-policy') };
      }),
    ),
  );
  expect(answers.map(({ status }) => status)).toEqual([200, 200, 404, 404]);
  for (const { policy } of answers) expect(policy).toMatch(/^default-src 'none'(?!.*unsafe)/);

  expect(await page.evaluate('[typeof require, typeof process]')).toEqual(['undefined', 'undefined']);
  const states = await page.evaluate(() =>
    Promise.all(
      ['camera', 'geolocation', 'notifications', 'clipboard-read', 'clipboard-write'].map(
        async (name) => (await navigator.permissions.query({ name: name as PermissionName })).state,
      ),
    ),
  );
  expect(states).toEqual(['denied', 'denied', 'denied', 'denied', 'granted']);

  const path = join(lab.workspace, 'unasked');
  expect(await page.evaluate(ask('window.write', { path, base64: '', after: 'keep' }))).toBe('refusal');
  await expect(readFile(path)).rejects.toThrow('ENOENT');

  expect(await page.evaluate((to) => window.open(to), url)).toBeNull();
  await expect(page.evaluate((to) => fetch(to), url)).rejects.toThrow('Failed to fetch');
  const isPrevented = await desktop.evaluate(({ BrowserWindow }, to) => {
    const contents = BrowserWindow.getAllWindows()[0]?.webContents;
    void contents?.executeJavaScript(`location.href = '${to}'`);
    return new Promise((resolve) => contents?.once('will-navigate', (event) => resolve(event.defaultPrevented)));
  }, url);
  expect([isPrevented, await countWindows(desktop), asked]).toEqual([true, 1, []]);
});

test('the main process answers only the pages of the app', async ({ startApp }) => {
  const desktop = await startApp({ env: NO_SERVER });
  await new App(await desktop.window()).open('Settings');

  const answered = await desktop.evaluate(async ({ BrowserWindow, ipcMain }) => {
    const contents = BrowserWindow.getAllWindows()[0]?.webContents as Electron.WebContents;
    const call = (id: number) => JSON.stringify({ t: 'call', id, name: 'app.info', input: null });
    const ids: number[] = [];
    const last = Promise.withResolvers<number[]>();
    const send = contents.send.bind(contents);
    contents.send = (channel, text: string) => {
      const { id = 0 } = JSON.parse(text) as { id?: number };
      if (id > 90_000) ids.push(id);
      if (id === 90_003) last.resolve(ids);
      send(channel, text);
    };
    // The policy allows no frames, so only a made-up event can come from one.
    ipcMain.emit(
      'jetlab:frame',
      { sender: contents, senderFrame: { url: 'jetlab://app/', parent: {} } },
      JSON.parse(call(90_001)),
    );
    const arrived = new Promise((resolve) =>
      ipcMain.on('jetlab:frame', (_, frame: { id?: number }) => frame.id === 90_002 && resolve(null)),
    );
    await contents.loadURL('data:text/html,elsewhere');
    await contents.executeJavaScript(`jetlab.send(${call(90_002)})`);
    await arrived;
    await contents.loadURL('jetlab://app/assets/manual/README.html');
    await contents.executeJavaScript(`jetlab.send(${call(90_003)})`);
    return last.promise;
  });

  expect(answered).toEqual([90_003]);
});
