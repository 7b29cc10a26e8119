import { commandError } from '#basics/errors/command-errors.ts';
import type { JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { permanentChanges } from '#features/config/model/stream/permanent-changes.ts';
import type { OutputOf } from '#features/contracts.ts';
import { noListener, type ActionListener } from '#features/event/service/with-timeline.ts';
import type { SubjectNames } from '#features/target/service/subject-names.ts';
import type { Target } from '#features/target/service/target.ts';
import { afterReading } from '#platform/rpc/after-reading.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import { snapshot as snapshotPart } from '../../contract/snapshot.ts';
import { streamError } from '../../model/errors.ts';
import { isRefusal } from '../../model/refusal.ts';
import type { Snapshot } from '../../model/snapshot.ts';
import type { StreamDetail, Undo } from '../../model/stream.ts';
import { readStream } from '../read-stream.ts';
import { requireStreamUp } from '../require-up.ts';
import { streamNames } from '../stream-names.ts';
import { readBackup, requireArchive } from './backup-folder.ts';
import { journalRestore } from './interrupted-restore.ts';
import { recordRestore } from './record-restore.ts';
import { restoreSnapshot, type RestoreOptions } from './restore-snapshot.ts';
import { replicationOn } from './scale-up.ts';
import { takesSnapshot } from './takes-snapshot.ts';
import { UndoStore } from './undo-store.ts';

const PRUNE_EVERY_MS = 3_600_000;

/** Takes a snapshot of a stream before it is deleted or purged, and restores it when the user undoes that. */
export class SnapshotService {
  readonly served: Served<typeof snapshotPart>;
  readonly #target: Target;
  readonly #listener: ActionListener;
  readonly #renames: SubjectNames;
  readonly #store: UndoStore;
  readonly #journal: Journal;
  readonly #opened: Promise<void>;
  readonly #pruning: NodeJS.Timeout;

  /** @param options.renames gives a restored stream the current names of its subjects */
  constructor(options: {
    target: Target;
    dir: string;
    journal: Journal;
    renames: SubjectNames;
    listener?: ActionListener;
    store?: UndoStore;
  }) {
    this.#renames = options.renames;
    this.#target = options.target;
    this.#journal = options.journal;
    this.#listener = options.listener ?? noListener;
    this.#store = options.store ?? new UndoStore(options.dir);
    const list = new Cell(this.#value());
    this.#store.onChanged(() => list.set(this.#value()));
    this.#opened = this.#store.open().then(
      () => list.set(this.#value()),
      () => undefined,
    );
    this.#pruning = setInterval(() => void this.#store.prune(), PRUNE_EVERY_MS);
    this.#pruning.unref();
    const whole = afterReading(list, this.#opened);
    this.served = serve(snapshotPart, {
      'snapshot.list': () => whole,
      'snapshot.undo': async ({ id, as, replace }, { actor }) => {
        await this.#opened;
        const stream = as ?? this.#store.list.find((item) => item.id === id)?.stream;
        if (stream === undefined) throw streamError('snapshot-gone', { id });
        if (replace) await this.#requireReplaceable(stream);
        return recordRestore(this.#listener, { stream, by: actor }, () => this.#undo(id, stream, replace));
      },
      'snapshot.forget': async ({ id }) => {
        await this.#opened;
        await this.#store.forget(id);
      },
    });
  }

  /** Whether Jetlab can take a snapshot of the stream for an undo, and if not, why. */
  async undoOf(stream: StreamDetail | null): Promise<Undo> {
    await this.#opened;
    return this.#store.undoOf(stream, stream !== null && takesSnapshot(this.#target.run.account, stream));
  }

  /**
   * Takes a snapshot of a stream before it loses messages. `null` if the stream is empty, or if an undo is not possible
   * (too large, no leader, or in memory on an old server). Throws if taking the snapshot fails, so that the caller does
   * not go on to delete the messages.
   *
   * @param before the action that follows the snapshot, as the list of snapshots shows it: "purged"
   * @param subjects the subjects that an undo gives the stream, if the action has already changed them
   */
  async takeBefore(stream: string, before: string, subjects?: string[]): Promise<string | null> {
    const detail = await this.#read(stream);
    return detail?.state.messages === 0 ? null : this.#take(detail, stream, before, subjects);
  }

  /**
   * Like `takeBefore`, before a deletion. Takes a snapshot of an empty stream too, to preserve its configuration and
   * its consumers.
   */
  async takeBeforeDeletion(stream: string, before: string): Promise<string | null> {
    return this.#take(await this.#read(stream), stream, before);
  }

  /**
   * Runs the change that a snapshot was taken for. If the server refuses the change, deletes the snapshot, because
   * there is nothing to undo.
   */
  async forgetIfRefused<T>(snapshot: string | null, change: () => Promise<T>): Promise<T> {
    try {
      return await change();
    } catch (error) {
      if (snapshot !== null && isRefusal(error)) await this.#store.forget(snapshot).catch(() => undefined);
      throw error;
    }
  }

  /** Takes a snapshot, then runs the deletion. Returns its result with the id of the snapshot. */
  async deleteWithSnapshot<T extends object>(stream: string, before: string, remove: () => Promise<T>) {
    const snapshot = await this.takeBeforeDeletion(stream, before);
    return { ...(await this.forgetIfRefused(snapshot, remove)), snapshot };
  }

  /** Runs the update of a stream to `config`. Takes a snapshot first if that deletes messages, and returns its id too. */
  async updateWithSnapshot<T extends object>(config: StreamConfig, update: () => Promise<T>) {
    const now = await this.#read(config.name);
    const changes = now === null ? [] : permanentChanges(now.config, config, now.state, Date.now());
    const deletes = changes.some(({ kind }) => kind === 'deletes');
    const snapshot = deletes ? await this.#take(now, config.name, 'changed') : null;
    return { ...(await this.forgetIfRefused(snapshot, update)), snapshot };
  }

  /** Whether `takeBefore` could take a snapshot now. */
  async undoFor(stream: string): Promise<Undo> {
    return this.undoOf(await this.#read(stream));
  }

  /** The snapshots that are kept. */
  async list(): Promise<readonly Snapshot[]> {
    await this.#opened;
    return this.#store.list;
  }

  /** The configuration that the stream of a snapshot has after an undo. */
  async configOf(id: string): Promise<StreamConfig> {
    return (await readBackup(this.#store.folder(id))).file.config;
  }

  folderOf(id: string): string {
    return this.#store.folder(id);
  }

  has(id: string): boolean {
    return this.#store.list.some((item) => item.id === id);
  }

  /**
   * Restores a deleted stream from a snapshot. Fails if a stream has this name again, because it may have new messages.
   */
  async putBack(id: string, stream: string): Promise<void> {
    await this.#undo(id, stream, false);
  }

  async #take(
    detail: StreamDetail | null,
    stream: string,
    before: string,
    subjects?: string[],
  ): Promise<string | null> {
    const undo = await this.undoOf(detail);
    if (undo.can !== 'undo') return null;
    return (await this.#store.take(this.#target.run.account, stream, before, Date.now(), subjects)).id;
  }

  /** Reads the stream. Returns `null` at once if its servers are down, and also after a timeout. */
  async #read(stream: string): Promise<StreamDetail | null> {
    try {
      requireStreamUp(this.#target.status.groups.value, stream);
      return await readStream(this.#target.run.account, stream);
    } catch {
      return null;
    }
  }

  [Symbol.dispose](): void {
    clearInterval(this.#pruning);
  }

  async #undo(id: string, stream: string, replace: boolean): Promise<OutputOf<'snapshot.undo'>> {
    const { account } = this.#target.run;
    const folder = this.#store.folder(id);
    const own = this.#store.list.find((item) => item.id === id)?.stream;
    await requireArchive(folder);
    const { config } = (await readBackup(folder)).file;
    const as = stream === own ? null : stream;
    const retry = `The snapshot is kept. To repeat the undo: jetlab undo ${id}${as === null ? '' : ` --as ${as}`}${replace ? ` --replace --confirm ${stream}` : ''}`;
    const parts = { journal: this.#journal, target: this.#target };
    const isReplaced = replace && (await streamNames(account)).includes(stream);
    const replaced = isReplaced ? await this.takeBeforeDeletion(stream, 'replaced by a snapshot') : null;
    const former = replaced === null ? '' : `The snapshot ${replaced} has what ${stream} had before the undo. `;
    const restored = await journalRestore(parts, { stream, folder, retry: former + retry }, async (note) => {
      if (isReplaced) await this.forgetIfRefused(replaced, () => this.#delete(stream));
      const options: RestoreOptions = {
        as,
        replication: replicationOn(this.#target),
        renames: this.#renames,
        onUpload: (upload) => note({ upload }),
      };
      return restoreSnapshot(account, folder, options).catch(async (error: unknown) => {
        throw replaced === null ? error : await this.#returnAfter(error, replaced, stream);
      });
    });
    await this.#store.forget(id);
    this.#target.runOrNull?.pollNow();
    // The age of a restored message counts from its first publish.
    const mayExpire = restored.messages > 0 && ((config.max_age ?? 0) > 0 || config.allow_msg_ttl === true);
    return { ...restored, ...(mayExpire && { mayExpire }) };
  }

  /** @throws JetlabError `not-allowed` if the stream has messages and Jetlab cannot take a snapshot of it */
  async #requireReplaceable(stream: string): Promise<void> {
    const detail = await this.#read(stream);
    if (detail === null || detail.state.messages === 0) return;
    const undo = await this.undoOf(detail);
    if (undo.can === 'undo') return;
    throw commandError('not-allowed', {
      reason: `the present messages of ${stream} would be lost for good. ${undo.reason.replace(/\.$/, '')}`,
      wayOut: `Nothing was changed. If you do not need them, delete ${stream} first.`,
    });
  }

  /**
   * Handles a failed restore that was meant to replace a stream: tries to bring the deleted stream back from
   * `snapshot`. Returns an error that reports the failure, and whether the stream is back.
   */
  async #returnAfter(failure: unknown, snapshot: string, stream: string): Promise<JetlabError> {
    const { account } = this.#target.run;
    const isBack = await restoreSnapshot(account, this.#store.folder(snapshot), {
      as: null,
      replication: replicationOn(this.#target),
      renames: this.#renames,
    }).then(
      () => true,
      () => false,
    );
    const reason = toErrorData(failure, 'snapshot.undo').message;
    return streamError('replacement-failed', { stream, reason, snapshot, isBack }, { cause: failure });
  }

  async #delete(stream: string): Promise<void> {
    const context = { request: `the deletion of ${stream}`, stream };
    await this.#target.run.account.api.deleteStream(stream, context);
  }

  #value() {
    const snapshots = [...this.#store.list];
    return {
      snapshots,
      bytes: snapshots.reduce((sum, snapshot) => sum + snapshot.bytes, 0),
      budget: this.#store.budget,
    };
  }
}
