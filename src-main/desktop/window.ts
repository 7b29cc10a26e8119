import { BrowserWindow, nativeTheme } from 'electron';
import { denyNavigation } from './permissions.ts';
import { readWindowState, writeWindowState } from './window-state.ts';

const TOP_BAR_HEIGHT = 43;
/** The maximum number of reloads of a crashed page per minute. After a further crash, the page is not reloaded. */
const RELOADS_PER_MINUTE = 3;

interface WindowOptions {
  preload: string;
  stateFile: string;
  icon: string;
  /**
   * Which title bar the window has. `page`: the top bar of Jetlab's page serves as the title bar. `system`: the native
   * title bar. A page without a top bar needs the native one, or the user could not move the window.
   */
  titleBar: 'page' | 'system';
  /** Called when a page asks for the audience window, which follows the presenter's window. */
  openAudience: () => void;
}

/** Opens a sandboxed, isolated window at its last saved position. The window can show only the app's own pages. */
export function openWindow(options: WindowOptions): BrowserWindow {
  const state = readWindowState(options.stateFile);
  const window = new BrowserWindow({
    width: state.width,
    height: state.height,
    ...(state.x === undefined || state.y === undefined ? {} : { x: state.x, y: state.y }),
    minWidth: 1024,
    minHeight: 700,
    show: false,
    title: 'Jetlab',
    icon: options.icon,
    backgroundColor: nativeTheme.shouldUseDarkColors ? '#0d1011' : '#eceeed',
    ...(options.titleBar === 'page' ? { titleBarStyle: 'hidden', titleBarOverlay: overlayColours() } : {}),
    webPreferences: {
      preload: options.preload,
      contextIsolation: true,
      sandbox: true,
      nodeIntegration: false,
      webSecurity: true,
      webviewTag: false,
      spellcheck: false,
    },
  });
  // Shows the window at once and not on `ready-to-show`. A hidden window may never get that event on Wayland, or on
  // Windows with a title bar overlay.
  if (state.maximized) window.maximize();
  window.show();
  window.on('close', () => {
    writeWindowState(options.stateFile, { ...window.getNormalBounds(), maximized: window.isMaximized() });
  });
  const followTheme = (): void => {
    if (process.platform !== 'darwin' && !window.isDestroyed()) window.setTitleBarOverlay(overlayColours());
  };
  // Only a window with a title bar overlay follows the theme. Electron throws if overlay colours are set on any other
  // window.
  if (options.titleBar === 'page') nativeTheme.on('updated', followTheme);
  window.once('closed', () => nativeTheme.off('updated', followTheme));

  denyNavigation(window.webContents, options.openAudience);
  reloadAfterCrash(window);
  return window;
}

/** Reloads a page that has crashed. Saved data is not affected, because the host keeps it. */
function reloadAfterCrash(window: BrowserWindow): void {
  const crashes: number[] = [];
  window.webContents.on('render-process-gone', (_event, details) => {
    if (details.reason === 'clean-exit' || window.isDestroyed()) return;
    const now = Date.now();
    crashes.push(now);
    const recent = crashes.filter((at) => now - at < 60_000);
    if (recent.length > RELOADS_PER_MINUTE) return;
    // Deferred, because Chromium is still tearing down the old page during this event.
    setImmediate(() => window.isDestroyed() || window.webContents.reload());
  });
}

function overlayColours(): Electron.TitleBarOverlayOptions {
  return nativeTheme.shouldUseDarkColors
    ? { color: '#0d1011', symbolColor: '#b5c0c2', height: TOP_BAR_HEIGHT }
    : { color: '#eceeed', symbolColor: '#424d50', height: TOP_BAR_HEIGHT };
}
