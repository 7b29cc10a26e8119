import { app, type BrowserWindow } from 'electron';
import type { UnsavedWork } from '#features/settings/contract/window.ts';
import { showBox } from './message-box.ts';

const MAX_LISTED = 8;

/**
 * Asks the user before a window loses unsaved work. The pages report such work to this class instead of using
 * `beforeunload`. With that event Electron would cancel the close silently, or need a synchronous dialog in
 * `will-prevent-unload`, which would block the host.
 */
export class UnsavedGuard {
  readonly #unsaved = new Map<BrowserWindow, readonly UnsavedWork[]>();
  #isOn = true;
  #isAsking = false;

  constructor() {
    app.on('before-quit', (event) => {
      const [window] = this.#unsaved.keys();
      if (!this.#isOn || window === undefined) return;
      event.preventDefault();
      void this.#ask(window, [...this.#unsaved.values()].flat(), 'Discard and quit').then((discards) => {
        if (!discards) return;
        this.turnOff();
        app.quit();
      });
    });
  }

  /**
   * Guards a window. Call this after the other `close` listeners are added: if one of them prevents the close, the user
   * is then not asked needlessly.
   */
  watch(window: BrowserWindow): void {
    const forget = (): void => void this.#unsaved.delete(window);
    window.webContents.on('did-navigate', forget);
    window.webContents.on('render-process-gone', forget);
    window.once('closed', forget);
    window.on('close', (event) => {
      const work = this.#unsaved.get(window);
      if (!this.#isOn || work === undefined || event.defaultPrevented) return;
      event.preventDefault();
      void this.#ask(window, work, 'Discard and close').then((discards) => {
        if (!discards || window.isDestroyed()) return;
        forget();
        window.close();
      });
    });
  }

  /** Records the unsaved work that this window's page reports, replacing the page's earlier report. */
  set(window: BrowserWindow, work: readonly UnsavedWork[]): void {
    if (work.length === 0) this.#unsaved.delete(window);
    else this.#unsaved.set(window, work);
  }

  /** Whether the window may reload or load another page. Asks the user first if unsaved work would be lost. */
  async confirmLoad(window: BrowserWindow): Promise<boolean> {
    const lost = this.#unsaved.get(window)?.filter(({ survivesReload }) => !survivesReload) ?? [];
    return lost.length === 0 || this.#ask(window, lost, 'Discard and continue');
  }

  /** Turns the guard off, for a shutdown that does not come from a window: a signal, or `jetlab down`. */
  turnOff(): void {
    this.#isOn = false;
  }

  async #ask(window: BrowserWindow, work: readonly UnsavedWork[], discard: string): Promise<boolean> {
    if (this.#isAsking) return false;
    this.#isAsking = true;
    const names = work.slice(0, MAX_LISTED).map(({ name }) => name);
    const more = work.length > MAX_LISTED ? [`and ${work.length - MAX_LISTED} more`] : [];
    try {
      // Shows the window first, because the tray can ask to quit while the window is minimized.
      window.show();
      const { response } = await showBox(window, {
        type: 'warning',
        message: 'Discard what is not saved?',
        detail: [...names, ...more].join('\n'),
        buttons: [discard, 'Cancel'],
        defaultId: 1,
        cancelId: 1,
      });
      return response === 0;
    } finally {
      this.#isAsking = false;
    }
  }
}
