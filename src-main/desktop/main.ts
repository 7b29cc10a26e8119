import { setTimeout as delay } from 'node:timers/promises';
import { app, dialog, nativeTheme, session } from 'electron';
import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { version } from '#core/version.ts';
import type { Host } from '#features/contracts.ts';
import type { Alert } from '#features/health/model/alert.ts';
import { ensureWritableFolder } from '#platform/workspace/folder.ts';
import { prepareProcess } from '#platform/workspace/prepare-process.ts';
import { showAlerts } from './alerts.ts';
import { registerAppScheme, serveAppPages } from './app-protocol.ts';
import { AppWindows } from './app-windows.ts';
import { BrowserFallback } from './browser-fallback.ts';
import { openHost, type DesktopHost } from './desktop-host.ts';
import { endCleanly } from './end-cleanly.ts';
import { readLaunchOptions, type LaunchOptions } from './launch-options.ts';
import { installMenu } from './menu.ts';
import { denyPermissions } from './permissions.ts';
import { onSleep, stayAwakeForRuns } from './power.ts';
import { showTray } from './tray.ts';

/**
 * The entry point of the desktop app. It finds the workspace from the launch options, and allows one instance of the
 * app for each workspace. It starts a host, or connects to the host that already runs for this workspace. Then it sets
 * up the `jetlab://app` pages, the permissions, the menu, the tray and the windows.
 *
 * Windows send their requests over IPC. Requests about the window itself are handled in the app, and all others go to
 * the host. If a window fails to show its page, Jetlab opens the same host in the browser.
 */
prepareProcess();
// Ignores write errors on stderr, because the launcher that reads it may exit before the app does.
process.stderr.on('error', () => undefined);
const options = launchOptionsOrExit();

/** Must match `appId` in electron-builder.yml. */
const APP_ID = 'io.jetlab.desktop';
/** Files and links to open as soon as there is a window. */
const openedEarly = [...options.opened];
/** Brings the app to the front and opens these files and links. Until there is a window, it only queues them. */
let show = (opened: readonly string[]): void => void openedEarly.push(...opened);

registerAppScheme();
// macOS passes files and links with these events, even before the app is ready. Other systems pass both as arguments.
app.on('open-file', (event, path) => {
  event.preventDefault();
  show([path]);
});
app.on('open-url', (event, url) => {
  event.preventDefault();
  show([url]);
});
app.on('second-instance', (_event, _argv, _folder, data) => show((data as { opened: string[] }).opened));
app.on('activate', () => show([]));
void start().catch(failed);

async function start(): Promise<void> {
  try {
    ensureWritableFolder(options.desktopDir);
  } catch (error) {
    // Reports an unwritable user data folder here. Electron would conclude that another instance has locked the folder,
    // and exit silently.
    await app.whenReady();
    throw error;
  }
  // Electron allows one instance per user data folder. Giving each workspace its own such folder allows one instance
  // per workspace.
  app.setPath('userData', options.desktopDir);
  if (!app.requestSingleInstanceLock({ opened: options.opened })) {
    app.quit();
    return;
  }
  await run();
}

async function run(): Promise<void> {
  const ready = app.whenReady().then(() => true);
  const isReady = await Promise.race([ready, delay(options.windowTimeoutMs, false)]);
  // The host is opened before Electron is ready, so that the browser can use it even if Electron never gets ready.
  const host = await openHost(options);
  const fallback = new BrowserFallback(options.workspaceDir);
  let windows: AppWindows | null = null;
  const life = endCleanly({
    hasHost: host.isOwn,
    again: options.again,
    close: async () => {
      windows?.end();
      await host.close();
    },
  });
  const quitWithoutQuestion = (): void => {
    windows?.unsaved.turnOff();
    app.quit();
  };
  void host.shutdownAsked.then(quitWithoutQuestion);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, quitWithoutQuestion);
  if (!isReady) fallback.open('not-ready');
  await ready;

  const desktop = openDesktop(host, fallback);
  windows = desktop;
  show = (opened) => {
    if (life.isEnding) return life.startAgain(opened);
    desktop.show();
    for (const what of opened) void desktop.openFile(what);
  };
  show(openedEarly);
}

/** Sets up everything that needs Electron to be ready. No window is open yet. */
function openDesktop(host: DesktopHost, fallback: BrowserFallback): AppWindows {
  denyPermissions(session.defaultSession);
  serveAppPages(options.rendererDir);
  // Without this id, Windows shows a pinned icon and its window separately.
  if (app.isPackaged) app.setAppUserModelId(APP_ID);
  // Only Windows needs the scheme registered here. On macOS and Linux the installers do that.
  if (app.isPackaged && process.platform === 'win32') app.setAsDefaultProtocolClient('jetlab');

  const windows = new AppWindows(host, options, fallback);
  // Gives the native parts of the window, such as its buttons, the same light or dark theme as the page.
  host.host.watch('settings.value', null, ({ theme }) => (nativeTheme.themeSource = theme));
  installMenu({ act: (action) => windows.runAction(action), close: () => windows.closeFocused() });
  const openFinding = ({ site, about }: Pick<Alert, 'site' | 'about'>): void => {
    windows.show();
    windows.open({ kind: 'finding', site, about });
  };
  showAlerts({ host: host.host, open: openFinding });
  showTray({
    host: host.host,
    icons: options.rendererDir,
    open: () => windows.show(),
    openFindings: (target) => openFinding({ site: target, about: null }),
  });
  stayAwakeForRuns(host.host);
  onSleep((from, to) => host.slept(from, to));
  describeApp(host.host);
  return windows;
}

/** Fills the system's About panel with the versions, including that of nats-server as soon as it is known. */
function describeApp(host: Host): void {
  const describe = (server: string): void =>
    app.setAboutPanelOptions({ applicationName: 'Jetlab', applicationVersion: `${version}${server}` });
  describe('');
  const stop = host.watch('lab.snapshot', null, ({ program }) => {
    if (program === null) return;
    describe(` with nats-server ${program.version}`);
    // Unsubscribes later, because the first value arrives before `watch` has returned `stop`.
    setImmediate(() => stop());
  });
}

/** Shows a startup error in a system dialog, because there is no window yet. */
function failed(error: unknown): void {
  const text = isJetlabError(error) ? `${error.message}\n\n${error.help}` : String(error);
  dialog.showErrorBox('Jetlab cannot start', text);
  app.exit(1);
}

function launchOptionsOrExit(): LaunchOptions {
  try {
    return readLaunchOptions(process.argv, process.env, import.meta.url);
  } catch (error) {
    if (!(error instanceof JetlabError)) throw error;
    // Before the app is ready, Linux shows no dialog, and Electron prints the text instead.
    dialog.showErrorBox(error.message, error.help);
    return process.exit(1);
  }
}
