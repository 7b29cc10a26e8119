import { statSync, truncateSync } from 'node:fs';
import Database from 'better-sqlite3';
import { isDatabaseDamage } from '#basics/errors/workspace-errors.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { WorkspaceFiles } from './paths.ts';
import { readRunFile } from './run-file.ts';

export interface WorkspaceLock {
  release(): void;
}

/**
 * Locks the workspace for this process, by holding an exclusive SQLite transaction on a separate file. The system
 * releases it when the process ends for any reason, so a lock is never left behind. Throws `lab-already-running` with
 * the other host's `pid` from the run file, or 0 if there is no run file yet.
 */
export function lockWorkspace(files: WorkspaceFiles): WorkspaceLock {
  const lock = new Database(files.lock, { timeout: 0 });
  try {
    // Use a rollback journal, because in WAL mode other processes could still read during the exclusive transaction.
    lock.pragma('journal_mode = DELETE');
    lock.exec('BEGIN EXCLUSIVE');
  } catch (error) {
    lock.close();
    // A damaged lock file is emptied, because its content has no meaning. No process holds the lock, or SQLite would
    // have reported that first.
    if (isDatabaseDamage(error) && statSync(files.lock).size > 0) {
      truncateSync(files.lock);
      return lockWorkspace(files);
    }
    if (!isBusy(error)) throw error;
    const pid = readRunFile(files.runFile)?.pid ?? 0;
    throw labError('lab-already-running', { pid, workspace: files.root }, { cause: error });
  }
  return {
    release() {
      if (lock.open) lock.close();
    },
  };
}

function isBusy(error: unknown): boolean {
  return error instanceof Database.SqliteError && error.code.startsWith('SQLITE_BUSY');
}
