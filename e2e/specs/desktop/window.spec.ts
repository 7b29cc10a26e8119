import { Boxes } from '../../desktop/boxes.ts';
import { chooseInMenu, countWindows, expect, isAlive, NO_SERVER, serverPids, test } from '../../desktop/fixtures.ts';
import { App } from '../../pages/app.ts';

test('the window has a menu, keeps its screen after a reload, and the cluster ends with the app', async ({
  startApp,
  lab,
}) => {
  await lab.addContext('mine', { url: `nats://127.0.0.1:${lab.firstPort}` });
  const desktop = await startApp();
  const page = await desktop.window();
  const app = new App(page);
  await app.ready();

  await app.open('Settings');
  await Promise.all([page.waitForEvent('load'), chooseInMenu(page, 'Reload')]);
  await expect(page.getByRole('radiogroup', { name: 'When the last window closes' })).toBeVisible();

  await app.command('open the audience');
  const audience = await desktop.window(1);
  await expect(audience.getByRole('main', { name: 'Settings' })).toBeVisible();
  // The audience's window has no top bar to drag, and Electron throws if a theme sets the colours of one.
  await desktop.evaluate(({ nativeTheme }) => void nativeTheme.emit('updated'));

  await page.getByRole('button', { name: 'Local cluster' }).click();
  await page.getByRole('button', { name: 'mine' }).click();
  await expect(page.getByRole('heading', { name: 'This cluster has no streams' })).toBeVisible();
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Local cluster' })).toBeVisible();

  const pids = await serverPids(lab);
  expect(pids).toHaveLength(3);
  await chooseInMenu(page, 'Quit Jetlab');
  expect(await desktop.ended).toBe(0);
  expect(pids.filter(isAlive)).toEqual([]);
});

test('the keys and the mouse zoom, go back and forward, and open links beside the window', async ({
  startApp,
  user,
}) => {
  const desktop = await startApp({ env: NO_SERVER });
  const page = await desktop.window();
  const app = new App(page);
  await user.focused(/^Cluster/);
  const link = (name: string) =>
    desktop.placeOf(page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name }));
  const withCtrl = async (click: () => Promise<void>) => {
    await user.run('xdotool', 'keydown', 'ctrl');
    await click();
    await user.run('xdotool', 'keyup', 'ctrl');
  };

  await test.step('zoom', async () => {
    const zoom = () =>
      desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.getZoomLevel());
    const levels = { equal: 0.5, plus: 1, KP_Add: 1.5, minus: 1, KP_Subtract: 0.5, 0: 0 };
    for (const key of ['equal', 'plus', 'KP_Add', 'minus', 'KP_Subtract', '0'] as const) {
      await user.press(`ctrl+${key}`);
      await expect.poll(zoom, { message: key }).toBe(levels[key]);
    }
    await withCtrl(async () => user.click(await link('KV'), 4));
    await expect.poll(zoom).toBe(0.5);
    await app.command('actual size');
    await expect.poll(zoom).toBe(0);
  });

  await test.step('back and forward', async () => {
    await expect(page.getByRole('button', { name: 'Back', exact: true })).toBeDisabled();
    for (const screen of ['Designer', 'Learn', 'Settings'] as const) await app.open(screen);
    const place = await desktop.placeOf(page.getByRole('main'));
    const steps = [
      [() => user.press('alt+Left'), 'Learn'],
      [() => user.click(place, 8), 'Designer'],
      [() => user.click(place, 9), 'Learn'],
      [() => user.press('alt+Right'), 'Settings'],
      [() => page.getByRole('button', { name: 'Back', exact: true }).click(), 'Learn'],
    ] as const;
    for (const [go, name] of steps) {
      await go();
      await expect(page.getByRole('main', { name })).toBeVisible();
    }
  });

  await test.step('Ctrl A selects nothing outside a field', async () => {
    await user.press('ctrl+a', 'alt+Left');
    await expect(page.getByRole('main', { name: 'Designer' })).toBeVisible();
    expect(await page.evaluate(() => String(getSelection()))).toBe('');
    await user.press('alt+Right');
  });

  await test.step('the menu stays beside the buttons of the system at a large zoom', async () => {
    await desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.setZoomFactor(2));
    await page.waitForFunction(() => innerWidth < 800);
    const free = () => page.evaluate<number>('navigator.windowControlsOverlay.getTitlebarAreaRect().right');
    const menu = page.getByRole('button', { name: 'Menu', exact: true });
    await expect
      .poll(async () => (await free()) - (await menu.evaluate((one) => one.getBoundingClientRect().right)))
      .toBeGreaterThan(0);
    await user.press('ctrl+0');
    await page.waitForFunction(() => innerWidth > 800);
  });

  await test.step('new windows', async () => {
    await user.click(await link('Designer'), 2);
    await expect((await desktop.window(1)).getByRole('main', { name: 'Designer' })).toBeVisible();
    const places = await desktop.evaluate(({ BrowserWindow }) =>
      BrowserWindow.getAllWindows().map((one) => one.getPosition().join()),
    );
    expect(new Set(places).size).toBe(2);
    await user.focused(/^Designer/);
    await user.press('ctrl+w');
    await user.focused(/^Learn/);
    const settings = await link('Settings');
    await withCtrl(() => user.click(settings));
    await expect((await desktop.window(2)).getByRole('main', { name: 'Settings' })).toBeVisible();
    await expect(page.getByRole('main', { name: 'Learn' })).toBeVisible();
    await user.focused(/^Settings/);
    await user.press('ctrl+n');
    await expect.poll(() => countWindows(desktop)).toBe(3);
  });
});

test('Help leads to the manual, the changelog and the diagnostics', async ({ startApp, user }) => {
  const desktop = await startApp({ env: NO_SERVER });
  const page = await desktop.window();
  await user.focused(/^Cluster/);
  const boxes = await Boxes.of(desktop, user);

  await user.press('F1');
  const manual = await desktop.window(1);
  await manual.locator('main a[href$="desktop-app.html"]').first().click();
  await expect(manual.getByRole('heading', { level: 1, name: /desktop app/i })).toBeVisible();
  await user.focused(/desktop app/);
  await user.press('ctrl+f');
  await expect(manual.getByRole('searchbox')).toBeFocused();
  await manual.keyboard.type('signal AND jetlab down');
  await expect(manual.getByRole('status')).toHaveText('1 of 1');
  await manual.getByRole('searchbox').fill('jetlab down');
  await user.press('Return');
  await expect(manual.getByRole('status')).toHaveText('2 of 2');
  await expect(manual.getByText('keeps running for the tab')).toBeInViewport();
  await chooseInMenu(page, 'What has changed');
  await expect(manual).toHaveURL(/CHANGELOG/);
  await chooseInMenu(page, 'diagnostics');
  await expect(page.getByRole('dialog', { name: /diagnostics/i })).toBeVisible();

  expect([await countWindows(desktop), await boxes.open()]).toEqual([2, []]);
});
