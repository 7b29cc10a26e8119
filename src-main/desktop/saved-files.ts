import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { dialog, type BrowserWindow } from 'electron';
import { commandError } from '#basics/errors/command-errors.ts';
import type { InputOf } from '#features/contracts.ts';
import { downloadsFolder } from '#platform/workspace/files/downloads-folder.ts';
import { safeSegment } from '#platform/workspace/files/file-name.ts';
import { NewFile } from '#platform/workspace/files/new-file.ts';
import { showBox } from './message-box.ts';

/** The folder in which the user has saved last, in any window. */
let lastFolder: string | null = null;

/** Saves the files of a window's page, each at a path that the user has chosen for it. */
export class SavedFiles {
  readonly #window: BrowserWindow;
  readonly #chosen = new Map<string, NewFile | null>();

  constructor(window: BrowserWindow) {
    this.#window = window;
    const discardAll = (): void => {
      for (const file of this.#chosen.values()) void file?.discard();
      this.#chosen.clear();
    };
    window.webContents.on('did-navigate', discardAll).once('destroyed', discardAll);
  }

  async choose(name: string): Promise<{ path: string } | null> {
    const fileName = safeSegment(name);
    const { canceled, filePath: path } = await dialog.showSaveDialog(this.#window, {
      title: `Save ${fileName}`,
      defaultPath: join(lastFolder ?? (await downloadsFolder()), fileName),
      properties: ['createDirectory'],
    });
    if (canceled) return null;
    lastFolder = dirname(path);
    // Electron's dialog does not ask on Linux.
    if (process.platform === 'linux' && existsSync(path) && !(await this.#mayReplace(path))) return this.choose(name);
    this.#chosen.set(path, null);
    return { path };
  }

  async #mayReplace(path: string): Promise<boolean> {
    const { response } = await showBox(this.#window, {
      type: 'warning',
      message: `Replace ${basename(path)}?`,
      detail: `${dirname(path)} has a file of this name.`,
      buttons: ['Choose another name', 'Replace'],
      defaultId: 0,
      cancelId: 0,
    });
    return response === 1;
  }

  /** @throws JetlabError `not-allowed` for a path that the user has not chosen, `file-unwritable` */
  async write({ path, base64, after }: InputOf<'window.write'>): Promise<void> {
    const begun = this.#chosen.get(path);
    this.#chosen.delete(path);
    if (after === 'discard') return begun?.discard();
    if (begun === undefined)
      throw commandError('not-allowed', { reason: `you have not chosen ${path}`, wayOut: 'Save the file again.' });
    const file = begun ?? (await NewFile.open(dirname(path), basename(path)));
    this.#chosen.set(path, file);
    await file.write(Buffer.from(base64, 'base64'));
    if (after === 'more') return;
    this.#chosen.delete(path);
    await file.keep({ replaces: true });
  }
}
