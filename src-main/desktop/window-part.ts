import { dirname, join } from 'node:path';
import { app, dialog, shell, type BrowserWindow } from 'electron';
import { commandError } from '#basics/errors/command-errors.ts';
import type { Host, ValueOf } from '#features/contracts.ts';
import {
  window as contract,
  type Opened,
  type PageReport,
  type WindowAction,
} from '#features/settings/contract/window.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { createPartOfHost } from '#platform/rpc/create-host.ts';
import { serve } from '#platform/rpc/serve.ts';
import { reasonOf, showBox } from './message-box.ts';
import { OPENED_EXTENSIONS, readOpened } from './opened.ts';
import { startDesktopApp } from './other-app.ts';
import { SavedFiles } from './saved-files.ts';
import type { UnsavedGuard } from './unsaved-guard.ts';
import { placeBeside } from './window-state.ts';
import { zoom } from './zoom.ts';

type WindowValue = NonNullable<ValueOf<'window.value'>>;
export type AppState = Omit<WindowValue, 'opened' | 'needsLab'>;

/** The state and functions of the desktop app that all its windows share. */
export interface AppOfWindow {
  readonly state: AppState;
  readonly logsFolder: string;
  readonly unsaved: UnsavedGuard;
  newWindow(beside: BrowserWindow): unknown;
  showManual(page: 'README' | 'CHANGELOG'): void;
  openAtLogin(isOn: boolean): void;
}

/** Answers the requests of a page about its window, and keeps what the user has opened until the page takes it. */
export class WindowPart {
  readonly host: Host;
  readonly #window: BrowserWindow;
  readonly #app: AppOfWindow;
  readonly #value: Cell<WindowValue>;
  readonly #opened: Opened[] = [];
  #openedSoFar = 0;

  constructor(window: BrowserWindow, shared: AppOfWindow, onReport: (report: PageReport) => void) {
    this.#window = window;
    this.#app = shared;
    this.#value = new Cell<WindowValue>({ ...shared.state, opened: 0, needsLab: false });
    const files = new SavedFiles(window);
    const served = serve(contract, {
      'window.value': () => this.#value,
      'window.act': ({ act }) => this.run(act),
      'window.openAtLogin': ({ isOn }) => shared.openAtLogin(isOn),
      'window.takeOpened': () => {
        const taken = this.#opened.splice(0);
        this.refresh();
        return taken;
      },
      'window.reportPage': onReport,
      'window.openWorkspace': ({ workspace, path }) => {
        placeBeside(join(workspace, 'desktop/window.json'), window.getNormalBounds());
        startDesktopApp(workspace, path);
      },
      'window.saveAs': ({ name }) => files.choose(name),
      'window.write': (piece) => files.write(piece),
      // Without a file manager on the session bus, Electron would open the folder above it.
      'window.showInFolder': ({ path }) =>
        process.platform === 'linux' ? openFolder(dirname(path)) : shell.showItemInFolder(path),
      'window.setUnsaved': ({ work }) => shared.unsaved.set(window, work),
      'window.confirmLoad': () => shared.unsaved.confirmLoad(window),
    });
    this.host = createPartOfHost(served, { actor: 'app' });
  }

  refresh(): void {
    const needsLab = this.#opened.some(({ kind }) => kind !== 'action');
    this.#value.set({ ...this.#app.state, opened: this.#opened.length === 0 ? 0 : this.#openedSoFar, needsLab });
  }

  open(what: Opened): void {
    this.#opened.push(what);
    this.#openedSoFar += 1;
    this.refresh();
  }

  /** Reads a file, a folder or a link, and passes it to the page. */
  async openPath(what: string): Promise<void> {
    try {
      this.open(await readOpened(what));
    } catch (error) {
      await showBox(this.#window, { type: 'warning', message: `Jetlab cannot open ${what}`, detail: reasonOf(error) });
    }
  }

  /** Runs an action of the menu. */
  async run(action: WindowAction): Promise<void> {
    const [window, shared] = [this.#window, this.#app];
    const contents = window.webContents;
    const actions: Record<WindowAction, () => unknown> = {
      'new-window': () => shared.newWindow(window),
      'open-file': () =>
        this.#choose({
          title: 'Open a file',
          properties: ['openFile'],
          filters: [{ name: 'Designs, experiments, cases and recordings', extensions: OPENED_EXTENSIONS }],
        }),
      'open-folder': () => this.#choose({ title: 'Open a folder', properties: ['openDirectory', 'createDirectory'] }),
      'zoom-in': () => zoom(contents, 'in'),
      'zoom-out': () => zoom(contents, 'out'),
      'zoom-reset': () => zoom(contents, 'reset'),
      'full-screen': () => window.setFullScreen(!window.isFullScreen()),
      reload: async () => (await shared.unsaved.confirmLoad(window)) && contents.reload(),
      'developer-tools': () => contents.toggleDevTools(),
      about: () => app.showAboutPanel(),
      'open-logs': () => openFolder(shared.logsFolder),
      manual: () => shared.showManual('README'),
      changelog: () => shared.showManual('CHANGELOG'),
      quit: () => app.quit(),
    };
    await actions[action]();
  }

  async #choose(options: Electron.OpenDialogOptions): Promise<void> {
    for (const path of (await dialog.showOpenDialog(this.#window, options)).filePaths) await this.openPath(path);
  }
}

async function openFolder(folder: string): Promise<void> {
  const reason = await shell.openPath(folder);
  if (reason === '') return;
  throw commandError('not-allowed', {
    reason: `the system does not open the folder: ${reason}`,
    wayOut: `Open ${folder} yourself.`,
  });
}
