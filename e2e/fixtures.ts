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
  /** Set it with `test.use` for a lab on these ports. Without it, each lab gets a free block. */
  firstPort: number | null;
  /** A fresh workspace with its ports, and the web host on it; in the desktop project the host does not run. */
  lab: Lab;
  /** A window on a starting lab, in the web host or the desktop app. */
  app: App;
  /** Starts the desktop app on the workspace of `lab`. A test can call it again after the app has quit. */
  startApp: (options?: { env?: Record<string, string>; args?: string[] }) => Promise<DesktopApp>;
}

/** The same user tasks run on both hosts. The name of the Playwright project selects the host. */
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
      // Gives the window more time. On a busy machine the usual timeout could pass, and the app would fall back to a
      // browser.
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
