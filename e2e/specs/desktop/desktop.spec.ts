import { execFile } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import type { Locator, Page } from '@playwright/test';
import { hasElectron } from '../../desktop/desktop-app.ts';
import { answer, asked, closeWindow } from '../../desktop/user.ts';
import { expect, test } from '../../fixtures.ts';
import { App } from '../../pages/app.ts';

/** For tests that need no cluster. The nats-server binary at this path does not exist, so the app starts at once. */
const noServer = { JETLAB_NATS_SERVER: '/nowhere/nats-server' };

/** Opens the in-page menu, which replaces the system's menu bar. */
async function menu(page: Page): Promise<Locator> {
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  return page.getByRole('menu', { name: 'Menu' });
}

/** Returns the pids of the lab's nats-server processes, from the broker host's run file. */
async function serverPids(workspace: string): Promise<number[]> {
  const text = await readFile(join(workspace, 'lab/broker-host.json'), 'utf8');
  return (JSON.parse(text) as { servers: { pid: number }[] }).servers.map(({ pid }) => pid);
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

test('the window has a menu, keeps its screen after a reload, and the cluster ends with the app', async ({
  startApp,
  lab,
}) => {
  const config = join(lab.workspace, 'config');
  await mkdir(join(config, 'nats/context'), { recursive: true });
  await writeFile(join(config, 'nats/context/mine.json'), `{"url":"nats://127.0.0.1:${lab.firstPort}"}`);
  const desktop = await startApp({ env: { XDG_CONFIG_HOME: config } });
  const page = await desktop.window();
  const app = new App(page);
  await app.ready();

  await (await menu(page)).getByRole('menuitem', { name: 'Zoom in' }).click();
  const zoom = () =>
    desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.getZoomLevel());
  await expect.poll(zoom).toBe(0.5);
  await app.command('actual size');
  await expect.poll(zoom).toBe(0);

  await app.open('Settings');
  await expect(page.getByRole('radiogroup', { name: 'When the last window closes' })).toBeVisible();
  if (process.platform === 'linux') {
    await page.getByRole('switch', { name: 'Open at login' }).press('Space');
    await expect(page.getByRole('switch', { name: 'Open at login' })).toBeChecked();
    const entry = await readFile(join(lab.workspace, 'config/autostart/jetlab.desktop'), 'utf8');
    expect(entry).toContain(`"--workspace" "${lab.workspace}"`);
  }
  // The main process reloads the page, a moment after the click.
  const reloaded = page.waitForEvent('load');
  await (await menu(page)).getByRole('menuitem', { name: 'Reload' }).click();
  await reloaded;
  await expect(page.getByRole('radiogroup', { name: 'When the last window closes' })).toBeVisible();

  await app.command('open the audience');
  const audience = await desktop.window(1);
  await expect(audience.getByRole('main', { name: 'Settings' })).toBeVisible();
  await expect(audience.getByRole('switch', { name: 'Start with the app' })).toBeChecked();
  if (!hasElectron) {
    // The audience's window has no top bar to drag, so a theme change must not set a title bar overlay on it.
    const titleBars = await desktop.evaluate(({ nativeTheme, seen }) => {
      nativeTheme.emit('updated');
      return seen.windows.map(({ titleBarStyle }) => titleBarStyle ?? 'default');
    });
    expect(titleBars).toEqual(['hidden', 'default']);
  }

  // A saved connection to other servers opens in the same window. In this test, the connection "mine" points at the lab
  // itself.
  await page.getByRole('button', { name: 'Local cluster' }).click();
  await page.getByRole('button', { name: 'mine' }).click();
  await expect(page.getByRole('heading', { name: 'This cluster has no streams' })).toBeVisible();
  await page.goBack();

  const pids = await serverPids(lab.workspace);
  expect(pids).toHaveLength(3);
  await (await menu(page)).getByRole('menuitem', { name: 'Quit Jetlab' }).click();
  expect(await desktop.ended).toBe(0);
  expect(pids.filter(isAlive)).toEqual([]);
});

test('closing the last window asks if an application uses the cluster, and can keep it running', async ({
  startApp,
  lab,
}) => {
  const desktop = await startApp();
  const app = new App(await desktop.window());
  await app.ready();
  await answer(desktop, 'Cancel');
  // "Close window" asks for confirmation even if nothing uses the cluster, because its shortcut is easy to press by
  // mistake.
  await desktop.evaluate(({ BrowserWindow, Menu }) => {
    BrowserWindow.getAllWindows()[0]?.focus();
    const entries = Menu.getApplicationMenu()?.items.flatMap((item) => item.submenu?.items ?? []);
    entries?.find(({ label }) => label === 'Close window')?.click();
  });
  await expect.poll(() => asked(desktop)).toMatch(/^Jetlab stays in the tray/);

  await desktop.evaluate(({ powerMonitor }) => void powerMonitor.emit('suspend'));
  const client = await connect({ port: lab.firstPort, name: 'shop' });
  await app.open('Streams');
  await app.page.getByRole('button', { name: 'Create ORDERS example' }).click();
  await expect(app.streams.row('ORDERS')).toBeVisible();
  await app.open('Cluster');
  await app.cluster.showRolesFor('ORDERS');
  await app.cluster.startLoad('ORDERS', 200);
  await expect(app.cluster.load).toContainText(/[1-9]\d* acked/);
  await desktop.evaluate(({ powerMonitor }) => void powerMonitor.emit('resume'));
  await expect(app.timeline.event(/Computer slept/)).toHaveCount(1);
  await closeWindow(desktop);
  await expect.poll(() => asked(desktop)).toContain('A load publishes to ORDERS.\n1 application is connected (shop).');

  await answer(desktop, 'Keep running', true);
  const closed = app.page.waitForEvent('close');
  await closeWindow(desktop);
  await closed;
  await client.flush();
  const place: unknown = JSON.parse(await readFile(join(lab.workspace, 'desktop/window.json'), 'utf8'));
  expect(place).toMatchObject({ x: expect.any(Number), y: expect.any(Number) });

  if (!hasElectron) {
    const system = await desktop.evaluate(({ seen }) => {
      const [tray] = seen.trays;
      return {
        awake: seen.blockers.size,
        tray: tray?.toolTip,
        menu: tray?.menu?.items.map(({ label }) => label),
        about: seen.about,
      };
    });
    expect(system.awake).toBe(1);
    expect(system.tray).toBe('Jetlab: 3/3 nodes up');
    expect(system.menu).toEqual(['3/3 nodes up', 'Open Jetlab', 'Stop cluster', '', 'Quit Jetlab']);
    expect(system.about.applicationVersion).toMatch(/^\d+\.\d+\.\d+ with nats-server 2\./);
  }

  // Starting the app a second time opens a window again.
  await desktop.evaluate(({ app: main }) => void main.emit('second-instance', {}, [], '', { opened: [] }));
  const again = new App(await desktop.window(1));
  await again.ready();
  await again.open('Settings');
  await expect(again.page.getByRole('radio', { name: 'Keep cluster' })).toBeChecked();
  await client.close();
});

test('the system tells of a critical finding while no window is open, a click opens its stream, and a window tells what the system refuses', async ({
  startApp,
  lab,
}) => {
  test.skip(hasElectron, 'reads what the app gave to the system');
  const desktop = await startApp();
  const app = new App(await desktop.window());
  await app.ready();
  await app.open('Settings');
  await app.page.getByRole('radio', { name: 'Keep cluster' }).press(' ');
  await expect(app.page.getByRole('radio', { name: 'Keep cluster' })).toBeChecked();
  const closed = app.page.waitForEvent('close');
  await closeWindow(desktop);
  await closed;

  const client = await connect({ port: lab.firstPort });
  const limits = { max_msgs: 1, discard: 'new' } as const;
  await (await jetstreamManager(client)).streams.add({ name: 'SMALL', subjects: ['small'], ...limits });
  await jetstream(client).publish('small');
  await client.close();
  const reported = () => desktop.evaluate(({ seen }) => seen.notifications.map(({ title }) => title));
  await expect.poll(reported).toEqual(['SMALL uses 100% of max_msgs']);
  expect(await desktop.evaluate(({ seen }) => seen.trays[0]?.toolTip)).toContain('SMALL uses 100% of max_msgs.');

  await desktop.evaluate(({ seen }) => void seen.notifications[0]?.emit('click'));
  await expect(await desktop.window(1)).toHaveURL(/\/streams\/SMALL\/overview$/);

  await closeWindow(desktop);
  const windows = () => desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().length);
  await expect.poll(windows).toBe(0);
  await answer(desktop, 'Show');
  await desktop.evaluate(({ seen }) => void seen.notifications[0]?.emit('failed', {}, 'not allowed'));
  expect(await asked(desktop)).toBe('');
  // Opens a window from the menu, which on macOS exists even while no window is open.
  await desktop.evaluate(({ Menu }) => {
    const entries = Menu.getApplicationMenu()?.items.flatMap((item) => item.submenu?.items ?? []);
    entries?.find(({ label }) => label === 'New window')?.click();
  });
  expect(await windows()).toBe(1);
  const opened = await desktop.window(2);
  await desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.focus());
  expect(await asked(desktop)).toContain('The system refused to show this as a notification');
  await expect(opened).toHaveURL(/\/streams\/SMALL\/overview$/);
});

test('a packaged app has the id of its installer, and an AppImage starts again from its file', async ({
  startApp,
  lab,
}) => {
  test.skip(hasElectron || process.platform !== 'linux', 'needs the stand-in, and a shell script as the AppImage');
  const image = join(lab.workspace, 'Jetlab.AppImage');
  await writeFile(image, '#!/bin/sh\necho "$@" > "$0.started"\n', { mode: 0o755 });
  const packed = { STAND_IN_RESOURCES: lab.workspace, APPIMAGE: image, APPDIR: dirname(process.execPath) };
  const desktop = await startApp({ env: { ...noServer, ...packed } });
  await desktop.window();

  const seen = await desktop.evaluate(({ app, seen: { appId, relaunched } }) => {
    app.quit();
    app.emit('second-instance', {}, [], '', { opened: ['/d/run.jetlab-replay'] });
    return { appId, relaunched };
  });

  expect(await readFile(join(import.meta.dirname, '../../../electron-builder.yml'), 'utf8')).toContain(
    `\nappId: ${seen.appId}\n`,
  );
  expect(seen.relaunched).toEqual([]);
  await expect.poll(() => readFile(`${image}.started`, 'utf8').catch(() => '')).toContain('/d/run.jetlab-replay');
});

test('files and links open in their screens, and a link changes nothing', async ({ startApp, lab }) => {
  const design = join(lab.workspace, 'shop.yaml');
  const experiment = join(lab.workspace, 'my-kill.yaml');
  await writeFile(design, 'version: 1\nname: shop\nsubjects:\n  - subject: shop.order\n    kind: event\n');
  await writeFile(experiment, 'name: My kill\nhypothesis: It holds.\n');
  const desktop = await startApp({ env: noServer, args: [design] });
  const page = await desktop.window();
  await expect(page).toHaveURL(/\/designer\/shop/);

  const open = (what: string) =>
    desktop.evaluate(({ app }, opened) => void app.emit('second-instance', {}, [], '', { opened: [opened] }), what);
  await open(experiment);
  await expect(page).toHaveURL(/\/lab\/workspace\/my-kill\.yaml/);
  await open('jetlab://open/kv');
  await expect(page.getByRole('main', { name: 'KV' })).toBeVisible();
  await open('jetlab://open/lab.reset');
  await expect(page.getByText('Jetlab has no such screen')).toBeVisible();
  await expect(page).toHaveURL(/\/kv$/);
});

test('a start during the end opens the app again, and it outlives an unexpected error', async ({ startApp, lab }) => {
  test.skip(hasElectron, 'the second app would outlive the test, and nobody answers the message of the system');
  const first = await startApp({ env: noServer });
  await first.window();
  const relaunched = await first.evaluate(({ app, seen }) => {
    app.quit();
    app.emit('second-instance', {}, [], '', { opened: ['/d/run.jetlab-replay'] });
    return seen.relaunched;
  });
  expect(relaunched).toEqual([{ args: expect.arrayContaining(['--workspace', '/d/run.jetlab-replay']) as unknown }]);
  expect(await first.ended).toBe(0);

  const second = await startApp();
  const page = await second.window();
  await second.evaluate(() => void Promise.reject(new Error('a part is missing')));
  await expect(page.getByText('a part is missing. The lab keeps running.')).toBeVisible();
  expect(await readFile(join(lab.workspace, 'host.log'), 'utf8')).toContain('Error: a part is missing');
});

test('the app says that it cannot write its workspace', async ({ startApp, lab }) => {
  test.skip(hasElectron, 'nobody answers the message of the system');
  await writeFile(join(lab.workspace, 'desktop'), 'a file in the way');

  const desktop = await startApp();

  expect(await desktop.ended).toBe(1);
  expect(desktop.output).toMatch(/Jetlab cannot start\s+.*desktop.*a file is in the way/);
});

test('the main process answers only its own pages, and denies what they do not need', async ({ startApp, lab }) => {
  test.skip(hasElectron, 'reads what the app gave to the system');
  const desktop = await startApp({ env: noServer });
  await desktop.window();

  const seen = await desktop.evaluate(async ({ BrowserWindow, Menu, ipcMain, seen: all, session }) => {
    const [window] = BrowserWindow.getAllWindows();
    const contents = window?.webContents;
    const answered: number[] = [];
    const both = Promise.withResolvers<void>();
    const send = contents?.send.bind(contents);
    if (contents) {
      contents.send = (channel, frame: { id?: number; t: string }) => {
        if (frame.id !== undefined && frame.id > 90_000) answered.push(frame.id);
        if (answered.length === 2) both.resolve();
        send?.(channel, frame);
      };
    }
    const ask = (id: number, url: string, parent: object | null, name = 'app.info') =>
      ipcMain.emit(
        'jetlab:frame',
        { sender: contents, senderFrame: { url, parent } },
        { t: 'call', id, name, input: null },
      );
    ask(90_001, 'https://elsewhere.example/', null);
    ask(90_002, 'jetlab://app/', {});
    ask(90_003, 'jetlab://app/', null);
    ask(90_004, 'jetlab://app/streams', null, 'lab.nothing');
    // Waits for the answers to calls 90_003 and 90_004. The first two calls must get no answer. Calls are answered in
    // order, so a wrong answer to those would have arrived by then.
    await both.promise;

    const isPrevented = (url: string) => {
      let prevented = false;
      contents?.emit('will-navigate', { url, preventDefault: () => (prevented = true) });
      return prevented;
    };
    const isRefused = (url: string) => {
      let refused = false;
      session.defaultSession.emit('will-download', { preventDefault: () => (refused = true) }, { getURL: () => url });
      return refused;
    };
    const asks = (permission: string) => {
      let granted = false;
      all.permissionRequest?.(null as never, permission as never, (decision) => (granted = decision), null as never);
      return granted;
    };
    const has = (permission: string, origin: string, details = {}) =>
      all.permissionCheck?.(null, permission as never, origin, { isMainFrame: false, ...details });
    const page = async (url: string) => {
      const response = await all.pages.get('jetlab')?.(new Request(url));
      return { status: response?.status, policy: response?.headers.get('content-security-policy') ?? '' };
    };
    const { windowOpenHandler } = contents as unknown as { windowOpenHandler: (details: object) => { action: string } };
    return {
      pages: await Promise.all(
        ['app/', 'app/streams', 'app/%2e%2e/%2e%2e/package.json', 'elsewhere/'].map((url) => page(`jetlab://${url}`)),
      ),
      newWindow: windowOpenHandler({ url: 'https://elsewhere.example/', frameName: '' }).action,
      answered: answered.toSorted(),
      scheme: all.schemes[0],
      userData: all.paths['userData'],
      webPreferences: all.windows[0]?.webPreferences,
      navigation: { elsewhere: isPrevented('https://elsewhere.example/'), within: isPrevented('jetlab://app/streams') },
      downloads: { elsewhere: isRefused('https://elsewhere.example/x'), own: isRefused('blob:jetlab://app/1-2') },
      asks: { camera: asks('media'), copy: asks('clipboard-sanitized-write') },
      has: {
        chosenFile: has('fileSystem', 'jetlab://app/', { fileAccessType: 'writable', isDirectory: false }),
        folder: has('fileSystem', 'jetlab://app/', { fileAccessType: 'writable', isDirectory: true }),
        fileElsewhere: has('fileSystem', 'https://elsewhere.example/', { isDirectory: false }),
        camera: has('media', 'jetlab://app/'),
      },
      menu: Menu.getApplicationMenu()?.items.map(({ role, label }) => role ?? label),
    };
  });

  expect(seen.pages.map(({ status }) => status)).toEqual([200, 200, 404, 404]);
  for (const { policy } of seen.pages) {
    expect(policy).toContain("default-src 'none'");
    expect(policy).not.toContain('unsafe');
  }
  expect(seen.userData).toBe(join(lab.workspace, 'desktop'));
  expect(seen).toMatchObject({
    newWindow: 'deny',
    answered: [90_003, 90_004],
    scheme: { scheme: 'jetlab', privileges: { standard: true, secure: true } },
    webPreferences: {
      contextIsolation: true,
      sandbox: true,
      nodeIntegration: false,
      webSecurity: true,
      webviewTag: false,
    },
    navigation: { elsewhere: true, within: false },
    downloads: { elsewhere: true, own: false },
    asks: { camera: false, copy: true },
    has: { chosenFile: true, folder: false, fileElsewhere: false, camera: false },
    menu: ['fileMenu', 'editMenu', 'View', 'windowMenu'],
  });
});

test('the window uses the lab of another process, and leaves it running', async ({ startApp, lab }) => {
  const cli = join(import.meta.dirname, '../../../out/main/cli.js');
  const jetlab = (...args: string[]) =>
    promisify(execFile)(process.execPath, [cli, ...args, '--workspace', lab.workspace], {
      env: { ...process.env, ...lab.env },
    });
  await jetlab('up', '--detach');
  try {
    const recording = join(lab.workspace, 'monday.jetlab-replay');
    await jetlab('recording', 'save', '--to', recording);
    const desktop = await startApp({ args: [recording] });
    const app = new App(await desktop.window());
    await app.page.getByRole('button', { name: 'Close replay' }).click();
    await app.ready();
    const pids = await serverPids(lab.workspace);
    expect(pids).toHaveLength(3);

    await closeWindow(desktop);

    expect(await desktop.ended).toBe(0);
    expect(pids.filter(isAlive)).toEqual(pids);
  } finally {
    await jetlab('down');
  }
});
