import { existsSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import type { Database } from 'better-sqlite3';
import { workspaceError } from '#basics/errors/workspace-errors.ts';
import { openDatabase, type OpenedDatabase } from './database.ts';
import { DeferredWrites } from './deferred-writes.ts';
import { hasNoSpace } from './disk-space.ts';
import { ensureWritableFolder, requireUsableFile } from './folder.ts';
import { LabSetupStore } from './lab-setup.ts';
import { LabStore } from './lab-store.ts';
import { lockWorkspace, type WorkspaceLock } from './lock.ts';
import { workspaceFiles, type WorkspaceFiles } from './paths.ts';
import { StateRows } from './state-rows.ts';

/** Gives the lab's ports to a database that has lost them, and returns whether it did. */
type RecoverPorts = (workspace: Workspace) => boolean;

/**
 * An open workspace: the folder with one lab's database and files. This process holds its lock from `open` to `close`.
 */
export class Workspace {
  readonly files: WorkspaceFiles;
  /** For the stores of the features. Its tables are made by `migrations/`. */
  readonly database: Database;
  readonly setup: LabSetupStore;
  readonly lab: LabStore;
  readonly writes = new DeferredWrites();
  /** Notices for the user about the workspace's files, for example that the database was damaged. */
  readonly notices: readonly string[];
  readonly #lock: WorkspaceLock;

  /** @param loss a sentence on how the database was lost; `null` if it was not */
  private constructor(
    files: WorkspaceFiles,
    lock: WorkspaceLock,
    database: Database,
    loss: string | null,
    recoverPorts: RecoverPorts,
  ) {
    const { writes } = this;
    this.files = files;
    this.#lock = lock;
    this.database = database;
    this.setup = new LabSetupStore(files, new StateRows(database), writes);
    this.lab = new LabStore(database, writes);
    const hasPorts = this.setup.isKnown && recoverPorts(this);
    this.notices = [...(loss === null ? [] : [lossNotice(loss, this.setup.isKnown, hasPorts)]), ...this.setup.notices];
  }

  /** Throws `workspace-not-writable`, `disk-full`, `lab-already-running` or `database-too-new`. */
  static open(root: string, recoverPorts: RecoverPorts = () => false): Workspace {
    const files = workspaceFiles(root);
    ensureWritableFolder(root);
    for (const path of [files.lock, files.database, files.setup]) requireUsableFile(path);
    const lock = lockWorkspace(files);
    let opened: OpenedDatabase | null = null;
    try {
      if (hasNoSpace(root)) throw workspaceError('disk-full', { path: root });
      const isMissing = existsSync(files.lab) && !statSync(files.database, { throwIfNoEntry: false })?.size;
      opened = openDatabase(files.database);
      return new Workspace(files, lock, opened.database, describeLoss(isMissing, opened.damaged), recoverPorts);
    } catch (error) {
      opened?.database.close();
      lock.release();
      throw error;
    }
  }

  close(): void {
    this.writes.flush();
    this.database.close();
    this.#lock.release();
  }
}

function describeLoss(isMissing: boolean, damaged: string | null): string | null {
  if (damaged !== null)
    return `The database was damaged, so Jetlab moved it to ${basename(damaged)} and created a new one.`;
  return isMissing ? 'The database was missing or empty, so Jetlab created a new one.' : null;
}

function lossNotice(loss: string, isSetupKnown: boolean, hasPorts: boolean): string {
  const reset = `${loss} Settings, timeline, history, templates and the progress of learners are reset.`;
  const ports = hasPorts ? 'It keeps its ports.' : 'If you had chosen its first port, choose it again.';
  return isSetupKnown
    ? `${reset} The streams are untouched, and the lab has the shape, logins and server lines of lab/setup.json. ${ports}`
    : reset;
}
