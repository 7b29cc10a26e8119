import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import type { Page } from '@playwright/test';
import { hasElectron, type DesktopApp } from '../../desktop/desktop-app.ts';
import { answer, asked, closeWindow } from '../../desktop/user.ts';
import { withholding, type Withheld } from '../../desktop/withheld.ts';
import { test as base, expect } from '../../fixtures.ts';
import { App } from '../../pages/app.ts';

const SHOWN = 'Jetlab shows its page in the window';
const NO_SERVER = { JETLAB_NATS_SERVER: '/nowhere/nats-server' };
const SHORT_TIMEOUT = { JETLAB_WINDOW_TIMEOUT: '1' };

/** The `system` fixture has a fake browser that only records the addresses it is asked to open. */
const test = base.extend<{ system: { env: object; readonly addresses: string[] } }>({
  system: async ({ lab }, provide) => {
    const opened = join(lab.workspace, 'opened');
    await writeFile(opened, '');
    await writeFile(join(lab.workspace, 'xdg-open'), `#!/bin/sh\necho "$1" >> '${opened}'\n`, { mode: 0o755 });
    await provide({
      env: { DISPLAY: ':0', PATH: `${lab.workspace}${delimiter}${process.env['PATH'] ?? ''}` },
      get addresses() {
        return readFileSync(opened, 'utf8').split('\n').slice(0, -1);
      },
    });
  },
});

test.skip(hasElectron || process.platform !== 'linux', 'needs the stand-in, and a shell script as the browser');

const visibleWindows = (desktop: DesktopApp) =>
  desktop.evaluate(
    ({ BrowserWindow }) => BrowserWindow.getAllWindows().filter((browserWindow) => browserWindow.isVisible()).length,
  );

const startAgain = (desktop: DesktopApp) =>
  desktop.evaluate(({ app }) => void app.emit('second-instance', {}, [], '', { opened: [] }));

/** Opens the first address that the browser got. */
async function openTab(page: Page, system: { addresses: string[] }): Promise<void> {
  await expect.poll(() => system.addresses.length).toBeGreaterThan(0);
  await page.goto(system.addresses[0] ?? '');
}

async function crash(page: Page): Promise<void> {
  const crashed = page.waitForEvent('crash');
  const session = await page.context().newCDPSession(page);
  // Not awaited, because the crashed page never answers this call.
  session.send('Page.crash').catch(() => undefined);
  await crashed;
}

test('the window shows without any event of Electron, and a second start and the tray show a hidden one', async ({
  startApp,
  system,
}) => {
  const events = withholding('ready-to-show', 'did-finish-load', 'did-navigate');
  const desktop = await startApp({ env: { ...system.env, ...NO_SERVER, ...events } });

  await expect.poll(() => desktop.output).toContain(SHOWN);
  expect(await visibleWindows(desktop)).toBe(1);

  const hide = () => desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.hide());
  await hide();
  expect(await visibleWindows(desktop)).toBe(0);
  await startAgain(desktop);
  expect(await visibleWindows(desktop)).toBe(1);
  await hide();
  await desktop.evaluate(({ seen }) => void seen.trays[0]?.emit('click'));
  expect(await visibleWindows(desktop)).toBe(1);
  expect(desktop.output).not.toContain('browser');
});

const FAILURES: [Withheld[], string][] = [
  [['ready'], 'Electron did not finish its start'],
  [['show'], 'the system did not show the window'],
  [['frames'], 'the window did not draw its page in time'],
  [['scripts'], 'the window did not draw its page in time'],
  [['page', 'did-fail-load'], 'the window did not draw its page in time'],
  [['page'], 'the page of the window failed to load'],
];

for (const [withheld, reason] of FAILURES) {
  test(`without ${withheld.join(' and ')}, Jetlab opens in the browser and says why`, async ({
    startApp,
    system,
    page,
    lab,
  }) => {
    const timeout = reason.includes('failed') ? {} : SHORT_TIMEOUT;
    const desktop = await startApp({ env: { ...system.env, ...NO_SERVER, ...timeout, ...withholding(...withheld) } });

    await openTab(page, system);

    await expect(page.getByText(`The reason: ${reason}.`).first()).toBeVisible();
    await new App(page).open('Settings');
    await expect(page.getByRole('switch', { name: 'Start with the app' })).toBeChecked();
    expect(desktop.output).toContain(`Opening Jetlab in the browser instead of a window: ${reason}`);
    expect(desktop.output).not.toContain(SHOWN);
    expect(await readFile(join(lab.workspace, 'host.log'), 'utf8')).toContain(reason);
    expect(`${system.addresses.join(' ')} ${desktop.output}`).not.toContain('token=');
  });
}

test('the lab keeps running for the browser when the empty window is closed, until jetlab down', async ({
  startApp,
  system,
  page,
  lab,
}) => {
  const desktop = await startApp({ env: { ...system.env, ...withholding('page') } });
  await openTab(page, system);
  await startAgain(desktop);
  await expect.poll(() => system.addresses).toHaveLength(2);

  await closeWindow(desktop);

  await expect.poll(() => visibleWindows(desktop)).toBe(0);
  await new App(page).ready();
  const cli = join(import.meta.dirname, '../../../out/main/cli.js');
  await promisify(execFile)(process.execPath, [cli, 'down', '--workspace', lab.workspace]);
  expect(await desktop.ended).toBe(0);
});

for (const late of ['ready', 'answer'] as const) {
  test(`a slow machine gets its window after the browser (late ${late})`, async ({ startApp, system }) => {
    const servers = late === 'ready' ? NO_SERVER : {};
    const desktop = await startApp({ env: { ...system.env, ...servers, ...SHORT_TIMEOUT, ...withholding(late) } });
    await expect.poll(() => system.addresses).toHaveLength(1);

    await desktop.evaluate(({ release }) => release());

    await expect.poll(() => desktop.output).toContain(SHOWN);
    expect(await visibleWindows(desktop)).toBe(1);
    expect(desktop.output.match(/Opening Jetlab in the browser/g)).toHaveLength(1);
    if (late === 'ready') return;
    await new App(await desktop.window()).ready();
    await answer(desktop, 'Cancel');
    await closeWindow(desktop);
    await expect.poll(() => asked(desktop)).toContain('Jetlab has also opened in your browser.');
  });
}

test('a page that crashes opens the browser once, and the window loads it again', async ({ startApp, system }) => {
  const desktop = await startApp({ env: { ...system.env, ...NO_SERVER } });
  const timesShown = () => desktop.output.split(SHOWN).length - 1;

  for (const index of [0, 1]) {
    await expect.poll(timesShown).toBe(index + 1);
    await crash(await desktop.window(index));
  }

  await expect.poll(timesShown).toBe(3);
  expect(desktop.output.match(/instead of a window: .*/g)).toEqual([
    'instead of a window: the page of the window crashed (crashed).',
  ]);
  await expect.poll(() => system.addresses).toEqual([expect.stringContaining('&window=crashed')]);
});

test('a crash at the start that Electron does not report opens the browser, too', async ({ startApp, system }) => {
  const silent = withholding('frames', 'render-process-gone');
  const desktop = await startApp({ env: { ...system.env, ...NO_SERVER, ...silent, JETLAB_WINDOW_TIMEOUT: '3' } });

  await crash(await desktop.window());

  await expect.poll(() => system.addresses).toEqual([expect.stringContaining('&window=blank')]);
});

test('a window behind others opens no browser, unless it stays empty in front', async ({
  startApp,
  system,
  context,
}) => {
  await context.addInitScript("Object.defineProperty(document, 'hidden', { value: true, writable: true })");
  const env = { ...system.env, ...NO_SERVER, ...withholding('frames'), JETLAB_WINDOW_TIMEOUT: '8' };
  const desktop = await startApp({ env });

  await expect.poll(() => desktop.output).toContain('The window of Jetlab is minimized or behind others');
  await (
    await desktop.window()
  ).evaluate("document.hidden = false; document.dispatchEvent(new Event('visibilitychange'))");

  await expect.poll(() => system.addresses).toEqual([expect.stringContaining('&window=blank')]);
});
