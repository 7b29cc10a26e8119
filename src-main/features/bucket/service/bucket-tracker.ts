import { isDeepStrictEqual } from 'node:util';
import { waitUntil } from '#basics/node/wait/index.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import type { NodeAnswer } from '#features/target/service/node-answers.ts';
import { withStranded } from '#features/target/service/stranded.ts';
import type { Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import type { BucketNodes } from './bucket-figures.ts';

type Summary = BucketNodes & { config: { bucket: string } };
type ListOf<T> = (groups: readonly RaftGroup[], answers: readonly NodeAnswer[], known: readonly T[]) => T[];

/** How long to wait for a change of a bucket to appear in the list of buckets. It usually takes 100 ms. */
const LISTED_WITHIN_MS = 2_000;

/**
 * Tracks the buckets of one kind, as the nodes report them. Subscribers are notified immediately when a bucket's
 * configuration, leader or nodes change. Counts and sizes are sent a few times per second.
 */
export class BucketTracker<T extends Summary> {
  readonly cell: Cell<T[]>;
  readonly #target: Target;
  readonly #listOf: ListOf<T>;

  constructor(target: Target, listOf: ListOf<T>) {
    this.#target = target;
    this.#listOf = listOf;
    this.cell = new Cell<T[]>([], { onWatched: () => target.watch.watchersChanged() });
    target.watch.alsoWatchedBy(() => this.cell.isWatched, { isList: true });
    target.watch.onAssets(() => this.#poll());
  }

  find(bucket: string): T | null {
    return this.cell.value.find((item) => item.config.bucket === bucket) ?? null;
  }

  /**
   * Waits until the bucket's entry in the list satisfies `isSo`, for example after a change. A timeout is not an error,
   * because a later update of the list will show the change.
   */
  async until(bucket: string, isSo: (found: T | null) => boolean): Promise<void> {
    if (this.#target.watch.isIdle) return;
    this.#target.runOrNull?.pollNow();
    await waitUntil(() => isSo(this.find(bucket)), { timeoutMs: LISTED_WITHIN_MS, everyMs: 20 });
  }

  #poll(): void {
    const { groups, answers } = withStranded(this.#target);
    const before = this.cell.value;
    const next = this.#listOf(groups, answers, this.#target.runOrNull === null ? [] : before);
    if (isDeepStrictEqual(next, before)) return;
    const facts = (list: readonly T[]) =>
      list.map(({ config, leader, nodes, stale }) => ({ config, leader, nodes, stale }));
    this.cell.set(next, isDeepStrictEqual(facts(next), facts(before)) ? 'measure' : 'now');
  }
}
