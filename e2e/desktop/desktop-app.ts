import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { _electron, type BrowserContext, type Page } from '@playwright/test';
import type * as Electron from 'electron';
import { findElectron } from '../../scripts/launch/electron-program.ts';
import type { FromApp, ToApp } from './messages.ts';
import { withheldIn, type Withheld } from './withheld.ts';

const root = join(import.meta.dirname, '../..');
/**
 * The origin of the app's pages when the stand-in for Electron (./electron.ts) runs them. Only Electron itself can
 * serve `jetlab://app`.
 */
const ORIGIN = 'http://app.localhost';

interface Start {
  workspace: string;
  env: Record<string, string>;
  /** More arguments, such as a file to open. */
  args?: string[];
  /** If Electron is not installed, the app's windows are opened as pages of this browser context. */
  context: BrowserContext;
}

/**
 * The `electron` module as a test sees it in the main process. The stand-in for Electron adds `seen`, which records the
 * app's calls, and `release`.
 */
export type Main = typeof Electron & Pick<typeof import('./electron.ts'), 'seen' | 'release'>;

/** The built desktop app while a test uses it: in Electron, or in Node with the stand-in for Electron. */
export interface DesktopApp {
  /**
   * Waits for a window and returns its page. `index` counts the windows in the order in which they were opened, from 0.
   */
  window(index?: number): Promise<Page>;
  /** Runs a function in the main process. The function is sent as text, so it can use only its two arguments. */
  evaluate<R, A = null>(run: (electron: Main, arg: A) => R | Promise<R>, arg?: A): Promise<R>;
  /** The app's output, including the errors that it showed. */
  readonly output: string;
  /** The exit code of the app. */
  readonly ended: Promise<number | null>;
  /** Quits the app if it still runs. Like SIGTERM, this shows no confirmation dialog. */
  quit(): Promise<void>;
}

const program = findElectron(root);
/**
 * Whether Electron is installed. If not, tests use the stand-in in ./electron.ts. Only the stand-in records the app's
 * calls in `seen`.
 */
export const hasElectron = program !== null;

export async function startDesktop(start: Start): Promise<DesktopApp> {
  return program === null ? startStandIn(start) : startElectron(program, start);
}

/** What the stand-in for Electron runs: the Node executable (`execPath`) and the built main script (`main`). */
interface Build {
  execPath: string;
  main: string;
  onOutput?: (text: string) => void;
}

/** Starts the app with the stand-in for Electron, even if Electron is installed. */
export function startStandIn(
  start: Start,
  build: Build = { execPath: process.execPath, main: join(root, 'out/main/desktop.js') },
): DesktopApp {
  return new StandIn(start, build);
}

async function startElectron(executablePath: string, { workspace, env, args = [] }: Start): Promise<DesktopApp> {
  const electron = await _electron.launch({
    executablePath,
    args: [root, '--workspace', workspace, ...args],
    env: { ...(process.env as Record<string, string>), ...env },
  });
  const ended = once(electron.process(), 'exit').then(([code]) => code as number | null);
  const opened = [...electron.windows()];
  electron.on('window', (page) => opened.push(page));
  let output = '';
  electron.process().stderr?.on('data', (part: Buffer) => (output += part.toString()));
  return {
    ended,
    get output() {
      return output;
    },
    window: async (index = 0) => {
      while (opened.length <= index) await electron.waitForEvent('window');
      return opened[index] as Page;
    },
    evaluate: (run, arg) => electron.evaluate(run as never, (arg ?? null) as never),
    // Ignores errors, because the app may already have exited.
    quit: async () => {
      await electron.evaluate(() => void process.emit('SIGTERM')).catch(() => undefined);
      await electron.close().catch(() => undefined);
    },
  };
}

type Load = Extract<FromApp, { t: 'load' }>;

class StandIn implements DesktopApp {
  readonly ended: Promise<number | null>;
  output = '';
  readonly #context: BrowserContext;
  readonly #process: ChildProcess;
  readonly #pages = new Map<number, Page>();
  readonly #opened: PromiseWithResolvers<Page>[] = [];
  readonly #waiting = new Map<number, PromiseWithResolvers<never>>();
  readonly #frames = new Map<number, unknown[][]>();
  readonly #withheld: ReadonlySet<Withheld>;
  /** For each window whose page has crashed, what is needed to load it again. Playwright cannot reload such a page. */
  readonly #crashed = new Map<number, Load>();
  #loads = 0;
  #nextId = 1;

  constructor({ workspace, env, args = [], context }: Start, { execPath, main, onOutput }: Build) {
    this.#context = context;
    this.#withheld = withheldIn({ ...process.env, ...env });
    const answer = join(import.meta.dirname, 'answer-electron.ts');
    this.#process = fork(main, ['--workspace', workspace, ...args], {
      execPath,
      execArgv: ['--import', answer],
      env: { ...process.env, NODE_NO_WARNINGS: '1', ...env },
      serialization: 'advanced',
      stdio: ['ignore', 'inherit', 'pipe', 'ipc'],
    });
    this.#process.stderr?.on('data', (part: Buffer) => {
      this.output += part.toString();
      onOutput?.(part.toString());
    });
    this.ended = once(this.#process, 'exit').then(([code]) => code as number | null);
    this.#process.on('message', (message: FromApp) => void this.#take(message));
    void this.ended.then(() => {
      for (const { reject } of this.#waiting.values()) reject(new Error('The app has ended'));
    });
  }

  window(index = 0): Promise<Page> {
    return (this.#opened[index] ??= Promise.withResolvers()).promise;
  }

  evaluate<R, A = null>(run: (electron: Main, arg: A) => R | Promise<R>, arg?: A): Promise<R> {
    return this.#ask((id) => ({ t: 'evaluate', id, source: String(run), arg: arg ?? null }));
  }

  async quit(): Promise<void> {
    // Asks the app to quit with a message. `disconnect()` is not reliable: Node never closes the IPC channel if part of
    // a message has just arrived.
    this.#notify({ t: 'quit' });
    await this.ended;
  }

  #notify(message: ToApp): void {
    // Ignores a send error: the app may have exited already, which `ended` reports.
    this.#process.send(message, () => undefined);
  }

  #ask<T>(question: (id: number) => ToApp): Promise<T> {
    const id = this.#nextId++;
    const answer = Promise.withResolvers<never>();
    this.#waiting.set(id, answer);
    this.#notify(question(id));
    return answer.promise;
  }

  async #take(message: FromApp): Promise<void> {
    switch (message.t) {
      case 'load':
        return this.#load(message);
      case 'deliver':
        return this.#deliver(message.window, message.args);
      case 'press':
        return this.#pages.get(message.window)?.keyboard.press(message.keys);
      case 'reload': {
        const crashed = this.#crashed.get(message.window);
        this.#crashed.delete(message.window);
        await (crashed ? this.#load(crashed) : this.#pages.get(message.window)?.reload());
        return;
      }
      case 'close':
        return this.#pages.get(message.window)?.close();
      case 'page':
      case 'evaluated':
        this.#waiting.get(message.id)?.resolve(('value' in message ? message.value : message) as never);
        break;
      case 'failed':
        this.#waiting.get(message.id)?.reject(new Error(message.error));
        break;
    }
    this.#waiting.delete(message.id);
  }

  async #load(load: Load): Promise<void> {
    const { window, url, preload } = load;
    const index = this.#loads++;
    const page = await this.#context.newPage();
    this.#pages.set(window, page);
    page.on('crash', () => {
      this.#crashed.set(window, load);
      this.#notify({ t: 'crashed', window });
    });
    await page.route(`${ORIGIN}/**`, async (route) => {
      const request = route.request();
      const isNavigation = request.isNavigationRequest() && request.frame() === page.mainFrame();
      const isScript = request.resourceType() === 'script';
      if (this.#withheld.has('page') || (isScript && this.#withheld.has('scripts'))) return route.abort();
      const asked = request.url().replace(ORIGIN, 'jetlab://app');
      const question = (id: number): ToApp => ({ t: 'request', id, window, url: asked, isNavigation });
      const answer = await this.#ask<Extract<FromApp, { t: 'page' }>>(question).catch(() => null);
      // Aborts the request if the app gave no answer, which happens when a page still loads while the app exits.
      if (answer === null) return route.abort();
      if (isNavigation) this.#notify({ t: 'navigated', window });
      return route.fulfill({ status: answer.status, headers: answer.headers, body: Buffer.from(answer.body) });
    });
    await page.exposeBinding('toMainProcess', ({ frame }, channel: string, args: unknown[]) =>
      this.#notify({
        t: 'ipc',
        window,
        channel,
        args,
        url: frame.url().replace(ORIGIN, 'jetlab://app'),
        isMainFrame: frame === page.mainFrame(),
      }),
    );
    await page.exposeBinding('openWindow', ({ frame }, path: string, frameName: string) => {
      const url = new URL(path, frame.url()).href.replace(ORIGIN, 'jetlab://app');
      this.#notify({ t: 'window-open', window, url, frameName });
    });
    await page.addInitScript(preloaded(readFileSync(preload, 'utf8')));
    if (this.#withheld.has('frames')) await page.addInitScript('globalThis.requestAnimationFrame = () => 0');
    const response = await page.goto(url.replace('jetlab://app', ORIGIN), { timeout: 0 }).catch(() => null);
    this.#notify({ t: response === null ? 'load-failed' : 'loaded', window });
    (this.#opened[index] ??= Promise.withResolvers()).resolve(page);
  }

  /**
   * Delivers the main process's IPC messages (frames) to a page, in order. Frames that arrive during a delivery are
   * sent afterwards as one batch.
   */
  async #deliver(window: number, args: unknown[]): Promise<void> {
    const waiting = this.#frames.get(window);
    if (waiting !== undefined) {
      waiting.push(args);
      return;
    }
    const batch = [args];
    this.#frames.set(window, batch);
    while (batch.length > 0) {
      const next = batch.splice(0);
      // Ignores a failure: a page that reloads or closes does not need the frames, and a new page requests them again.
      await this.#pages
        .get(window)
        ?.evaluate((frames) => (globalThis as unknown as PageWithPreload).fromMainProcess?.(frames), next)
        .catch(() => undefined);
    }
    this.#frames.delete(window);
  }
}

interface PageWithPreload {
  fromMainProcess?: (frames: unknown[][]) => void;
}

/** Wraps the built preload script with fakes of `contextBridge` and `ipcRenderer`, so that it runs in a normal page. */
function preloaded(script: string): string {
  return `(() => {
    const listeners = new Set();
    globalThis.fromMainProcess = (frames) => {
      for (const args of frames) for (const listener of listeners) listener({}, ...args);
    };
    const electron = {
      contextBridge: { exposeInMainWorld: (name, value) => (globalThis[name] = value) },
      ipcRenderer: {
        send: (channel, ...args) => void globalThis.toMainProcess(channel, args),
        on: (_channel, listener) => listeners.add(listener),
        off: (_channel, listener) => listeners.delete(listener),
      },
    };
    globalThis.open = (url, name) => (globalThis.openWindow(url, name), null);
    ((require, process) => {
      ${script}
    })(() => electron, { platform: ${JSON.stringify(process.platform)} });
  })()`;
}
