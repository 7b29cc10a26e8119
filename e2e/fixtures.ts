import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test as base } from '@playwright/test';
import { findFirstPortForListeners } from '#broker/testing/free-block.ts';
import { findTestBlock } from '#broker/testing/index.ts';
import { startDesktop, type DesktopApp } from './desktop/desktop-app.ts';
import { Lab } from './lab.ts';
import { App } from './pages/app.ts';

interface Fixtures {
  /** Set it with `test.use` if the lab opens its WebSocket or MQTT listener, which needs more ports. */
  opensListeners: boolean;
  /** The first port of the lab's block of ports; set it with `test.use`. By default, each lab gets a free block. */
  firstPort: number | null;
  /**
   * A fresh workspace with its own ports. The web host is already running on it, except in the Playwright project
   * `desktop`.
   */
  lab: Lab;
  /** The page object of an open Jetlab window, in the browser or the desktop app. Its lab may still be starting. */
  app: App;
  /** Starts the desktop app on the workspace of `lab`. A test can call it again after the app has quit. */
  startApp: (options?: { env?: Record<string, string>; args?: string[] }) => Promise<DesktopApp>;
}

/**
 * Playwright's `test` with Jetlab's fixtures. The same tests run against the web host and the desktop app; the name of
 * the Playwright project selects which.
 */
export const test = base.extend<Fixtures>({
  opensListeners: [false, { option: true }],
  firstPort: [null, { option: true }],
  lab: async ({ opensListeners, firstPort: wantedPort }, provide, info) => {
    const workspace = await mkdtemp(join(tmpdir(), 'jetlab-e2e-'));
    const firstPort =
      wantedPort ??
      (opensListeners ? await findFirstPortForListeners() : (await findTestBlock(['n1', 'n2', 'n3'])).base);
    const lab = new Lab({ workspace, firstPort });
    if (info.project.name !== 'desktop') await lab.start();
    await provide(lab);
    await lab.stop();
    await rm(workspace, { recursive: true, force: true });
  },
  startApp: async ({ lab, context }, provide) => {
    const started: DesktopApp[] = [];
    await provide(async ({ env, args = [] } = {}) => {
      // Gives the window more time to appear. On a busy machine the usual timeout could expire, and the app would fall
      // back to a browser.
      const all = { JETLAB_WINDOW_TIMEOUT: '300', ...lab.env, ...env };
      const desktop = await startDesktop({ workspace: lab.workspace, env: all, args, context });
      started.push(desktop);
      return desktop;
    });
    for (const desktop of started) await desktop.quit();
  },
  app: async ({ lab, page, startApp }, provide, info) => {
    if (info.project.name === 'desktop') {
      const desktop = await startApp();
      await provide(new App(await desktop.window()));
      return;
    }
    await page.goto(lab.url);
    await provide(new App(page));
  },
});

export { expect } from '@playwright/test';
