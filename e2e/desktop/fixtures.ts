import { readFileSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import type { Page } from '@playwright/test';
import type { Screen } from '../../scripts/desktop/screen.ts';
import { test as base } from '../fixtures.ts';
import type { Lab } from '../lab.ts';
import type { DesktopApp } from './desktop-app.ts';

/** For tests that need no cluster. */
export const NO_SERVER = { JETLAB_NATS_SERVER: '/nowhere/nats-server' };

interface Fixtures {
  /** The screen with its mouse and keyboard. */
  user: Screen;
  /** Records what the app asks the system to open, in a browser or a file manager. Start the app with its `env`. */
  opener: { env: { PATH: string }; opened(): string[] };
}

export const test = base.extend<Fixtures>({
  user: async ({ display: screen }, provide, info) => {
    info.skip(screen === null, 'needs an X server');
    await provide(screen as Screen);
  },
  opener: async ({ lab }, provide) => {
    const [bin, list] = [join(lab.workspace, 'bin'), join(lab.workspace, 'opened')];
    await mkdir(bin);
    await writeFile(list, '');
    await writeFile(join(bin, 'xdg-open'), `#!/bin/sh\necho "$1" >> '${list}'\n`, {
      mode: 0o755,
    });
    const opened = () => readFileSync(list, 'utf8').split('\n').slice(0, -1);
    await provide({ env: { PATH: `${bin}${delimiter}${process.env['PATH']}` }, opened });
  },
});

export { expect } from '@playwright/test';

/** Chooses an entry of the menu in the top bar. */
export async function chooseInMenu(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('menu', { name: 'Menu' }).getByRole('menuitem', { name }).click();
}

/** Closes the focused window through the window manager. */
export async function closeWindow(user: Screen): Promise<void> {
  await user.focused(/. Jetlab$/);
  await user.press('alt+F4');
}

export const countWindows = (desktop: DesktopApp): Promise<number> =>
  desktop.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().filter((one) => one.isVisible()).length);

export async function serverPids({ workspace }: Lab): Promise<number[]> {
  const text = await readFile(join(workspace, 'lab/broker-host.json'), 'utf8');
  return (JSON.parse(text) as { servers: { pid: number }[] }).servers.map(({ pid }) => pid);
}

export function isAlive(pid: number): boolean {
  try {
    return !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}
