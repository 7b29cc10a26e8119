import { join } from 'node:path';
import { app, BrowserWindow } from 'electron';
import { WINDOW_LINES } from '#features/settings/contract/window-failure.ts';
import type { WindowAction } from '#features/settings/contract/window.ts';
import { manualPath } from '#platform/protocol/manual-path.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { APP_URL } from './app-protocol.ts';
import type { BrowserOffer } from './browser-offer.ts';
import type { ConnectedHost } from './host-process.ts';
import { LastWindow, type BrowserUse } from './last-window.ts';
import type { LaunchOptions } from './launch-options.ts';
import { openAtLogin, opensAtLogin } from './login-item.ts';
import { reasonOf, showBox } from './message-box.ts';
import { connectPages } from './page-line.ts';
import { UnsavedGuard } from './unsaved-guard.ts';
import { watchPage } from './watch-page.ts';
import { WindowPart, type AppOfWindow, type AppState } from './window-part.ts';
import { openWindow } from './window.ts';

/** The `window.open` name by which a page asks for the audience window of a presentation. */
const AUDIENCE_NAME = 'jetlab-audience';

/** The app's windows: any number of main windows, one for the audience of a presentation, and one for the manual. */
export class AppWindows implements AppOfWindow {
  state: AppState;
  readonly logsFolder: string;
  /**
   * Declared before `#last`, so that this guard's listeners run first: `#last` must see whether the guard has prevented
   * a quit.
   */
  readonly unsaved = new UnsavedGuard();
  readonly #browser: BrowserOffer;
  readonly #connected: Promise<ConnectedHost>;
  readonly #options: LaunchOptions;
  readonly #last = new LastWindow((window) => this.#browserUse(window));
  /** The windows that show Jetlab's screens. The one that had the focus last is at the end. */
  readonly #parts = new Map<BrowserWindow, WindowPart>();
  readonly #failed = new WeakSet<BrowserWindow>();
  #audience: BrowserWindow | null = null;
  #manual: BrowserWindow | null = null;

  constructor(connected: Promise<ConnectedHost>, options: LaunchOptions, browser: BrowserOffer) {
    this.#browser = browser;
    this.#connected = connected;
    this.#options = options;
    this.logsFolder = options.workspaceDir;
    this.state = {
      hasMenu: process.platform === 'darwin',
      endsCluster: true,
      opensAtLogin: opensAtLogin(options.again),
    };
  }

  useHost({ host, isOwn }: ConnectedHost): void {
    if (isOwn) this.#last.host = host;
    this.#change({ endsCluster: isOwn });
  }

  newWindow(beside: BrowserWindow | null, url = APP_URL): BrowserWindow {
    return this.#withScreens(this.#open(url, 'window.json', { titleBar: 'page', beside }));
  }

  /** Brings the main window that was used last to the front, and opens one if there is none. */
  show(): WindowPart {
    const window = [...this.#parts.keys()].findLast((one) => one !== this.#audience) ?? this.newWindow(null);
    bringToFront(window);
    return this.#parts.get(window) as WindowPart;
  }

  showManual(page: 'README' | 'CHANGELOG'): void {
    this.#showManualAt(new URL(manualPath(page), APP_URL).href);
  }

  openAtLogin(isOn: boolean): void {
    openAtLogin(isOn, this.#options.again);
    this.#change({ opensAtLogin: opensAtLogin(this.#options.again) });
  }

  /** Runs an action of the system's menu, which on macOS exists without a window. */
  runAction(action: WindowAction): void {
    const focused = BrowserWindow.getFocusedWindow();
    if (action === 'new-window' && this.#parts.size === 0) return void this.newWindow(null);
    const part = (focused && this.#parts.get(focused)) ?? this.show();
    part.run(action).catch((error: unknown) => showBox(focused, { type: 'warning', message: reasonOf(error) }));
  }

  /** Closes the focused window, for a keyboard shortcut. */
  closeFocused(): void {
    const window = BrowserWindow.getFocusedWindow();
    if (window !== null) void this.#last.close(window, 'running');
  }

  #change(change: Partial<AppState>): void {
    this.state = { ...this.state, ...change };
    for (const part of this.#parts.values()) part.refresh();
  }

  #browserUse(window: BrowserWindow): BrowserUse {
    if (!this.#browser.hasOpened) return 'none';
    return this.#failed.has(window) ? 'instead' : 'beside';
  }

  #open(url: string, stateFile: string, how: Partial<Parameters<typeof openWindow>[0]>): BrowserWindow {
    const { desktopDir, preload, rendererDir } = this.#options;
    const window = openWindow({
      preload,
      title: `Starting ${app.name}`,
      titleBar: 'system',
      beside: null,
      stateFile: join(desktopDir, stateFile),
      icon: join(rendererDir, 'icon.png'),
      open: (address, name) => {
        if (name === AUDIENCE_NAME) this.#openAudience();
        else if (new URL(address).pathname.startsWith(manualPath())) this.#showManualAt(address);
        else this.newWindow(window, address);
      },
      ...how,
    });
    this.#last.watch(window);
    // A failed load is only logged, because a page that reloads at once cancels its first load.
    window.loadURL(url).catch((error: unknown) => console.error(String(error)));
    return window;
  }

  #withScreens(window: BrowserWindow): BrowserWindow {
    const { workspaceDir, windowTimeoutMs } = this.#options;
    const isThere = watchPage(window, windowTimeoutMs, (failure) => {
      this.#failed.add(window);
      void this.#browser.ask(window, failure);
    });
    const recovered = (): void => {
      this.#failed.delete(window);
      this.#browser.withdraw(window);
    };
    const part = new WindowPart(window, this, ({ state, characters }) => {
      isThere();
      recovered();
      console.error(
        state === 'drawn' ? `${WINDOW_LINES.shown} (${characters} characters).` : `${WINDOW_LINES.covered}.`,
      );
    });
    window.webContents.on('responsive', recovered);
    this.#parts.set(window, part);
    window.on('focus', () => this.#parts.delete(window) && this.#parts.set(window, part));
    window.once('closed', () => this.#parts.delete(window));
    const { runFile } = workspaceFiles(workspaceDir);
    connectPages(window.webContents, { runFile, hostStarted: this.#connected, windowPart: part.host });
    this.unsaved.watch(window);
    return window;
  }

  /** Opens the audience window at its last position, for example on a projector, or brings it to the front. */
  #openAudience(): void {
    if (this.#audience !== null) return bringToFront(this.#audience);
    this.#audience = this.#withScreens(this.#open(`${APP_URL}cluster?view=audience`, 'audience-window.json', {}));
    this.#audience.once('closed', () => (this.#audience = null));
  }

  #showManualAt(url: string): void {
    if (this.#manual !== null) {
      void this.#manual.loadURL(url);
      return bringToFront(this.#manual);
    }
    this.#manual = this.#open(url, 'manual-window.json', { preload: null, title: 'Jetlab' });
    this.#manual.once('closed', () => (this.#manual = null));
  }
}

/** Restores, shows and focuses a window. `focus` alone does nothing for a hidden window. */
function bringToFront(window: BrowserWindow): void {
  if (window.isMinimized()) window.restore();
  window.show();
  window.focus();
}
