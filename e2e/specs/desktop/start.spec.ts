import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { Boxes } from '../../desktop/boxes.ts';
import { commandOf, type DesktopApp } from '../../desktop/desktop-app.ts';
import { countWindows, expect, isAlive, NO_SERVER, serverPids, test } from '../../desktop/fixtures.ts';
import { App } from '../../pages/app.ts';
import { replaceText } from '../../pages/replace-text.ts';

const SHOWN = 'Jetlab shows its page in the window';

const pagePid = (desktop: DesktopApp) =>
  desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.getOSProcessId() ?? 0);

/** Makes the page fail to load these resources, and reloads it. */
const reloadWithout = (desktop: DesktopApp, type: 'script' | 'mainFrame') =>
  desktop.evaluate(({ BrowserWindow, session }, blocked) => {
    session.defaultSession.webRequest.onBeforeRequest(({ resourceType }, decide) =>
      decide({ cancel: resourceType === blocked }),
    );
    BrowserWindow.getAllWindows()[0]?.webContents.reloadIgnoringCache();
  }, type);

test('the page runs in the sandbox of an ordinary user, and a second start shows a hidden window', async ({
  startApp,
  user,
}) => {
  const desktop = await startApp({ env: NO_SERVER });
  await user.focused(/^Cluster · Jetlab$/);

  const status = await readFile(`/proc/${await pagePid(desktop)}/status`, 'utf8');
  expect(status).toMatch(/^Uid:\s+[1-9]/m);
  expect(status).toMatch(/^Seccomp:\s+2$/m);
  expect(status, 'a namespace of its own').toMatch(/^NSpid:\s+\d+\s+\d+/m);

  await desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.hide());
  await expect.poll(() => user.windows('Jetlab$')).toEqual([]);
  await desktop.startAgain();
  await user.focused(/^Cluster · Jetlab$/);
  expect(await countWindows(desktop)).toBe(1);
});

test('a crashed page reloads quietly, and only a window that has given up offers the browser', async ({
  startApp,
  user,
  opener,
  lab,
  page,
}) => {
  const desktop = await startApp({ env: opener.env });
  const window = new App(await desktop.window());
  await window.ready();
  const boxes = await Boxes.of(desktop, user);
  // Playwright cannot follow a page through a crash.
  const timesShown = () => desktop.output.split(SHOWN).length;

  await expect(async () => {
    const before = timesShown();
    process.kill(await pagePid(desktop), 'SIGKILL');
    await expect.poll(timesShown).toBe(before + 1);
  }).toPass();
  expect([await boxes.open(), opener.opened()]).toEqual([[], []]);

  await desktop.evaluate(({ BrowserWindow }) => {
    const contents = BrowserWindow.getAllWindows()[0]?.webContents;
    contents?.on('did-navigate', () => process.kill(contents.getOSProcessId(), 'SIGKILL')).reload();
  });
  expect(await boxes.answer('Open in the browser')).toContain('the page of the window crashes again and again');
  await expect.poll(opener.opened).toEqual([expect.stringContaining('&window=crashed')]);
  expect(`${opener.opened()[0]} ${desktop.output}`).not.toContain('token=');
  await page.goto(opener.opened()[0] ?? '');
  await expect(page.getByText('The reason: the page of the window crashes again and again').first()).toBeVisible();

  await test.step('the lab keeps running for the browser, until jetlab down', async () => {
    await desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.close());
    await expect.poll(() => countWindows(desktop)).toBe(0);
    await new App(page).ready();
    await lab.jetlab('down');
    expect(await desktop.ended).toBe(0);
  });
});

for (const [type, reason] of [
  ['script', 'the window did not draw its page in time'],
  ['mainFrame', 'the page of the window failed to load'],
] as const) {
  test(`a window without its ${type} says why, opens no browser, and can try again`, async ({
    startApp,
    user,
    opener,
    lab,
  }) => {
    const desktop = await startApp({ env: { ...opener.env, ...NO_SERVER, JETLAB_WINDOW_TIMEOUT: '10' } });
    const page = await desktop.window();
    await user.focused(/^Cluster · Jetlab$/);
    const boxes = await Boxes.of(desktop, user);

    await reloadWithout(desktop, type);

    if (type === 'script') await expect(page.getByText('Starting')).toBeVisible();
    await expect.poll(() => boxes.open()).toHaveLength(1);
    await desktop.evaluate(({ session }) => session.defaultSession.webRequest.onBeforeRequest(null));
    expect(await boxes.answer('Try again')).toContain(reason);
    await expect(page.getByRole('main', { name: 'Cluster' })).toBeVisible();
    expect(opener.opened()).toEqual([]);
    expect(await readFile(join(lab.workspace, 'host.log'), 'utf8')).toContain(reason);
  });
}

test('a host that is killed starts again if the user wants, and a killed app leaves no process', async ({
  startApp,
  user,
  lab,
}) => {
  const desktop = await startApp();
  const app = new App(await desktop.window());
  await app.ready();
  const boxes = await Boxes.of(desktop, user);
  const hostPid = async () =>
    (JSON.parse(await readFile(join(lab.workspace, 'run.json'), 'utf8')) as { pid: number }).pid;
  const first = await serverPids(lab);

  process.kill(await hostPid(), 'SIGKILL');

  expect(await boxes.answer('Start again')).toContain('The cluster has stopped');
  await expect.poll(() => first.filter(isAlive)).toEqual([]);
  await expect.poll(() => lab.jetlab('status').catch(String)).toContain('3 of 3 nodes ready');
  await app.open('Streams');
  await app.page.getByRole('button', { name: 'Create ORDERS example' }).click();
  await expect(app.streams.row('ORDERS')).toBeVisible();

  const pids = [await hostPid(), ...(await serverPids(lab))];
  process.kill(await desktop.evaluate(() => process.pid), 'SIGKILL');
  await expect.poll(() => pids.filter(isAlive)).toEqual([]);
});

test('the window uses the lab of another process, opens its recording, and leaves it running', async ({
  startApp,
  user,
  lab,
}) => {
  await lab.jetlab('up', '--detach');
  await using _ = { [Symbol.asyncDispose]: () => lab.jetlab('down').then(() => undefined) };
  const recording = join(lab.workspace, 'monday.jetlab-replay');
  await lab.jetlab('recording', 'save', '--to', recording);
  const desktop = await startApp({ opened: [recording] });
  const app = new App(await desktop.window());
  await app.page.getByRole('button', { name: 'Close replay' }).click();
  await app.ready();

  await user.press('ctrl+q');

  expect(await desktop.ended).toBe(0);
  expect((await serverPids(lab)).filter(isAlive)).toHaveLength(3);
});

test('jetlab down ends the app while its window has unsaved work', async ({ startApp, lab }) => {
  const desktop = await startApp();
  const app = new App(await desktop.window());
  await app.ready();
  await app.page.keyboard.press('Control+Shift+e');
  await replaceText(app.page.getByRole('textbox', { name: 'Payload', exact: true }), 'hello');

  await lab.jetlab('down');

  expect(await desktop.ended).toBe(0);
});

test('an unexpected error ends nothing, and a start during the end opens the AppImage again', async ({
  startApp,
  user,
  lab,
}) => {
  const image = join(lab.workspace, 'Jetlab.AppImage');
  await writeFile(image, '#!/bin/sh\necho "$@" > "$0.started"\n', { mode: 0o755 });
  const { executablePath } = commandOf({ screen: user, env: {}, args: [] });
  const desktop = await startApp({ env: { ...NO_SERVER, APPIMAGE: image, APPDIR: dirname(executablePath) } });
  await user.focused(/^Cluster · Jetlab$/);

  await desktop.evaluate(() => void Promise.reject(new Error('a part is missing')));
  await expect.poll(() => readFile(join(lab.workspace, 'host.log'), 'utf8')).toContain('Error: a part is missing');
  await desktop.evaluate(({ app }) => {
    app.once('will-quit', () => app.emit('second-instance', {}, [], '', { opened: ['/d/run.jetlab-replay'] }));
    setImmediate(() => app.quit());
  });

  expect(await desktop.ended).toBe(0);
  await expect
    .poll(() => readFile(`${image}.started`, 'utf8').catch(() => ''))
    .toMatch(/--workspace .* \/d\/run.jetlab-replay/);
});

test('the app says that it cannot write its workspace', async ({ lab, user }) => {
  await writeFile(join(lab.workspace, 'desktop'), 'a file in the way');
  const { executablePath, args, env } = commandOf({ screen: user, env: lab.env, args: ['--workspace', lab.workspace] });

  const ended = promisify(execFile)(executablePath, args, { env }).catch((error: unknown) => error);
  await user.focused(/^Jetlab$/);
  await user.press('Return');

  expect(await ended).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/Jetlab cannot start: .*desktop.*a file is in the way/),
  });
});
