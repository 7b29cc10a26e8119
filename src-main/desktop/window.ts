import { BrowserWindow, nativeTheme } from 'electron';
import { showEditMenus } from './edit-menu.ts';
import { denyNavigation } from './permissions.ts';
import { readWindowState, stateBeside, writeWindowState } from './window-state.ts';
import { zoom } from './zoom.ts';

const TOP_BAR_HEIGHT = 43;

interface WindowOptions {
  /** `null` for a page that does not talk to the host. */
  preload: string | null;
  title: string;
  /** The window beside which this one opens, instead of at its saved position. */
  beside: BrowserWindow | null;
  stateFile: string;
  icon: string;
  /**
   * Which title bar the window has. `page`: the top bar of Jetlab's page serves as the title bar. `system`: the native
   * title bar. A page without a top bar needs the native one, or the user could not move the window.
   */
  titleBar: 'page' | 'system';
  /** Called when the page asks for a new window. */
  open: (url: string, name: string) => void;
}

/** Opens a sandboxed, isolated window at its last saved position. The window can show only the app's own pages. */
export function openWindow(options: WindowOptions): BrowserWindow {
  const state = options.beside ? stateBeside(options.beside.getNormalBounds()) : readWindowState(options.stateFile);
  const window = new BrowserWindow({
    width: state.width,
    height: state.height,
    ...(state.x === undefined || state.y === undefined ? {} : { x: state.x, y: state.y }),
    minWidth: 1024,
    minHeight: 700,
    show: false,
    title: options.title,
    icon: options.icon,
    backgroundColor: nativeTheme.shouldUseDarkColors ? '#0d1011' : '#eceeed',
    ...(options.titleBar === 'page'
      ? { titleBarStyle: 'hidden', titleBarOverlay: overlayColours() }
      : { autoHideMenuBar: true }),
    webPreferences: {
      ...(options.preload === null ? {} : { preload: options.preload }),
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

  denyNavigation(window.webContents, options.open);
  showEditMenus(window);
  // After Back, Chromium reports no new title, because that entry of the history has it already.
  window.webContents.on('did-navigate-in-page', () => window.setTitle(window.webContents.getTitle()));
  window.webContents.on('zoom-changed', (_event, direction) => zoom(window.webContents, direction));
  return window;
}

/** The buttons have no ground of their own, so that a dialog's backdrop darkens it with the rest of the top bar. */
function overlayColours(): Electron.TitleBarOverlayOptions {
  const [color, symbolColor] = nativeTheme.shouldUseDarkColors ? ['#0d101100', '#b5c0c2'] : ['#eceeed00', '#424d50'];
  return { color, symbolColor, height: TOP_BAR_HEIGHT };
}
