import { dialog, type BrowserWindow } from 'electron';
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
import type { PageState } from './page-watchdog.ts';

/**
 * Opens Jetlab in the web browser when a desktop window fails to show its page. The host serves the same pages on
 * loopback.
 */
export class BrowserFallback {
  readonly #files: WorkspaceFiles;
  readonly #explanations = new WeakMap<BrowserWindow, AbortController>();
  #hasOpened = false;
  #lastFailure: WindowFailure | null = null;

  constructor(workspaceDir: string) {
    this.#files = workspaceFiles(workspaceDir);
  }

  /** Whether Jetlab has opened a browser tab. That tab may still need this process as its host. */
  get hasOpened(): boolean {
    return this.#hasOpened;
  }

  /**
   * Call this for each state change of a window's page. If the page has failed, this opens Jetlab in a browser tab. It
   * opens no second tab if one was already opened for this window, or at startup because Electron did not get ready in
   * time.
   */
  onPageState(window: BrowserWindow, state: PageState): void {
    this.#explanations.get(window)?.abort();
    if (state.at === 'shown') console.error(`${WINDOW_LINES.shown} (${state.characters} characters).`);
    if (state.at === 'covered') console.error(`${WINDOW_LINES.covered}.`);
    if (state.at !== 'failed') return;
    const hasTab = this.#explanations.has(window) || this.#lastFailure === 'not-ready';
    this.#lastFailure = state.failure;
    if (!hasTab) this.open(state.failure, state.detail);
    this.#explainIn(window, state.failure);
  }

  /** Opens a tab, and gives the reason in the tab, in the terminal and in the log. */
  open(failure: WindowFailure, detail?: string): void {
    const line = `${WINDOW_LINES.inBrowser}: ${WINDOW_FAILURES[failure]}${detail ? ` (${detail})` : ''}.`;
    console.error(line);
    new AppLog(this.#files.hostLog).write('warn', line);
    const run = readRunFile(this.#files.runFile);
    if (run === null) {
      console.error('The lab does not run any more. Start Jetlab with `jetlab open --web`.');
      return;
    }
    // Print the URL only to a terminal, because it contains the access token. Without a terminal, the desktop
    // environment would write this output to the system log.
    if (process.stderr.isTTY || process.stdout.isTTY) console.error(`Jetlab is running at ${pageUrl(run)}`);
    this.#hasOpened = true;
    this.#lastFailure = failure;
    openBrowser(`${passUrl(run)}&${FAILURE_PARAMETER}=${failure}`);
  }

  /**
   * Explains in a dialog why Jetlab has opened in the browser. An installed app has no terminal, and the browser may
   * open behind the empty window. The dialog closes when the page appears.
   */
  #explainIn(window: BrowserWindow, failure: WindowFailure): void {
    const explanation = new AbortController();
    this.#explanations.set(window, explanation);
    // A hidden window gets no dialog: on macOS it would block this process until the user answers it.
    if (!window.isVisible()) return;
    const answer = dialog.showMessageBox(window, {
      type: 'warning',
      message: 'Jetlab has opened in your browser',
      detail:
        `The reason: ${WINDOW_FAILURES[failure]}. The cluster keeps running if you close this window. ` +
        'To end it, quit Jetlab in the tray, or run `jetlab down`.',
      buttons: ['OK', 'Open the browser again'],
      cancelId: 0,
      noLink: true,
      signal: explanation.signal,
    });
    void answer.then(({ response }) => response === 1 && this.open(failure));
  }
}
