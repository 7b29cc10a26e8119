import { faultError } from '#broker/cluster/fault/model/fault-errors.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { isNodeName } from '#broker/cluster/lab/model/node-name.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { FaultRecord } from '../history/history.ts';

type Proof = FaultRecord['proof'];

interface Entry {
  /** The id of the fault in the experiment's file. */
  id: string;
  title: string;
  recipe: FaultRecord['recipe'];
  resolved: readonly string[];
  startedAt: number;
  endedAt: number | null;
  proof: Proof;
  healed: Proof | null;
}

/**
 * Records every fault of a run, whether it acts on the lab or on a client. Faults are identified by their id in the
 * experiment's file. Times are milliseconds since the start of the run.
 */
export class FaultLog {
  readonly #startedAt: number;
  readonly #entries = new Map<string, Entry>();
  /** Maps each injection id to the fault's id in the experiment's file. */
  readonly #ids = new Map<string, string>();
  /**
   * Updates of injections whose id is not registered yet: a fault can be proved and over before its `inject` call
   * returns.
   */
  readonly #early = new Map<string, Injection>();

  /** @param startedAt start of the run in milliseconds since the epoch, used to convert the times of injections */
  constructor(startedAt: number) {
    this.#startedAt = startedAt;
  }

  get records(): FaultRecord[] {
    return [...this.#entries.values()].map((entry) => ({ ...entry }));
  }

  /** Active injections, newest first. Jetlab clears them in this order. */
  get set(): { id: string; injection: string }[] {
    return [...this.#ids]
      .flatMap(([injection, id]) => (this.#entries.get(id)?.endedAt === null ? [{ id, injection }] : []))
      .reverse();
  }

  /** The ids of the active faults that act on the experiment's clients or logins, not on the lab. */
  get misbehaving(): string[] {
    const ofLab = new Set(this.#ids.values());
    return [...this.#entries.values()].flatMap(({ id, endedAt }) => (endedAt === null && !ofLab.has(id) ? [id] : []));
  }

  injectionOf(id: string): string | null {
    for (const [injection, own] of this.#ids) if (own === id) return injection;
    return null;
  }

  isSet(id: string): boolean {
    return this.#entries.get(id)?.endedAt === null;
  }

  injected(id: string, injection: Injection): void {
    this.#ids.set(injection.id, id);
    this.#entries.set(id, {
      id,
      title: injection.title,
      recipe: injection.recipe,
      resolved: injection.resolved,
      startedAt: injection.startedAt - this.#startedAt,
      endedAt: null,
      proof: { state: 'pending', evidence: '' },
      healed: null,
    });
    this.changed(this.#early.get(injection.id) ?? injection);
    this.#early.clear();
  }

  /**
   * Updates a fault's record from its injection. An update of an unknown injection is kept in `#early`, in case it
   * turns out to belong to this run.
   */
  changed(injection: Injection): void {
    const entry = this.#entries.get(this.#ids.get(injection.id) ?? '');
    if (!entry) return void this.#early.set(injection.id, injection);
    entry.proof = seen(injection.proof);
    entry.healed = injection.healed === null ? null : seen(injection.healed);
    entry.endedAt = injection.endedAt === null ? null : injection.endedAt - this.#startedAt;
  }

  /**
   * Records the start of a fault that has no injection: a misbehaving client, a changed login, or a change of the lab's
   * members.
   *
   * @param on the name of what is affected, such as the client or the user
   */
  misbehaves(id: string, title: string, on: string, at: number): void {
    const proof: Proof = { state: 'pending', evidence: '' };
    this.#entries.set(id, {
      id,
      title,
      recipe: null,
      resolved: [on],
      startedAt: at,
      endedAt: null,
      proof,
      healed: null,
    });
  }

  proved(id: string, evidence: string): void {
    const entry = this.#entries.get(id);
    if (entry) entry.proof = { state: 'proved', evidence };
  }

  unproved(id: string, evidence: string): void {
    const entry = this.#entries.get(id);
    if (entry) entry.proof = { state: 'unproved', evidence };
  }

  /**
   * Returns the single node that a fault has hit. For a fault on links, that is the node that all its links have in
   * common.
   *
   * @throws JetlabError
   */
  nodeHitBy(id: string): NodeName {
    const ends = (this.#entries.get(id)?.resolved ?? []).map((name) => name.split('-').filter(isNodeName));
    const [node, ...others] = ends[0]?.filter((name) => ends.every((names) => names.includes(name))) ?? [];
    if (node !== undefined && others.length === 0) return node;
    throw faultError('aim-unresolved', {
      aim: `node that ${id} has hit`,
      reason: 'it has not hit exactly one node',
    });
  }

  behaves(id: string, at: number): void {
    const entry = this.#entries.get(id);
    if (entry && entry.endedAt === null) entry.endedAt = at;
  }

  /** Whether any fault still waits for the proof of its effect or of its recovery. */
  get isPending(): boolean {
    return [...this.#entries.values()].some(({ proof, healed }) =>
      [proof, healed].some((proof) => proof?.state === 'pending'),
    );
  }

  /** Marks every proof that is still pending at the end of the run as unproved. */
  close(): void {
    for (const entry of this.#entries.values()) {
      entry.proof = closed(entry.proof, 'Jetlab did not see its effect');
      if (entry.healed) entry.healed = closed(entry.healed, 'Jetlab did not see the recovery');
    }
  }
}

function seen({ state, evidence }: Proof): Proof {
  return { state, evidence };
}

function closed(proof: Proof, unseen: string): Proof {
  return proof.state === 'pending' ? { state: 'unproved', evidence: proof.evidence || unseen } : proof;
}
