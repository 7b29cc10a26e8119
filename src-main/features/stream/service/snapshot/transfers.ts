import { randomUUID } from 'node:crypto';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { isJetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { ActionListener } from '#features/event/service/with-timeline.ts';
import type { SubjectNames } from '#features/target/service/subject-names.ts';
import type { Target } from '#features/target/service/target.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { fullPath } from '#platform/workspace/files/full-path.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import { streamError } from '../../model/errors.ts';
import type { Backup, Transfer } from '../../model/stream.ts';
import { readStream } from '../read-stream.ts';
import { requireAssetName } from '../require-up.ts';
import { readBackup, requireArchive } from './backup-folder.ts';
import { journalRestore } from './interrupted-restore.ts';
import { newBackupFolder } from './new-backup-folder.ts';
import { recordRestore } from './record-restore.ts';
import { restoreSnapshot, type Restored } from './restore-snapshot.ts';
import { replicationOn } from './scale-up.ts';
import { takeSnapshot } from './take-snapshot.ts';

/** How many ended transfers are kept on the list. */
const MAX_ENDED = 20;

interface TransfersOptions {
  target: Target;
  journal: Journal;
  /** The folder in which a backup is stored if the user chooses no folder. */
  dir: string;
  renames: SubjectNames;
}

/**
 * Runs the backups and restores that a user has started, and lists their progress. They continue when the user closes
 * the view.
 */
export class Transfers {
  readonly list = new Cell<Transfer[]>([]);
  readonly #options: TransfersOptions;
  readonly #running = new Map<string, AbortController>();

  constructor(options: TransfersOptions) {
    this.#options = options;
  }

  /**
   * Starts a backup and returns at once; the list shows the progress.
   *
   * @throws JetlabError `stream-not-found`, `file-unwritable`, also if the folder already has a backup
   */
  async backup(account: AccountSession, options: { name: string; folder: string | null; consumers: boolean }) {
    requireAssetName('stream', options.name);
    await readStream(account, options.name);
    const stamp = new Date().toISOString().replaceAll(/[-:]/g, '').replace(/\..*/, 'Z');
    const folder =
      options.folder === null ? join(this.#options.dir, `${options.name}-${stamp}`) : fullPath(options.folder);
    const entry = this.#options.journal.begin({
      notice: `Jetlab stopped during the backup of ${options.name} to ${folder}. It has deleted the incomplete files. Make the backup again.`,
    });
    const into = await newBackupFolder(folder, entry).catch((error: unknown) => {
      entry[Symbol.dispose]();
      throw error;
    });
    const id = this.#begin({ kind: 'backup', stream: options.name, folder }, async (signal, onProgress) => {
      using _entry = entry;
      const { file, repeats } = await takeSnapshot(account, options.name, {
        into,
        consumers: options.consumers,
        // A backup only reads, unless the servers are the lab's.
        asksConsumers: this.#options.target.hold === undefined,
        signal,
        onProgress,
      });
      return { messages: file.state.messages, ...(repeats.length > 0 && { repeats }) };
    });
    return { id, folder };
  }

  /** Reads the backup, starts the restore, and returns. @throws JetlabError `backup-unreadable`, `invalid-config` */
  async restore(
    account: AccountSession,
    options: { folder: string; name: string | null; by: Actor },
    listener: ActionListener,
  ) {
    const folder = fullPath(options.folder);
    const { file } = await readBackup(folder);
    const name = options.name ?? file.config.name;
    requireAssetName('stream', name);
    await requireArchive(folder);
    const as = name === file.config.name ? null : name;
    const id = this.#begin({ kind: 'restore', stream: name, folder }, async (signal, onProgress) => {
      const { renames, target } = this.#options;
      const replication = replicationOn(target);
      const retry = `To get ${name}, restore the backup in ${folder} again.`;
      const restore = () =>
        journalRestore(this.#options, { stream: name, folder, retry }, (note) =>
          restoreSnapshot(account, folder, {
            as,
            replication,
            renames,
            signal,
            onProgress,
            onUpload: (upload) => note({ upload }),
          }),
        );
      const { stream: _, ...done } = await recordRestore(listener, { stream: name, by: options.by }, restore);
      return done;
    });
    return { id, name };
  }

  cancel(id: string): void {
    const running = this.#running.get(id);
    if (running === undefined) throw streamError('nothing-there', { what: 'running backup or restore' });
    running.abort();
  }

  [Symbol.dispose](): void {
    for (const running of this.#running.values()) running.abort();
  }

  /** The backups in the workspace, newest first. */
  async backups(): Promise<Backup[]> {
    const names = await readdir(this.#options.dir).catch(() => []);
    const found = await Promise.all(
      names.map(async (name) => {
        const folder = join(this.#options.dir, name);
        const backup = await readBackup(folder).catch(() => null);
        if (backup === null) return [];
        const { file, bytes, takenAt } = backup;
        const { messages, consumer_count: consumers } = file.state;
        return [{ folder, stream: file.config.name, messages, bytes, consumers, takenAt }];
      }),
    );
    return found.flat().toSorted((a, b) => b.takenAt - a.takenAt);
  }

  #begin(
    what: Pick<Transfer, 'kind' | 'stream' | 'folder'>,
    run: (
      signal: AbortSignal,
      onProgress: (p: { bytes: number; total: number }) => void,
    ) => Promise<Omit<Restored, 'stream'>>,
  ): string {
    const id = randomUUID();
    const stop = new AbortController();
    this.#running.set(id, stop);
    const begun: Transfer = {
      id,
      ...what,
      state: { at: 'running' },
      bytes: 0,
      total: null,
      startedAt: Date.now(),
      endedAt: null,
    };
    this.list.set([begun, ...this.list.value].slice(0, MAX_ENDED + this.#running.size));
    const change = (change: Partial<Transfer>, urgency: 'now' | 'measure'): void =>
      this.list.set(
        this.list.value.map((item) => (item.id === id ? { ...item, ...change } : item)),
        urgency,
      );
    void run(stop.signal, (progress) => change(progress, 'measure')).then(
      (done) => this.#end(id, change, { at: 'done', ...done }),
      (error: unknown) => {
        const { message, help } = toErrorData(error, `stream.${what.kind}`);
        const isCancelled = stop.signal.aborted && !isJetlabError(error, 'restore-incomplete');
        this.#end(id, change, isCancelled ? { at: 'cancelled' } : { at: 'failed', message, help });
      },
    );
    return id;
  }

  #end(id: string, change: (change: Partial<Transfer>, urgency: 'now') => void, state: Transfer['state']): void {
    this.#running.delete(id);
    change({ state, endedAt: Date.now() }, 'now');
  }
}
