import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { LabStore } from '#platform/workspace/lab-store.ts';
import { FAULTS_KEY } from './store-keys.ts';

/** How many ended faults to keep. */
const KEPT = 100;

/**
 * The active and recent faults. They are stored in the workspace, so that they are still known after a restart of the
 * host.
 */
export class FaultRecords {
  readonly #store: LabStore;
  #injections: Injection[];
  #touched: NodeName[];

  constructor(store: LabStore) {
    this.#store = store;
    const { injections, touched } = store.read(FAULTS_KEY) ?? { injections: [], touched: [] };
    this.#injections = injections;
    this.#touched = touched;
  }

  /** The faults, in the order of their injection. */
  get all(): Injection[] {
    return this.#injections;
  }

  /** The nodes whose stored data a fault has changed, and that have not recovered since. */
  get touched(): NodeName[] {
    return this.#touched;
  }

  get(id: string): Injection | null {
    return this.#injections.find((injection) => injection.id === id) ?? null;
  }

  put(injection: Injection, touched: NodeName[]): void {
    const isKnown = this.#injections.some(({ id }) => id === injection.id);
    const changed = isKnown
      ? this.#injections.map((item) => (item.id === injection.id ? injection : item))
      : [...this.#injections, injection];
    this.#touched = touched;
    this.#write(changed);
  }

  /**
   * Finds the faults that were still active when the previous host process exited. Marks them as ended at the time
   * `at`, and returns them.
   */
  endLeftovers(at: number): Injection[] {
    const isLeft = (injection: Injection) => injection.endedAt === null;
    const isHealing = (injection: Injection) => injection.healed?.state === 'pending';
    const left = this.#injections.filter(isLeft);
    if (left.length > 0 || this.#injections.some(isHealing)) {
      const without = (injection: Injection): Injection =>
        isHealing(injection) ? { ...injection, healed: null } : injection;
      this.#write(
        this.#injections.map((injection) => (isLeft(injection) ? endWith(injection, at) : without(injection))),
      );
    }
    return left;
  }

  #write(injections: Injection[]): void {
    const ended = injections.filter((injection) => injection.endedAt !== null);
    const dropped = new Set(ended.slice(0, -KEPT));
    this.#injections = injections.filter((injection) => !dropped.has(injection));
    this.#store.write(FAULTS_KEY, { injections: this.#injections, touched: this.#touched });
  }
}

function endWith(injection: Injection, at: number): Injection {
  const { proof, startedAt } = injection;
  const evidence = 'Jetlab stopped before it had a proof.';
  return {
    ...injection,
    endedAt: Math.max(startedAt, at),
    endedBy: 'lab',
    proof: proof.state === 'pending' ? { ...proof, state: 'unproved', evidence } : proof,
  };
}
