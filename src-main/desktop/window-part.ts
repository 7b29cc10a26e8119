import { app, shell, type BrowserWindow } from 'electron';
import { commandError } from '#basics/errors/command-errors.ts';
import type { Host, ValueOf } from '#features/contracts.ts';
import {
  window as windowContract,
  type Opened,
  type PageReport,
  type WindowAction,
} from '#features/settings/contract/window.ts';
import type { Cell } from '#platform/rpc/cell.ts';
import { createPartOfHost } from '#platform/rpc/create-host.ts';
import { serve } from '#platform/rpc/serve.ts';
import type { UnsavedGuard } from './unsaved-guard.ts';

/** The state and functions of the desktop app that all its windows share. */
export interface AppOfWindow {
  value: Cell<NonNullable<ValueOf<'window.value'>>>;
  logsFolder: string;
  newWindow(): unknown;
  openAtLogin(isOn: boolean): void;
  takeOpened(): Opened[];
  reportPage(window: BrowserWindow, report: PageReport): void;
  readonly unsaved: UnsavedGuard;
}

/**
 * Wraps the host for the page in one window. Requests about the window itself, such as zoom, are answered here; all
 * others go to the host.
 */
export function hostOfWindow(host: Host, window: BrowserWindow, shared: AppOfWindow): Host {
  const part = serve(windowContract, {
    'window.value': () => shared.value,
    'window.act': ({ act }) => runWindowAction(window, act, shared),
    'window.openAtLogin': ({ isOn }) => shared.openAtLogin(isOn),
    'window.takeOpened': () => shared.takeOpened(),
    'window.reportPage': (report) => shared.reportPage(window, report),
    'window.setUnsaved': ({ work }) => shared.unsaved.set(window, work),
    'window.confirmLoad': () => shared.unsaved.confirmLoad(window),
  });
  const own = createPartOfHost(part, { actor: 'app' });
  const whose = (name: string): Host => (Object.hasOwn(part, name) ? own : host);
  return {
    call: (name, input) => whose(name).call(name, input),
    watch: (name, ...rest) => whose(name).watch(name, ...rest),
    follow: (name, ...rest) => whose(name).follow(name, ...rest),
  };
}

/**
 * How much one zoom action changes Electron's zoom level. Electron's standard menu uses the same step. One whole level
 * is 20 %.
 */
const ZOOM_STEP = 0.5;

/** Runs a window action, such as reload or zoom, like the menu entry of the same name. */
export async function runWindowAction(window: BrowserWindow, action: WindowAction, shared: AppOfWindow): Promise<void> {
  const contents = window.webContents;
  switch (action) {
    case 'new-window':
      shared.newWindow();
      break;
    case 'zoom-in':
      contents.setZoomLevel(contents.getZoomLevel() + ZOOM_STEP);
      break;
    case 'zoom-out':
      contents.setZoomLevel(contents.getZoomLevel() - ZOOM_STEP);
      break;
    case 'zoom-reset':
      contents.setZoomLevel(0);
      break;
    case 'full-screen':
      window.setFullScreen(!window.isFullScreen());
      break;
    case 'reload':
      if (await shared.unsaved.confirmLoad(window)) contents.reload();
      break;
    case 'developer-tools':
      contents.toggleDevTools();
      break;
    case 'about':
      app.showAboutPanel();
      break;
    case 'open-logs': {
      const reason = await shell.openPath(shared.logsFolder);
      if (reason !== '') {
        throw commandError('not-allowed', {
          reason: `the system does not open the folder: ${reason}`,
          wayOut: `Open ${shared.logsFolder} yourself.`,
        });
      }
      break;
    }
    case 'quit':
      app.quit();
      break;
  }
}
