import { isDeepStrictEqual } from 'node:util';
import type { RaftLog } from '#broker/cluster/raft/model/raft.ts';
import { Cell } from '#platform/rpc/cell.ts';
import type { ValueSource } from '#platform/rpc/serve.ts';
import type { LabService } from './lab-service.ts';

const MAX_RECORDED = 12;

/** The logs of the watched Raft groups, updated with each answer of the nodes. */
export class RaftLogs {
  readonly #lab: LabService;
  readonly #cells = new Map<string, Cell<RaftLog | null>>();
  /**
   * The Raft logs that are saved in recordings of the lab. Unlike the cells in `#cells`, subscribing to this cell does
   * not make the lab poll faster. The recorder is always subscribed to it, so polling would otherwise never slow down.
   */
  readonly #all = new Cell<RaftLog[]>([], { measureEveryMs: 1_000 });

  constructor(lab: LabService) {
    this.#lab = lab;
    lab.watch.onAssets(() => this.#onAssets());
    lab.watch.alsoWatchedBy(() => this.#cells.size > 0);
  }

  get all(): ValueSource<RaftLog[]> {
    return this.#all;
  }

  /**
   * Returns the source of one group's logs. All subscribers of a group share it, and it is removed when the last one
   * leaves.
   */
  of(group: string): ValueSource<RaftLog | null> {
    return {
      subscribe: (deliver) => {
        let cell = this.#cells.get(group);
        if (cell === undefined) {
          cell = new Cell<RaftLog | null>(this.#lab.watch.raftLogOf(group), {
            onWatched: (isWatched) => {
              if (!isWatched) this.#cells.delete(group);
              this.#lab.watch.watchersChanged();
            },
          });
          this.#cells.set(group, cell);
        }
        return cell.subscribe(deliver);
      },
    };
  }

  #onAssets(): void {
    if (this.#all.isWatched) this.#updateAll();
    for (const [group, cell] of this.#cells) {
      const log = this.#lab.watch.raftLogOf(group);
      if (isSame(cell.value, log)) continue;
      const isElection = cell.value?.leader !== log?.leader || cell.value?.term !== log?.term;
      cell.set(log, isElection ? 'now' : 'measure');
    }
  }

  #updateAll(): void {
    const withRaft = this.#lab.status.groups.value.filter((group) => group.term !== null);
    const rank = (kind: string) => (kind === 'consumer' ? 1 : 0);
    const logs = withRaft
      .toSorted((a, b) => rank(a.kind) - rank(b.kind))
      .slice(0, MAX_RECORDED)
      .flatMap(({ id }) => this.#lab.watch.raftLogOf(id) ?? []);
    const before = this.#all.value;
    if (logs.length === before.length && logs.every((log, i) => isSame(before[i] ?? null, log))) return;
    this.#all.set(logs, 'measure');
  }
}

/** Compares two logs, ignoring the time at which they were read. */
function isSame(a: RaftLog | null, b: RaftLog | null): boolean {
  return a === null || b === null ? a === b : isDeepStrictEqual({ ...a, at: 0 }, { ...b, at: 0 });
}
