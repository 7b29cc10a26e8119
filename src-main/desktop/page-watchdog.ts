import type { BrowserWindow } from 'electron';
import type { WindowFailure } from '#features/settings/contract/window-failure.ts';
import type { PageReport } from '#features/settings/contract/window.ts';

const POLL_MS = 250;
/** Chromium's error code for a page load that was replaced by another load. */
const ERR_ABORTED = -3;

export type PageState =
  | { at: 'loading' }
  /** The page has content, but the user has another window in front of it, so Chromium draws nothing. */
  | { at: 'covered' }
  | { at: 'shown'; characters: number }
  | { at: 'failed'; failure: WindowFailure; detail?: string };

/**
 * Detects whether a window really shows its page. It trusts only a report from the page's own script, because
 * Electron's load events can be missing, and also fire for an empty page. A page that appears after the timeout still
 * counts as shown.
 */
export class PageWatchdog {
  state: PageState = { at: 'loading' };
  readonly #window: BrowserWindow;
  readonly #timeoutMs: number;
  readonly #onChange: (state: PageState) => void;
  #report: PageReport | null = null;
  #poll: NodeJS.Timeout | undefined;

  constructor(window: BrowserWindow, timeoutMs: number, onChange: (state: PageState) => void) {
    this.#window = window;
    this.#timeoutMs = timeoutMs;
    this.#onChange = onChange;
    const contents = window.webContents;
    contents.on('did-navigate', () => {
      this.#report = null;
      this.#expectPage();
    });
    contents.on('did-fail-load', (_event, code, description, _url, isMainFrame) => {
      if (isMainFrame && code !== ERR_ABORTED) this.#lose('load-failed', description);
    });
    contents.on('render-process-gone', (_event, { reason }) => {
      if (reason !== 'clean-exit') this.#lose('crashed', reason);
    });
    // Fail at once, because Chromium sends `unresponsive` only after it has already waited for many seconds.
    contents.on('unresponsive', () => this.#set({ at: 'failed', failure: 'unresponsive' }));
    contents.on('responsive', () => this.#expectPage());
    window.once('closed', () => clearInterval(this.#poll));
    this.#expectPage();
  }

  /** Receives the page's report about itself. */
  report(report: PageReport): void {
    this.#report = report;
    if (report.state === 'uncovered') this.#expectPage();
    if (report.state === 'covered' && this.#isOnScreen()) this.#set({ at: 'covered' });
    this.#checkShown();
  }

  #expectPage(): void {
    clearInterval(this.#poll);
    // Counts polls instead of elapsed time, so that a stalled process or a sleeping computer does not cause a timeout.
    let pollsLeft = Math.ceil(this.#timeoutMs / POLL_MS);
    this.#poll = setInterval(() => {
      pollsLeft -= 1;
      if (!this.#checkShown() && pollsLeft === 0) this.#set(this.#stateAtTimeout());
    }, POLL_MS);
  }

  #checkShown(): boolean {
    const report = this.#report;
    if (report?.state !== 'drawn' || report.characters === 0 || !this.#isOnScreen()) return false;
    clearInterval(this.#poll);
    this.#set({ at: 'shown', characters: report.characters });
    return true;
  }

  #stateAtTimeout(): PageState {
    if (!this.#isOnScreen()) return { at: 'failed', failure: 'hidden' };
    return this.#report?.state === 'covered' ? { at: 'covered' } : { at: 'failed', failure: 'blank' };
  }

  #isOnScreen(): boolean {
    const window = this.#window;
    // On macOS, `isVisible` is also false if the user has hidden the app. The page then reports the state `covered`.
    const isHiddenByUser = process.platform === 'darwin' && this.#report?.state === 'covered';
    return !window.isDestroyed() && (window.isVisible() || window.isMinimized() || isHiddenByUser);
  }

  #lose(failure: WindowFailure, detail: string): void {
    this.#report = null;
    this.#set({ at: 'failed', failure, detail });
  }

  #set(state: PageState): void {
    if (state.at === this.state.at || this.#window.isDestroyed()) return;
    this.state = state;
    this.#onChange(state);
  }
}
