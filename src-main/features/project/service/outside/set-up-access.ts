import { FolderGuard } from '#platform/workspace/files/folder-guard.ts';
import { PROJECT_FILE } from '#platform/workspace/project-folder.ts';
import { nameIn } from '../request/request-files.ts';
import { formatOutsidePath } from './allowed-files.ts';
import { OutsideValues, type OutsideValue } from './outside-values.ts';

/**
 * Decides what one set-up of a project's lab may read from outside the project's folder: everything if the user has
 * typed `jetlab up`, and otherwise nothing.
 */
export class SetUpAccess {
  /** The outside files, variables and secrets that were read, named as they are shown to the user. */
  readonly read = new Set<string>();
  /** A sentence for each step of the set-up that was skipped because it lacked permission. */
  readonly skipped: string[] = [];
  readonly values: OutsideValues;
  readonly #guard: FolderGuard;
  readonly #readsOutside: boolean;

  constructor(workspace: string, folder: string, { readsOutside }: { readsOutside: boolean }) {
    this.values = new OutsideValues(workspace);
    this.#guard = new FolderGuard(folder);
    this.#readsOutside = readsOutside;
  }

  /**
   * Whether a step of the set-up may read a file or folder. Call it before anything touches the path.
   *
   * @param subjects the subjects that the content is published to; `null` if it can end up in any stream
   * @param isOptional true if an earlier set-up has already done the step, so that a denial need not be listed in
   *   `skipped`
   */
  mayReadFile(path: string, subjects: OutsideValue['subjects'], { isOptional = false } = {}): boolean {
    if (this.#guard.allows(path)) return true;
    if (isOptional && !this.#readsOutside) return false;
    const { folder } = this.#guard;
    if (!this.#readsOutside) return this.#skip(`${nameIn(folder, path)} is outside the folder of the project`);
    const source = formatOutsidePath(folder, path);
    this.read.add(source);
    this.values.add({ source, usedBy: PROJECT_FILE, subjects, parts: null });
    return true;
  }

  /** Whether the request in a file may read these variables and secrets. */
  mayReadValues(path: string, sources: readonly string[]): boolean {
    if (sources.length > 0 && !this.#readsOutside)
      return this.#skip(`${nameIn(this.#guard.folder, path)} needs ${sources.join(' and ')}`);
    for (const source of sources) this.read.add(source);
    return true;
  }

  /**
   * Whether the configuration lines in a file may be applied to the servers. They need permission because they can open
   * ports, and refer to any file or variable.
   */
  mayConfigureServers(file: string): boolean {
    if (this.#readsOutside) return true;
    this.skipped.push(
      `Left out: the server settings of ${file}. To use them, the user must type \`jetlab up --apply\`.`,
    );
    return false;
  }

  #skip(reason: string): false {
    this.skipped.push(`Left out: ${reason}. To read that, the user must type \`jetlab up\`.`);
    return false;
  }
}
