import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { unwritable, writeWhole } from '#basics/node/files/index.ts';
import { FolderGuard } from '#platform/workspace/files/folder-guard.ts';
import { projectError } from '../model/errors.ts';
import { folderOf } from './project-folders.ts';
import { readText } from './read-file.ts';
import { readRequestText, versionOf } from './request/request-files.ts';

/**
 * Reads and writes the request files or the mock files of a workspace for the window's editor. Paths are relative to
 * the folder of those files.
 */
export class FolderFiles {
  readonly #workspace: string;
  readonly #kind: 'requests' | 'mocks';

  constructor(workspace: string, kind: 'requests' | 'mocks') {
    this.#workspace = workspace;
    this.#kind = kind;
  }

  get folder(): string {
    return folderOf(this.#workspace, this.#kind);
  }

  /** Returns the absolute path of a file. Throws if `path` leads out of the folder. */
  at(path: string): string {
    return new FolderGuard(this.folder).require(path);
  }

  read(path: string): { text: string; version: string } {
    const text = readRequestText(this.at(path), path);
    return { text, version: versionOf(text) };
  }

  /**
   * @param base the version that the text is based on; `null` for a new file
   * @throws JetlabError `request-changed` if the file has another version
   */
  save(path: string, text: string, base: string | null): { version: string } {
    const present = existsSync(this.at(path)) ? versionOf(readText(this.at(path))) : null;
    if (present !== base && present !== versionOf(text)) throw projectError('request-changed', { path });
    this.write(path, text);
    return { version: versionOf(text) };
  }

  /** Writes a file atomically. @throws JetlabError `file-unwritable` */
  write(path: string, content: string | Uint8Array): void {
    const file = this.at(path);
    try {
      mkdirSync(dirname(file), { recursive: true });
      writeWhole(file, content);
    } catch (cause) {
      throw unwritable(file, cause);
    }
  }

  remove(path: string): void {
    rmSync(this.at(path), { force: true });
  }
}
