import { existsSync } from 'node:fs';
import { mkdir, open, rm, rmdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileError } from '#basics/text/file-errors.ts';
import { NewFile, takeName } from '#platform/workspace/files/new-file.ts';
import type { JournalEntry } from '#platform/workspace/journal.ts';
import { BACKUP_FILE, DATA_FILE } from './backup-folder.ts';

/** A folder for a new backup. */
export interface NewBackup {
  folder: string;
  /** The temporary files for stream.tar.s2 and backup.json. */
  parts: { data: string; description: string };
  /**
   * Renames the finished temporary files to their final names.
   *
   * @throws JetlabError `file-unwritable`
   */
  keep: () => Promise<void>;
  /** Deletes only what was created for the backup. */
  discard: () => Promise<void>;
}

/** The folders into which this process is writing a backup. */
const busy = new Set<string>();

/**
 * Creates the two temporary files of a backup. The folder may already exist and contain other files.
 *
 * @param entry the journal entry in which the paths are recorded, so that the next start can delete them after a crash
 * @throws JetlabError `file-unwritable`, also if the folder already has a backup
 */
export async function newBackupFolder(folder: string, entry?: JournalEntry): Promise<NewBackup> {
  const fail = (reason: string, cause?: unknown) => fileError('file-unwritable', { path: folder, reason }, { cause });
  const taken = [DATA_FILE, BACKUP_FILE].filter((name) => existsSync(join(folder, name)));
  if (taken.length === 2) throw fail('the folder already has a backup');
  if (taken.length === 1) throw fail(`the folder already has a file ${taken.join()}`);
  if (busy.has(folder)) throw fail('the folder already has a backup in progress');
  busy.add(folder);
  const parts = { data: NewFile.partPath(folder), description: NewFile.partPath(folder) };
  const files = [parts.data, parts.description];
  const folders: string[] = [];
  for (let dir = folder; !existsSync(dir) && dir !== dirname(dir); dir = dirname(dir)) folders.push(dir);
  entry?.update({ partFiles: [...files], folders });
  const discard = async (): Promise<void> => {
    await Promise.allSettled(files.map((path) => rm(path, { force: true })));
    // Ignore errors: `rmdir` fails if another process has put a file into the folder, which must then stay.
    for (const dir of folders) await rmdir(dir).catch(() => undefined);
    busy.delete(folder);
  };
  const name = async (part: string, fileName: string): Promise<void> => {
    if (!(await takeName(part, join(folder, fileName)))) throw fail(`the folder already has a file ${fileName}`);
    files.push(join(folder, fileName));
  };
  const keep = async (): Promise<void> => {
    await name(parts.data, DATA_FILE);
    await name(parts.description, BACKUP_FILE);
    busy.delete(folder);
  };
  try {
    await mkdir(folder, { recursive: true });
    for (const path of files) await (await open(path, 'wx', 0o600)).close();
    return { folder, parts, keep, discard };
  } catch (cause) {
    await discard();
    throw fail((cause as Error).message, cause);
  }
}
