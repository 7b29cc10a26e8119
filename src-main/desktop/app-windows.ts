import { join } from 'node:path';
import { app, BrowserWindow, dialog } from 'electron';
import type { ValueOf } from '#features/contracts.ts';
import type { Opened, PageReport, WindowAction } from '#features/settings/contract/window.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { APP_URL } from './app-protocol.ts';
import type { BrowserFallback } from './browser-fallback.ts';
import type { DesktopHost } from './desktop-host.ts';
import { serveWindows } from './ipc-adapter.ts';
import { LastWindow, type BrowserUse } from './last-window.ts';
import type { LaunchOptions } from './launch-options.ts';
import { openAtLogin, opensAtLogin } from './login-item.ts';
import { readOpened } from './opened.ts';
import { PageWatchdog } from './page-watchdog.ts';
import { UnsavedGuard } from './unsaved-guard.ts';
import { runWindowAction, hostOfWindow, type AppOfWindow } from './window-part.ts';
import { openWindow } from './window.ts';

/** Opens and manages the app's windows: any number of main windows, and one for the audience of a presentation. */
export class AppWindows implements AppOfWindow {
  readonly value: Cell<NonNullable<ValueOf<'window.value'>>>;
  readonly logsFolder: string;
  /**
   * Declared before `#last`, so that this guard's listeners run first: `#last` must see whether the guard has prevented
   * a quit.
   */
  readonly unsaved = new UnsavedGuard();
  readonly #fallback: BrowserFallback;
  readonly #watchdogs = new WeakMap<BrowserWindow, PageWatchdog>();
  readonly #host: DesktopHost;
  readonly #options: LaunchOptions;
  readonly #pages = serveWindows();
  /**
   * Decides what closing the last window does to the cluster. `null` if the cluster belongs to another process, which
   * keeps it running anyway.
   */
  readonly #last: LastWindow | null;
  readonly #opened: Opened[] = [];
  #audience: BrowserWindow | null = null;

  constructor(host: DesktopHost, options: LaunchOptions, fallback: BrowserFallback) {
    this.#fallback = fallback;
    this.#host = host;
    this.#options = options;
    this.logsFolder = options.workspaceDir;
    this.value = new Cell({
      hasMenu: process.platform === 'darwin',
      endsCluster: host.isOwn,
      opensAtLogin: opensAtLogin(options.again),
      opened: 0,
    });
    this.#last = host.isOwn ? new LastWindow(host.host, (window) => this.#browserUse(window)) : null;
    if (this.#last === null) app.on('window-all-closed', () => app.quit());
    host.onConnection(this.#pages.reach);
  }

  newWindow(): BrowserWindow {
    return this.#openOn(APP_URL, 'window.json', 'page');
  }

  /**
   * Brings a main window to the front, and opens one if there is none. If the window has failed to show its page, opens
   * Jetlab in the browser again.
   */
  show(): BrowserWindow {
    const window =
      BrowserWindow.getAllWindows().find((browserWindow) => browserWindow !== this.#audience) ?? this.newWindow();
    bringToFront(window);
    const page = this.#watchdogs.get(window)?.state;
    if (page?.at === 'failed') this.#fallback.open(page.failure, page.detail);
    return window;
  }

  /** Queues a file or link that `readOpened` has read. A window's page takes it from the queue and opens it. */
  open(what: Opened): void {
    this.#opened.push(what);
    this.value.set({ ...this.value.value, opened: this.#opened.length });
  }

  /** Reads a file or a link, and passes it to a page. */
  async openFile(what: string): Promise<void> {
    try {
      this.open(await readOpened(what));
    } catch (error) {
      const detail = error instanceof Error ? error.message : String(error);
      await dialog.showMessageBox({ type: 'warning', message: `Jetlab cannot open ${what}`, detail });
    }
  }

  takeOpened(): Opened[] {
    const taken = this.#opened.splice(0);
    this.value.set({ ...this.value.value, opened: 0 });
    return taken;
  }

  reportPage(window: BrowserWindow, report: PageReport): void {
    this.#watchdogs.get(window)?.report(report);
  }

  openAtLogin(isOn: boolean): void {
    openAtLogin(isOn, this.#options.again);
    this.value.set({ ...this.value.value, opensAtLogin: opensAtLogin(this.#options.again) });
  }

  /** Runs an action of the system menu. */
  runAction(action: WindowAction): void {
    const focused = BrowserWindow.getFocusedWindow();
    // If no window has the focus, opens the new window directly. Otherwise `show` would open one window, and the action
    // a second one. This happens on macOS, where the menu exists without a window.
    if (action === 'new-window' && focused === null) this.newWindow();
    else void runWindowAction(focused ?? this.show(), action, this);
  }

  /** Closes the focused window, for a keyboard shortcut. */
  closeFocused(): void {
    const window = BrowserWindow.getFocusedWindow();
    if (window === null) return;
    if (this.#last === null) window.close();
    else void this.#last.close(window, 'running');
  }

  /** Stops handling the IPC requests of the windows. */
  end(): void {
    this.#pages.close();
  }

  #browserUse(window: BrowserWindow): BrowserUse {
    if (!this.#fallback.hasOpened) return 'none';
    return this.#watchdogs.get(window)?.state.at === 'shown' ? 'beside' : 'instead';
  }

  #openOn(url: string, stateFile: string, titleBar: 'page' | 'system'): BrowserWindow {
    const { desktopDir, preload, rendererDir, windowTimeoutMs } = this.#options;
    const window = openWindow({
      preload,
      titleBar,
      stateFile: join(desktopDir, stateFile),
      icon: join(rendererDir, 'icon.png'),
      openAudience: () => this.#openAudience(),
    });
    const { host, hostOf } = this.#host;
    this.#pages.attach(window.webContents, (target) =>
      hostOfWindow(target === undefined ? host : hostOf(target), window, this),
    );
    this.#last?.watch(window);
    this.unsaved.watch(window);
    const watchdog = new PageWatchdog(window, windowTimeoutMs, (state) => this.#fallback.onPageState(window, state));
    this.#watchdogs.set(window, watchdog);
    // A failed load is only logged, because a page that reloads at once cancels its first load.
    window.loadURL(url).catch((error: unknown) => console.error(String(error)));
    return window;
  }

  /**
   * Opens the audience window at its last position, for example on a projector. If it is already open, brings it to the
   * front.
   */
  #openAudience(): void {
    if (this.#audience !== null) return bringToFront(this.#audience);
    this.#audience = this.#openOn(`${APP_URL}cluster?view=audience`, 'audience-window.json', 'system');
    this.#audience.once('closed', () => (this.#audience = null));
  }
}

/** Restores, shows and focuses a window. `focus` alone does nothing for a hidden window. */
function bringToFront(window: BrowserWindow): void {
  if (window.isMinimized()) window.restore();
  window.show();
  window.focus();
}
