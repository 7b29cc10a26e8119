import type { LabRun } from './lab-run.ts';

/**
 * Speeds up a start of the lab by making the Raft groups elect their leaders early, unless a feature needs elections at
 * their real speed.
 */
export class StartElections {
  readonly #conditions: (() => boolean)[] = [];
  #start: QuickStart | null = null;

  /**
   * Registers a condition that turns early elections off while it returns true. Features use this to keep elections at
   * their normal speed while users watch or measure them.
   */
  keepWhile(isAtWork: () => boolean): void {
    this.#conditions.push(isAtWork);
  }

  /** Starts triggering early elections. Call it just before the lab's servers start. */
  begin(run: LabRun): void {
    const areKept = (): boolean => this.#conditions.some((isAtWork) => isAtWork());
    this.#start = areKept() ? null : quickStart(run, areKept);
  }

  /**
   * Call it when the nodes are ready. Returns a sentence about the early elections to append to the timeline entry,
   * with a leading space, or an empty string.
   */
  ready(): string {
    this.#start?.ready();
    return formatQuick(this.#start?.asked ?? 0);
  }
}

interface QuickStart {
  /** How many Raft groups were asked to elect a leader. */
  readonly asked: number;
  /** Call it when the nodes are ready. Groups of streams and consumers may still lack a leader then. */
  ready(): void;
}

/**
 * Triggers early elections in the Raft groups of a starting lab. Stops when every group has a leader, when the lab
 * stops, or when `areElectionsKept` returns true. Once the lab is ready, it also stops as soon as a node changes its
 * state, because a user who kills a leader wants to see how long an election takes.
 */
function quickStart(run: LabRun, areElectionsKept: () => boolean): QuickStart {
  const elections = run.cluster.quickElections(() => !areElectionsKept());
  let isReady = false;
  const stop = run.cluster.onState(() => void (isReady ? elections.close() : elections.watchForLeaderless()));
  const end = (): void => {
    stop();
    void elections.close();
  };
  run.over.signal.addEventListener('abort', end);
  return {
    get asked() {
      return elections.asked.size;
    },
    ready() {
      isReady = true;
      void elections.watchForLeaderless().then(end);
    },
  };
}

/** Like `quickStart`, but keeps triggering early elections until the lab stops. */
export function keepElectionsQuick(run: LabRun): void {
  const elections = run.cluster.quickElections();
  run.cluster.onState(() => void elections.watchForLeaderless());
  run.over.signal.addEventListener('abort', () => void elections.close());
}

function formatQuick(groups: number): string {
  if (groups === 0) return '';
  return (
    ` Jetlab asked ${groups === 1 ? 'the Raft group' : `${groups} Raft groups`} to elect a leader at once: by themselves, ` +
    'servers wait 4 to 9 s after a restart.'
  );
}
