import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base } from '@playwright/test';
import { findFirstPortForListeners } from '#broker/testing/free-block.ts';
import { findTestBlock } from '#broker/testing/index.ts';
import { Screen } from '../scripts/desktop/screen.ts';
import { DesktopApp, type Start } from './desktop/desktop-app.ts';
import { Lab } from './lab.ts';
import { App } from './pages/app.ts';

interface Fixtures {
  /** Set it with `test.use` if the lab opens its WebSocket or MQTT listener, which needs more ports. */
  opensListeners: boolean;
  /** The first port of the lab's block of ports; set it with `test.use`. By default, each lab gets a free block. */
  firstPort: number | null;
  /** A fresh workspace with its own ports. For a test in a browser, the web host already runs on it. */
  lab: Lab;
  /** The page object of an open Jetlab window, in the browser or the desktop app. Its lab may still be starting. */
  app: App;
  /** The test's own X server, for the desktop app on Linux. */
  display: Screen | null;
  /** Starts the desktop app on the workspace of `lab`. A test can call it again after the app has quit. */
  startApp: (options?: Partial<Pick<Start, 'env' | 'args' | 'cwd'>> & { opened?: string[] }) => Promise<DesktopApp>;
}

/** `npm test` sets this for the suites that it runs in Electron. */
const IN_ELECTRON = process.env['JETLAB_TEST_ELECTRON'] === '1';

const inBrowser = base.extend<Fixtures>({
  opensListeners: [false, { option: true }],
  firstPort: [null, { option: true }],
  lab: async ({ opensListeners, firstPort: wantedPort }, provide) => {
    const workspace = await mkdtemp(join(tmpdir(), 'jetlab-e2e-'));
    const firstPort =
      wantedPort ??
      (opensListeners ? await findFirstPortForListeners() : (await findTestBlock(['n1', 'n2', 'n3'])).base);
    const lab = new Lab({ workspace, firstPort });
    if (!IN_ELECTRON) await lab.start();
    await provide(lab);
    await lab.stop();
    await rm(workspace, { recursive: true, force: true });
  },
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the names of fixtures from this pattern
  display: async ({}, provide) => {
    await using screen = IN_ELECTRON && process.platform === 'linux' ? await Screen.open() : null;
    await provide(screen);
  },
  startApp: async ({ lab, display: screen, actionTimeout, colorScheme, contextOptions }, provide, info) => {
    const started: DesktopApp[] = [];
    await provide(async ({ env, args = ['--workspace', lab.workspace], opened = [], cwd } = {}) => {
      // On a busy machine the usual timeout could expire, and the app would offer the browser.
      const all = { JETLAB_WINDOW_TIMEOUT: '300', GTK_THEME: `Adwaita:${colorScheme}`, ...lab.env, ...env };
      const desktop = await DesktopApp.start(
        { screen, env: all, args: [...args, ...opened], cwd, reducedMotion: contextOptions.reducedMotion },
        actionTimeout,
      );
      started.push(desktop);
      return desktop;
    });
    if (info.status !== info.expectedStatus)
      await screen?.photograph(info.outputPath('screen.png')).catch(() => undefined);
    for (const desktop of started) await desktop.quit();
  },
  app: async ({ lab, page }, provide) => {
    await page.goto(lab.url);
    await provide(new App(page));
  },
});

/** Replaces the fixture `app`, because one that names `page` starts a browser even if it does not use it. */
const inElectron = inBrowser.extend({
  app: async ({ startApp }, provide) => provide(new App(await (await startApp()).window())),
});

/** Playwright's `test` with Jetlab's fixtures. The same tests run in a browser and in the desktop app. */
export const test = IN_ELECTRON ? inElectron : inBrowser;

export { expect } from '@playwright/test';
