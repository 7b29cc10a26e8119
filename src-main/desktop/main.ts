import { app, BrowserWindow, dialog, nativeTheme, session } from 'electron';
import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { outliveErrors } from '#basics/node/process/outlive-errors.ts';
import { version } from '#core/version.ts';
import type { Host } from '#features/contracts.ts';
import type { Alert } from '#features/health/model/alert.ts';
import { AppLog } from '#platform/workspace/app-log.ts';
import { ensureWritableFolder } from '#platform/workspace/folder.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { prepareProcess } from '#platform/workspace/prepare-process.ts';
import { projectName } from '#platform/workspace/project-folder.ts';
import { showAlerts } from './alerts.ts';
import { registerAppScheme, serveAppPages } from './app-protocol.ts';
import { AppWindows } from './app-windows.ts';
import { BrowserOffer } from './browser-offer.ts';
import { endCleanly } from './end-cleanly.ts';
import { HostProcess, type ConnectedHost } from './host-process.ts';
import { readLaunchOptions, type LaunchOptions } from './launch-options.ts';
import { installMenu } from './menu.ts';
import { showBox } from './message-box.ts';
import { denyPermissions } from './permissions.ts';
import { onSleep, stayAwakeForRuns } from './power.ts';
import { showTray } from './tray.ts';

/**
 * The entry point of the desktop app. It finds the workspace from the launch options, and allows one instance of the
 * app for each workspace. It starts the host, and opens a window without waiting for it. A page's requests about its
 * window are answered here, and all others go on to the host.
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
// Without this id, Windows shows a pinned icon and its window separately.
if (app.isPackaged) app.setAppUserModelId(APP_ID);
// Electron would otherwise stop the app at a dialog, or quit it with the cluster.
outliveErrors((error) => new AppLog(workspaceFiles(options.workspaceDir).hostLog).write('error', String(error.stack)));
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
  // Electron would take an unwritable folder for one that another instance has locked, and exit silently.
  ensureWritableFolder(options.desktopDir);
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
  const hostProcess = new HostProcess(options);
  const browser = new BrowserOffer(options.workspaceDir, hostProcess.connected);
  const connected = hostProcess.connected.catch(failed);
  let windows: AppWindows | null = null;
  const life = endCleanly({ again: options.again, close: () => hostProcess.close() });
  const quitWithoutQuestion = (): void => {
    windows?.unsaved.turnOff();
    app.quit();
  };
  hostProcess.onEnd = (crash) => {
    if (crash === null) quitWithoutQuestion();
    else
      void askToStartAgain(crash).then((isWanted) => void (isWanted ? hostProcess.start().catch(failed) : app.quit()));
  };
  // Without a ready Electron, no dialog can ask.
  const notReady = setTimeout(() => void browser.open('not-ready'), options.windowTimeoutMs);
  await app.whenReady();
  clearTimeout(notReady);
  // Not earlier: Electron sets handlers of its own while it starts, and those would ask about unsaved work.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, quitWithoutQuestion);

  denyPermissions(session.defaultSession);
  serveAppPages(options.rendererDir);
  const desktop = new AppWindows(hostProcess.connected, options, browser);
  windows = desktop;
  show = (opened) => {
    if (life.isEnding) return life.startAgain(opened);
    const part = desktop.show();
    for (const what of opened) void part.openPath(what);
  };
  installMenu({
    act: (action) => desktop.runAction(action),
    actInPage: (id) => desktop.show().open({ kind: 'action', id }),
    close: () => desktop.closeFocused(),
  });
  show(openedEarly);
  onSleep((from, to) => hostProcess.slept(from, to));
  joinDesktop(await connected, desktop);
}

/** Sets up what the app shows outside its windows, and what needs the host. */
function joinDesktop(connected: ConnectedHost, windows: AppWindows): void {
  const { host } = connected;
  windows.useHost(connected);
  // Only Windows needs the scheme registered here. On macOS and Linux the installers do that.
  if (app.isPackaged && process.platform === 'win32') app.setAsDefaultProtocolClient('jetlab');
  // Gives the native parts of the window, such as its buttons, the same light or dark theme as the page.
  host.watch('settings.value', null, ({ theme }) => (nativeTheme.themeSource = theme));
  const openFinding = ({ site, about }: Pick<Alert, 'site' | 'about'>): void =>
    windows.show().open({ kind: 'finding', site, about });
  showAlerts({ host, open: openFinding });
  const project = projectName(options.workspaceDir);
  showTray({
    host,
    icons: options.rendererDir,
    name: project === null ? 'Jetlab' : `Jetlab (${project})`,
    open: () => void windows.show(),
    openFindings: (target) => openFinding({ site: target, about: null }),
  });
  stayAwakeForRuns(host);
  describeApp(host);
}

async function askToStartAgain(crash: string): Promise<boolean> {
  const { response } = await showBox(BrowserWindow.getAllWindows()[0] ?? null, {
    type: 'error',
    message: 'The cluster has stopped',
    detail: `Jetlab's host has ended with ${crash}. Streams on disk are kept. The log is in ${options.workspaceDir}.`,
    buttons: ['Quit', 'Start again'],
    defaultId: 1,
    cancelId: 0,
  });
  return response === 1;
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

/** Shows why Jetlab cannot start, and exits. */
async function failed(error: unknown): Promise<never> {
  const detail = isJetlabError(error) ? `${error.message}\n\n${error.help}` : String(error);
  console.error(`Jetlab cannot start: ${detail}`);
  await app.whenReady();
  await showBox(null, { type: 'error', message: 'Jetlab cannot start', detail });
  app.exit(1);
  return new Promise(() => undefined);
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
