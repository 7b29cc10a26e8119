import type { BrowserWindow } from 'electron';
import {
  FAILURE_PARAMETER,
  WINDOW_FAILURES,
  WINDOW_LINES,
  type WindowFailure,
} from '#features/settings/contract/window-failure.ts';
import { passUrl } from '#platform/control/pass.ts';
import { openBrowser } from '#platform/pages/open-browser.ts';
import { AppLog } from '#platform/workspace/app-log.ts';
import { workspaceFiles, type WorkspaceFiles } from '#platform/workspace/paths.ts';
import { pageUrl, readRunFile } from '#platform/workspace/run-file.ts';
import { showBox } from './message-box.ts';

/** Offers Jetlab in the web browser when a window has given up. The host serves the same pages on loopback. */
export class BrowserOffer {
  /** Whether Jetlab has opened a browser tab. That tab may still need the app's host. */
  hasOpened = false;
  readonly #files: WorkspaceFiles;
  readonly #hostStarted: Promise<unknown>;
  readonly #asking = new WeakMap<BrowserWindow, AbortController>();

  constructor(workspaceDir: string, hostStarted: Promise<unknown>) {
    this.#files = workspaceFiles(workspaceDir);
    this.#hostStarted = hostStarted;
  }

  /** Asks what to do about the window. It asks again only after the window has had its page, or was told to try again. */
  async ask(window: BrowserWindow, failure: WindowFailure): Promise<void> {
    if (this.#asking.has(window)) return;
    const asking = new AbortController();
    this.#asking.set(window, asking);
    this.#note(`${WINDOW_LINES.gaveUp}: ${WINDOW_FAILURES[failure]}.`);
    // A page that has crashed or could not be loaded does not come by waiting.
    const choices = [
      ...(failure === 'crashed' || failure === 'load-failed' ? [] : ['Wait']),
      'Try again',
      ...(this.hasOpened ? [] : ['Open in the browser']),
    ];
    const { response } = await showBox(window, {
      type: 'warning',
      message: 'This window cannot show Jetlab',
      detail: `The reason: ${WINDOW_FAILURES[failure]}. The cluster keeps running, and your browser can show the same screens.`,
      buttons: choices,
      cancelId: 0,
      defaultId: choices.length - 1,
      signal: asking.signal,
    });
    if (choices[response] === 'Open in the browser') return this.open(failure);
    if (choices[response] !== 'Try again' || window.isDestroyed()) return;
    this.#asking.delete(window);
    // A page that hangs does not follow a reload.
    if (failure === 'unresponsive') window.webContents.forcefullyCrashRenderer();
    else window.webContents.reload();
  }

  /** Call it when the window has its page after all. */
  withdraw(window: BrowserWindow): void {
    this.#asking.get(window)?.abort();
    this.#asking.delete(window);
  }

  /** Opens a tab, and gives the reason in the tab, in the terminal and in the log. */
  async open(failure: WindowFailure): Promise<void> {
    this.hasOpened = true;
    this.#note(`${WINDOW_LINES.inBrowser}: ${WINDOW_FAILURES[failure]}.`);
    await this.#hostStarted.catch(() => undefined);
    const run = readRunFile(this.#files.runFile);
    if (run === null) return console.error('The lab does not run any more. Start Jetlab with `jetlab open --web`.');
    // Print the URL only to a terminal, because it contains the access token. Without a terminal, the desktop
    // environment would write this output to the system log.
    if (process.stderr.isTTY || process.stdout.isTTY) console.error(`Jetlab is running at ${pageUrl(run)}`);
    openBrowser(`${passUrl(run)}&${FAILURE_PARAMETER}=${failure}`);
  }

  #note(line: string): void {
    console.error(line);
    new AppLog(this.#files.hostLog).write('warn', line);
  }
}
