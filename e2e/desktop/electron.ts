import { EventEmitter } from 'node:events';
import { mkdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { runInThisContext } from 'node:vm';
import type * as Electron from 'electron';
import type { FromApp, ToApp } from './messages.ts';
import { withheldIn, type Withheld } from './withheld.ts';

/*
 * Replaces the `electron` module if Electron is not installed. The built main process runs in Node, its windows are
 * pages of the test's Chromium, and the two processes exchange structured clones. Signatures are checked against
 * electron.d.ts.
 *
 *     built main process ── this module ══ Node's IPC ══ desktop-app.ts ── page with the built preload script
 *
 * It has no title bar, no menu on screen, no sandbox and no permissions of its own. `seen` records what the app passed
 * to Electron's API, so that tests can check it. withheld.ts lists the events and responses that tests can suppress.
 */
export const seen = {
  schemes: [] as Electron.CustomScheme[],
  /** The request handler of each URL scheme. */
  pages: new Map<string, (request: Request) => Response | Promise<Response>>(),
  paths: {} as Record<string, string>,
  windows: [] as Electron.BrowserWindowConstructorOptions[],
  trays: [] as StandInTray[],
  notifications: [] as StandInNotification[],
  opened: [] as string[],
  blockers: new Set<number>(),
  relaunched: [] as (Electron.RelaunchOptions | undefined)[],
  about: {} as Electron.AboutPanelOptionsOptions,
  protocols: [] as string[],
  appId: null as string | null,
  permissionRequest: null as Parameters<Electron.Session['setPermissionRequestHandler']>[0],
  permissionCheck: null as Parameters<Electron.Session['setPermissionCheckHandler']>[0],
};

const windows: StandInWindow[] = [];

const withheld = withheldIn(process.env);
const released = Promise.withResolvers<void>();

/**
 * Ends the delay that a test has set up with `ready` or `answer` (see withheld.ts). Tests use such a delay to simulate
 * a slow machine.
 */
export const release = (): void => released.resolve();

function emitUnlessWithheld(emitter: EventEmitter | undefined, name: Withheld, ...args: unknown[]): void {
  if (!withheld.has(name)) emitter?.emit(name, {}, ...args);
}

/** The `resources` folder of a packed app. If it is set, the app counts as packaged. */
const resourcesPath = process.env['STAND_IN_RESOURCES'];
if (resourcesPath !== undefined) Object.assign(process, { resourcesPath });

function tell(message: FromApp): void {
  if (process.connected) process.send?.(message);
}

/** Emits a cancellable event. Returns true if no listener prevented it. */
function emitCancellable(emitter: EventEmitter, name: string): boolean {
  const event = new Event(name, { cancelable: true });
  emitter.emit(name, event);
  return !event.defaultPrevented;
}

type UsedOfApp =
  | 'exit'
  | 'getLoginItemSettings'
  | 'getVersion'
  | 'isPackaged'
  | 'quit'
  | 'relaunch'
  | 'requestSingleInstanceLock'
  | 'setAboutPanelOptions'
  | 'setAppUserModelId'
  | 'setAsDefaultProtocolClient'
  | 'setLoginItemSettings'
  | 'setPath'
  | 'showAboutPanel'
  | 'whenReady';

class StandInApp extends EventEmitter implements Pick<Electron.App, UsedOfApp> {
  readonly isPackaged = resourcesPath !== undefined;
  #isQuitting = false;

  getVersion = (): string => '0.0.0';
  whenReady = (): Promise<void> => (withheld.has('ready') ? released.promise : Promise.resolve());
  setPath = (name: string, path: string): void => void (seen.paths[name] = path);
  /** Returns false if the `userData` folder cannot be created, as Electron does. Takes no real lock. */
  requestSingleInstanceLock = (_data?: Record<string, unknown>): boolean => {
    try {
      mkdirSync(seen.paths['userData'] ?? '', { recursive: true });
      return true;
    } catch {
      return false;
    }
  };
  relaunch = (options?: Electron.RelaunchOptions): void => void seen.relaunched.push(options);
  setAboutPanelOptions = (options: Electron.AboutPanelOptionsOptions): void => void (seen.about = options);
  setAppUserModelId = (id: string): void => void (seen.appId = id);
  showAboutPanel = (): void => void seen.opened.push('about');
  setAsDefaultProtocolClient = (protocol: string): boolean => seen.protocols.push(protocol) > 0;
  getLoginItemSettings = (): Electron.LoginItemSettings =>
    ({ openAtLogin: false }) satisfies Partial<Electron.LoginItemSettings> as Electron.LoginItemSettings;
  setLoginItemSettings = (): void => undefined;

  /**
   * Closes the windows and then quits. A window can cancel the quit, and so can a listener of `before-quit` or
   * `will-quit`.
   */
  quit = (): void => {
    if (this.#isQuitting) return;
    this.#isQuitting = emitCancellable(this, 'before-quit');
    if (!this.#isQuitting) return;
    for (const window of Array.from(windows)) window.close();
    if (windows.length > 0) this.#isQuitting = false;
    else this.allClosed();
  };
  exit = (code = 0): never => process.exit(code);

  allClosed(): void {
    if (!this.#isQuitting) {
      this.emit('window-all-closed');
      return;
    }
    if (emitCancellable(this, 'will-quit')) {
      this.emit('quit');
      this.exit();
    }
    this.#isQuitting = false;
  }

  get isQuitting(): boolean {
    return this.#isQuitting;
  }
}
export const app = new StandInApp();

let nextId = 1;

type UsedOfContents =
  | 'getZoomLevel'
  | 'id'
  | 'isDestroyed'
  | 'reload'
  | 'send'
  | 'sendInputEvent'
  | 'setWindowOpenHandler'
  | 'setZoomLevel'
  | 'toggleDevTools';

class StandInContents extends EventEmitter implements Pick<Electron.WebContents, UsedOfContents> {
  readonly id = nextId++;
  isGone = false;
  windowOpenHandler: Parameters<Electron.WebContents['setWindowOpenHandler']>[0] | null = null;
  #zoom = 0;

  isDestroyed = (): boolean => this.isGone;
  getZoomLevel = (): number => this.#zoom;
  setZoomLevel = (level: number): void => void (this.#zoom = level);
  toggleDevTools = (): void => void seen.opened.push('developer tools');
  reload = (): void => tell({ t: 'reload', window: this.id });
  send = (_channel: string, ...args: unknown[]): void => tell({ t: 'deliver', window: this.id, args });
  sendInputEvent = (event: Parameters<Electron.WebContents['sendInputEvent']>[0]): void => {
    if (event.type !== 'keyDown' || !('keyCode' in event)) return;
    const held = (event.modifiers ?? []).map((name) => (name === 'control' ? 'Control' : 'Meta'));
    tell({ t: 'press', window: this.id, keys: [...held, event.keyCode].join('+') });
  };
  setWindowOpenHandler = (handler: Parameters<Electron.WebContents['setWindowOpenHandler']>[0]): void => {
    this.windowOpenHandler = handler;
  };
}

type UsedOfWindow =
  | 'close'
  | 'destroy'
  | 'focus'
  | 'getNormalBounds'
  | 'isDestroyed'
  | 'isFullScreen'
  | 'isMaximized'
  | 'isMinimized'
  | 'isVisible'
  | 'hide'
  | 'loadURL'
  | 'maximize'
  | 'restore'
  | 'setFullScreen'
  | 'setTitleBarOverlay'
  | 'show';

class StandInWindow extends EventEmitter implements Pick<Electron.BrowserWindow, UsedOfWindow> {
  readonly webContents = new StandInContents();
  readonly #preload: string;
  readonly #hasOverlay: boolean;
  #isFullScreen = false;
  #isVisible = false;

  constructor(options: Electron.BrowserWindowConstructorOptions) {
    super();
    this.#preload = options.webPreferences?.preload ?? '';
    this.#hasOverlay = Boolean(options.titleBarOverlay);
    if (options.show !== false) this.show();
    seen.windows.push(options);
    windows.push(this);
  }

  static getAllWindows: typeof Electron.BrowserWindow.getAllWindows = () =>
    [...windows] as unknown as Electron.BrowserWindow[];
  static getFocusedWindow: typeof Electron.BrowserWindow.getFocusedWindow = () =>
    (windows.at(-1) ?? null) as unknown as Electron.BrowserWindow | null;

  loadURL = (url: string): Promise<void> => {
    tell({ t: 'load', window: this.webContents.id, url, preload: this.#preload });
    return Promise.resolve();
  };
  close = (): void => {
    if (emitCancellable(this, 'close')) this.destroy();
  };
  destroy = (): void => {
    const at = windows.indexOf(this);
    if (at === -1) return;
    windows.splice(at, 1);
    tell({ t: 'close', window: this.webContents.id });
    this.webContents.isGone = true;
    this.webContents.emit('destroyed');
    this.emit('closed');
    if (windows.length === 0 && !app.isQuitting) app.allClosed();
  };
  isDestroyed = (): boolean => this.webContents.isGone;
  isMinimized = (): boolean => false;
  isMaximized = (): boolean => false;
  isFullScreen = (): boolean => this.#isFullScreen;
  setFullScreen = (isFullScreen: boolean): void => {
    this.#isFullScreen = isFullScreen;
    this.emit(isFullScreen ? 'enter-full-screen' : 'leave-full-screen');
  };
  restore = (): void => undefined;
  maximize = (): void => undefined;
  isVisible = (): boolean => this.#isVisible;
  show = (): void => void (this.#isVisible = !withheld.has('show'));
  hide = (): void => void (this.#isVisible = false);
  focus = (): void => {
    if (!this.#isVisible) return;
    this.emit('focus');
    app.emit('browser-window-focus', {}, this);
  };
  getNormalBounds = (): Electron.Rectangle => ({ x: 10, y: 20, width: 1200, height: 800 });
  setTitleBarOverlay = (): void => {
    if (!this.#hasOverlay) throw new Error('The window has no title bar overlay');
  };
}
export { StandInWindow as BrowserWindow };

type Handler = (request: Request) => Response | Promise<Response>;

export const protocol = {
  registerSchemesAsPrivileged: (schemes: Electron.CustomScheme[]): void => void seen.schemes.push(...schemes),
  handle: (scheme: string, handler: Handler): void => void seen.pages.set(scheme, handler),
} satisfies Pick<Electron.Protocol, 'registerSchemesAsPrivileged' | 'handle'>;

export const net = {
  fetch: async (url: string | Request): Promise<Response> => new Response(await readFile(fileURLToPath(String(url)))),
} satisfies Pick<Electron.Net, 'fetch'>;

type UsedOfSession = 'setPermissionRequestHandler' | 'setPermissionCheckHandler' | 'setDevicePermissionHandler';

class StandInSession extends EventEmitter implements Pick<Electron.Session, UsedOfSession> {
  setPermissionRequestHandler: Electron.Session['setPermissionRequestHandler'] = (handler) =>
    void (seen.permissionRequest = handler);
  setPermissionCheckHandler: Electron.Session['setPermissionCheckHandler'] = (handler) =>
    void (seen.permissionCheck = handler);
  setDevicePermissionHandler = (): void => undefined;
}
export const session = { defaultSession: new StandInSession() };

export const ipcMain = new EventEmitter() satisfies Record<keyof Pick<Electron.IpcMain, 'on' | 'off'>, unknown>;

interface StandInMenu {
  items: { label: string; role: string | null; click: () => void; submenu: StandInMenu | null }[];
}
let applicationMenu: StandInMenu | null = null;

export const Menu = {
  buildFromTemplate: (template: Electron.MenuItemConstructorOptions[]): StandInMenu => ({
    items: template.map((entry) => ({
      label: entry.label ?? '',
      role: entry.role ?? null,
      click: () => entry.click?.(null as never, undefined, null as never),
      submenu: Array.isArray(entry.submenu) ? Menu.buildFromTemplate(entry.submenu) : null,
    })),
  }),
  setApplicationMenu: (menu: StandInMenu | null): void => void (applicationMenu = menu),
  getApplicationMenu: (): StandInMenu | null => applicationMenu,
} satisfies Record<
  keyof Pick<typeof Electron.Menu, 'buildFromTemplate' | 'setApplicationMenu' | 'getApplicationMenu'>,
  unknown
>;

class StandInTray extends EventEmitter {
  toolTip = '';
  menu: StandInMenu | null = null;

  constructor(_image: unknown) {
    super();
    seen.trays.push(this);
  }

  setImage = (): void => undefined;
  setToolTip = (toolTip: string): void => void (this.toolTip = toolTip);
  setContextMenu = (menu: StandInMenu | null): void => void (this.menu = menu);
  destroy = (): void => undefined;
}
export { StandInTray as Tray };

class StandInNotification extends EventEmitter {
  static isSupported = (): boolean => true;
  readonly title: string | undefined;
  readonly body: string | undefined;

  constructor({ title, body }: Electron.NotificationConstructorOptions) {
    super();
    this.title = title;
    this.body = body;
  }

  show = (): void => void seen.notifications.push(this);
}
export { StandInNotification as Notification };

export const nativeImage = {
  createFromBuffer: (buffer: Buffer) => ({ buffer, setTemplateImage: (): void => undefined }),
} satisfies Record<keyof Pick<typeof Electron.nativeImage, 'createFromBuffer'>, unknown>;

/** A test replaces `showMessageBox` to answer a dialog. By default, every dialog is cancelled. */
export const dialog = {
  /** Writes to standard error, as Electron does while there is no window system. */
  showErrorBox: (title: string, content: string): void => console.error(`${title}\n${content}`),
  showMessageBox: (...args: unknown[]): Promise<Electron.MessageBoxReturnValue> => {
    const options = args.at(-1) as Electron.MessageBoxOptions;
    return Promise.resolve({ response: options.cancelId ?? 0, checkboxChecked: false });
  },
} satisfies Pick<Electron.Dialog, 'showErrorBox' | 'showMessageBox'>;

export const shell = {
  openPath: (path: string): Promise<string> => {
    seen.opened.push(path);
    return Promise.resolve('');
  },
} satisfies Pick<Electron.Shell, 'openPath'>;

export const powerMonitor = new EventEmitter() satisfies Record<keyof Pick<Electron.PowerMonitor, 'on'>, unknown>;

export const powerSaveBlocker = {
  start: (): number => {
    const id = nextId++;
    seen.blockers.add(id);
    return id;
  },
  stop: (id: number): boolean => seen.blockers.delete(id),
} satisfies Pick<Electron.PowerSaveBlocker, 'start' | 'stop'>;

class StandInTheme extends EventEmitter implements Pick<Electron.NativeTheme, 'shouldUseDarkColors' | 'themeSource'> {
  shouldUseDarkColors = false;
  themeSource: Electron.NativeTheme['themeSource'] = 'system';
}
export const nativeTheme = new StandInTheme();

export const screen = {
  getAllDisplays: () => [{ workArea: { x: 0, y: 0, width: 1920, height: 1080 } }],
} satisfies { getAllDisplays(): { workArea: Electron.Rectangle }[] };

process.on('message', (message: ToApp) => void answer(message));
// The test process has disconnected: quit as on a signal.
process.on('disconnect', endAsBySignal);

/** Quits as SIGTERM does, without a confirmation dialog. Calls `app.quit()` if the app has no signal listener yet. */
function endAsBySignal(): void {
  if (!process.emit('SIGTERM')) app.quit();
}

async function answer(message: ToApp): Promise<void> {
  const window = 'window' in message ? windows.find((window) => window.webContents.id === message.window) : undefined;
  switch (message.t) {
    case 'request': {
      if (message.isNavigation) {
        window?.webContents.emit('did-start-navigation', { isMainFrame: true, isSameDocument: false });
      }
      if (withheld.has('answer')) await released.promise;
      const handler = seen.pages.get(new URL(message.url).protocol.slice(0, -1));
      const response = (await handler?.(new Request(message.url))) ?? new Response(null, { status: 404 });
      const body = new Uint8Array(await response.arrayBuffer());
      tell({ t: 'page', id: message.id, status: response.status, headers: Object.fromEntries(response.headers), body });
      return;
    }
    case 'quit':
      endAsBySignal();
      return;
    case 'loaded':
      emitUnlessWithheld(window?.webContents, 'did-finish-load');
      emitUnlessWithheld(window, 'ready-to-show');
      return;
    case 'navigated':
      emitUnlessWithheld(window?.webContents, 'did-navigate');
      return;
    case 'load-failed':
      emitUnlessWithheld(window?.webContents, 'did-fail-load', -2, 'ERR_FAILED', 'jetlab://app/', true);
      return;
    case 'crashed':
      emitUnlessWithheld(window?.webContents, 'render-process-gone', { reason: 'crashed', exitCode: 139 });
      return;
    case 'window-open':
      // The handler's result is ignored: the app either creates a window itself or opens none.
      window?.webContents.windowOpenHandler?.({ ...message, features: '', disposition: 'new-window' } as never);
      return;
    case 'ipc': {
      const senderFrame = { url: message.url, parent: message.isMainFrame ? null : {} };
      ipcMain.emit(message.channel, { sender: window?.webContents, senderFrame }, ...message.args);
      return;
    }
    case 'evaluate':
      try {
        // Runs a test's function, as Playwright does in Electron's own main process.
        const run = runInThisContext(`(${message.source})`) as (electron: unknown, arg: unknown) => unknown;
        const value = await run(await import('./electron.ts'), message.arg);
        tell({ t: 'evaluated', id: message.id, value });
      } catch (error) {
        tell({
          t: 'failed',
          id: message.id,
          error: error instanceof Error ? (error.stack ?? error.message) : String(error),
        });
      }
  }
}
