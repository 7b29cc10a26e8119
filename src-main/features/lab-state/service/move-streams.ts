import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { fittedStream, type LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { LabRun } from '#features/cluster/service/lab-run.ts';
import { originsFirst } from '#features/stream/model/origins-first.ts';
import { losesSourcePositions } from '#features/stream/model/source-position.ts';
import { createStream } from '#features/stream/service/create-stream.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import { keepSourcePositions } from '#features/stream/service/snapshot/keep-source-positions.ts';
import { newBackupFolder } from '#features/stream/service/snapshot/new-backup-folder.ts';
import { restoreSnapshot } from '#features/stream/service/snapshot/restore-snapshot.ts';
import { takeSnapshot } from '#features/stream/service/snapshot/take-snapshot.ts';
import { takesSnapshot } from '#features/stream/service/snapshot/takes-snapshot.ts';
import { streamNames } from '#features/stream/service/stream-names.ts';
import { retryDuringElection } from '#platform/nats/retry-during-election.ts';
import type { WorkTracker } from './work-tracker.ts';

/** The JetStream connections of a lab: `account` for all regions, and `edges` with one for each edge site. */
type Accounts = Pick<LabRun, 'account' | 'edges'>;

/**
 * A stream that is being moved. `folder` has its backup. It is `null` for a memory stream on a server that is too old
 * to back it up; then only the configuration moves.
 */
interface Packed {
  /** The edge that holds the stream; `null` if it is in a region. */
  edge: string | null;
  config: StreamConfig;
  /** The nodes that hold the stream. */
  holders: NodeName[];
  folder: string | null;
}

/**
 * Backs up the streams of a lab with their consumers, and restores them on servers with empty storage. The data folders
 * cannot be reused for another shape: a standalone server that joins a cluster deletes its earlier streams.
 */
export class StreamMove {
  readonly #dir: string;
  readonly #work: Pick<WorkTracker, 'step' | 'more'>;
  #packed: Packed[] = [];
  readonly #unpacked = new Set<Packed>();

  constructor(dir: string, work: Pick<WorkTracker, 'step' | 'more'>) {
    this.#dir = dir;
    this.#work = work;
  }

  /**
   * Whether the last `unpack` uploaded a stream with several replicas. Until the servers restart, such a stream would
   * stall at a change of its replicas, and the server that took the upload reports another creation time for it.
   */
  needsRestart = false;
  /** The streams that move without their messages, because an old server version cannot back up memory streams. */
  readonly emptied: string[] = [];

  /**
   * The streams that were not moved, because they were on an edge site that the new lab does not have. They exist only
   * in the saved state.
   */
  readonly left: string[] = [];

  /** The memory streams that were on an edge site that the new lab does not have, and have no backup. */
  readonly lost: string[] = [];

  /** The empty streams that will copy the messages of their sources again. */
  readonly recopied: string[] = [];

  /** The consumers that may deliver acked messages again, as `STREAM/NAME`. */
  readonly rewound: string[] = [];

  /** The streams that lost a tag of their placement, because no new node has it. */
  readonly unplaced: string[] = [];

  async pack({ account, edges }: Accounts, signal: AbortSignal): Promise<void> {
    const found = await Promise.all(
      [[null, account] as const, ...edges].map(async ([edge, at]) =>
        Promise.all(
          (await retryDuringElection(signal, () => streamNames(at))).map(async (name) => {
            return { edge, at, ...(await retryDuringElection(signal, () => readStream(at, name))) };
          }),
        ),
      ),
    );
    const streams = found.flat();
    this.#work.step(
      'copying',
      streams.reduce((sum, { state }) => sum + state.bytes, 0),
    );
    for (const [i, { config, state, edge, at, cluster }] of streams.entries()) {
      signal.throwIfAborted();
      if (losesSourcePositions({ config, state })) this.recopied.push(config.name);
      const holders = [cluster.leader, ...cluster.replicas.map(({ node }) => node)].filter((node) => node !== null);
      if (!takesSnapshot(at, { config, cluster })) {
        this.#packed.push({ edge, config, holders, folder: null });
        continue;
      }
      const into = await newBackupFolder(join(this.#dir, String(i)));
      let reported = 0;
      const onProgress = ({ bytes }: { bytes: number }): void => {
        this.#work.more(bytes - reported);
        reported = bytes;
      };
      const { repeats } = await takeSnapshot(at, config.name, { into, consumers: true, signal, onProgress });
      this.rewound.push(...repeats.map(({ consumer }) => `${config.name}/${consumer}`));
      if (config.sources?.length) {
        const origins = streams.filter((stream) => stream.edge === edge);
        const createdAt = new Map(origins.map((origin) => [origin.config.name, Date.parse(origin.created)]));
        await keepSourcePositions(into.folder, createdAt);
      }
      this.#packed.push({ edge, config, holders, folder: into.folder });
    }
  }

  /**
   * Restores the streams of one kind of storage in the new lab, with replicas and placement adapted to the shape `to`.
   *
   * While `needsRestart` is set afterwards, restart the servers and call this again. A stream on disk waits for that
   * restart if its origin needs it: otherwise it could take the origin for a new stream, and copy all messages again.
   *
   * @param keepReplicas the streams that must not get more replicas
   */
  async unpack(
    { account, edges }: Accounts,
    from: LabShape,
    to: LabShape,
    keepReplicas: readonly string[],
    storage: 'file' | 'memory',
  ): Promise<void> {
    const packed = this.#packed.filter((own) => (own.config.storage ?? 'file') === storage && !this.#unpacked.has(own));
    const awaitRestart = new Set<string>();
    this.needsRestart = false;
    if (packed.length > 0) this.#work.step('making', packed.length);
    for (const stream of originsFirst(packed)) {
      const { edge, config, holders, folder } = stream;
      if (storage === 'file' && config.sources?.some(({ name }) => awaitRestart.has(name))) {
        awaitRestart.add(config.name);
        continue;
      }
      this.#unpacked.add(stream);
      const onReplicatedUpload = (): void => {
        awaitRestart.add(config.name);
        this.needsRestart = true;
      };
      const at = edge === null ? account : edges.get(edge);
      const fitted = (config: StreamConfig): StreamConfig => {
        if (edge !== null) return config;
        const { placement: _placement, ...rest } = config;
        const moved = { ...rest, ...fittedStream(config, holders, from, to) };
        if (!keepReplicas.includes(config.name)) return moved;
        return { ...moved, num_replicas: Math.min(moved.num_replicas ?? 1, config.num_replicas ?? 1) };
      };
      if (at === undefined) (folder === null ? this.lost : this.left).push(config.name);
      else if (folder === null) {
        await createStream(at, fitted(config), null);
        this.emptied.push(config.name);
      } else await restoreSnapshot(at, folder, { fit: fitted, replication: 'begin-scale-up', onReplicatedUpload });
      const tagsOf = ({ placement }: StreamConfig): number => placement?.tags?.length ?? 0;
      if (tagsOf(fitted(config)) < tagsOf(config)) this.unplaced.push(config.name);
      this.#work.more(1);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.#dir, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 });
  }
}
