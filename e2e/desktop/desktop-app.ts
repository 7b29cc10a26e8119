import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { _electron, expect, type ElectronApplication, type Locator, type Page } from '@playwright/test';
import type * as Electron from 'electron';
import type { Screen } from '../../scripts/desktop/screen.ts';
import { findElectron } from '../../scripts/launch/electron-program.ts';

const root = join(import.meta.dirname, '../..');

export interface Start {
  /** `null` on macOS and Windows, where the app opens on the user's own screen. */
  screen: Screen | null;
  env: Record<string, string | undefined>;
  args: string[];
  cwd?: string | undefined;
  reducedMotion?: 'reduce' | 'no-preference' | null | undefined;
}

const apps = new WeakMap<Page, DesktopApp>();

/** The built desktop app in Electron, with Chromium's sandbox. */
export class DesktopApp {
  /** What the app has written to stderr since Playwright has connected. */
  output = '';
  readonly ended: Promise<number | null>;
  readonly #electron: ElectronApplication;
  readonly #process: ChildProcess;
  readonly #start: Start;
  readonly #pages: Page[] = [];

  static async start(start: Start, actionTimeout: number): Promise<DesktopApp> {
    const { executablePath, args, ...options } = commandOf(start);
    const electron = await _electron.launch({
      executablePath,
      args: ['--require', join(import.meta.dirname, 'hold-ready.cjs'), ...args],
      ...options,
      chromiumSandbox: true,
      colorScheme: null,
      timeout: actionTimeout,
    });
    electron.context().setDefaultTimeout(actionTimeout);
    const app = new DesktopApp(electron, start);
    await electron.evaluate(() => (globalThis as unknown as { letAppStart(): void }).letAppStart());
    return app;
  }

  /** The app that shows a page; `undefined` for the page of a browser. */
  static of(page: Page): DesktopApp | undefined {
    return apps.get(page);
  }

  private constructor(electron: ElectronApplication, start: Start) {
    this.#electron = electron;
    this.#process = electron.process();
    this.#start = start;
    this.ended = once(electron.process(), 'exit').then(([code]) => code as number | null);
    electron.process().stderr?.on('data', (part: Buffer) => (this.output += part.toString()));
    const add = (page: Page): void => void (this.#pages.push(page), apps.set(page, this));
    electron.windows().forEach(add);
    electron.on('window', add);
  }

  /** Waits for a window, by the order in which they were opened. */
  async window(index = 0): Promise<Page> {
    while (this.#pages.length <= index) await this.#electron.waitForEvent('window');
    const page = this.#pages[index] as Page;
    await page.emulateMedia({ reducedMotion: this.#start.reducedMotion ?? null });
    // Chromium drops the keys that come before its first frame.
    await page.waitForFunction(() => performance.getEntriesByType('paint').length > 0);
    return page;
  }

  /** Runs a function in the main process. The function is sent as text, so it can use only its two arguments. */
  evaluate<R, A = null>(run: (electron: typeof Electron, arg: A) => R | Promise<R>, arg?: A): Promise<R> {
    return this.#electron.evaluate(run as never, (arg ?? null) as never);
  }

  /** Starts the program a second time, as a file manager does, and waits until that has handed over to this app. */
  async startAgain(...opened: string[]): Promise<void> {
    const { executablePath, args, ...options } = commandOf({
      ...this.#start,
      args: [...this.#start.args.slice(0, 2), ...opened],
    });
    await once(spawn(executablePath, args, { ...options, stdio: 'ignore' }), 'exit');
  }

  async resize(page: Page, size: { width: number; height: number }): Promise<void> {
    const window = await this.#electron.browserWindow(page);
    await window.evaluate((one: Electron.BrowserWindow, { width, height }) => one.setContentSize(width, height), size);
    await page.waitForFunction((width) => innerWidth === width, size.width);
  }

  /** The middle of an element on the screen, for the real mouse. */
  async placeOf(element: Locator): Promise<{ x: number; y: number }> {
    await element.hover();
    const window = await this.#electron.browserWindow(element.page());
    const { x, y } = await window.evaluate((one: Electron.BrowserWindow) => one.getContentBounds());
    const box = await element.boundingBox();
    if (box === null) throw new Error('The element is not visible');
    return { x: x + box.x + box.width / 2, y: y + box.y + box.height / 2 };
  }

  /** Does something that opens the system's dialog for saving, accepts the name that it offers, and returns the path. */
  async save(ask: () => Promise<unknown>, folder: string): Promise<string> {
    const { screen } = this.#start;
    await mkdir(folder, { recursive: true });
    if (screen === null) {
      await this.evaluate(({ dialog }) => {
        dialog.showSaveDialog = (...args: unknown[]) => {
          const filePath = ((globalThis as Saving).savedAs = (args.at(-1) as { defaultPath: string }).defaultPath);
          return Promise.resolve({ canceled: false, filePath });
        };
      });
      await ask();
      await expect.poll(() => this.evaluate(() => (globalThis as Saving).savedAs)).toBeDefined();
      return this.evaluate(() => (globalThis as Saving).savedAs ?? '');
    }
    await ask();
    // The dialog opens when the file is made, and an animation takes minutes on a busy machine.
    const title = await screen.focused(/^Save /, { withinMs: 300_000 });
    await expect(async () => {
      await screen.press('alt+s');
      await expect.poll(() => screen.windows('^Save '), { timeout: 3_000 }).toEqual([]);
    }).toPass();
    return join(folder, title.slice('Save '.length));
  }

  /** Saves a picture of the focused window, with the buttons that the system draws. */
  async photograph(file: string): Promise<void> {
    const { screen } = this.#start;
    await screen?.photograph(file, await screen.run('xdotool', 'getactivewindow'));
  }

  /** Ends the app if it still runs, without a question. */
  async quit(): Promise<void> {
    this.#process.kill('SIGTERM');
    await this.ended;
  }
}

interface Saving {
  savedAs?: string;
}

export function commandOf({ screen, env, args, cwd = root }: Start) {
  const executablePath = findElectron(root);
  if (executablePath === null) throw new Error('Electron is not installed');
  const all = Object.entries({ ...process.env, ...screen?.env, ...env }).filter(([, value]) => value !== undefined);
  return { executablePath, args: [root, ...args], cwd, env: Object.fromEntries(all) as Record<string, string> };
}
