import { randomUUID } from 'node:crypto';
import { labError } from '../lab/model/errors.ts';
import type { Actor, NodeName } from '../lab/model/node.ts';
import type { FaultContext } from './fault-context.ts';
import type { AppliedFault, FaultTarget, Proof } from './fault.ts';
import { nodesOf } from './link-aims.ts';
import { LinkFaults } from './link-faults.ts';
import { DEFAULT_BOUND_MS } from './model/fault-bound.ts';
import { faultError } from './model/fault-errors.ts';
import type { FaultProof, FaultRecipe, Injection, NodeAim } from './model/fault.ts';
import { FAULTS } from './registry.ts';
import { Roles } from './roles.ts';
import { HEALING, seeHealed } from './see-healed.ts';
import { TouchedDisks } from './touched-disks.ts';

const NOT_KNOWN: Proof = { state: 'unproved', evidence: '' };

export type EndedBy = NonNullable<Injection['endedBy']>;

export interface InjectOptions {
  by: Actor;
  /**
   * The fault ends by itself after this time; 60 s by default, `null` for never. Ignored for faults that do not need to
   * be cleared.
   */
  boundMs?: number | null | undefined;
  /**
   * What to do if the fault would change a node's stored data while another node has not recovered from such a change:
   * `touch` goes ahead, `refuse` throws `second-replica`.
   */
  secondReplica?: 'refuse' | 'touch' | undefined;
  /** Called with the nodes and links that the fault would hit, before anything changes. Throw to refuse the fault. */
  approve?(target: FaultTarget, losesData: boolean): void;
  /**
   * Called just before the fault is applied. If the fault is refused after that, Jetlab calls the returned function
   * with the error.
   */
  begun?(injection: Injection): (error: unknown) => void;
}

/** An active fault. */
interface Active {
  /** The current state of the fault. Each change creates a new object. */
  injection: Injection;
  target: FaultTarget;
  placed: AppliedFault;
  /** Aborts the polling for a proof. */
  over: AbortController;
  bound: NodeJS.Timeout | null;
  healing: Promise<void> | null;
}

/** How long to wait before trying again when clearing an expired fault has failed. */
const AGAIN_MS = 2_000;

/**
 * Injects faults into a running lab and tracks them.
 *
 * An injection first resolves the nodes and links to hit, and lets the caller approve them. Then it applies the fault
 * and waits for the proof. A fault ends when it is cleared, when its time limit (`bound`) is reached, or by itself when
 * its nodes are running again. After that, the injector checks that the lab has recovered.
 */
export class FaultInjector {
  readonly #context: FaultContext;
  readonly #onChange: (injection: Injection) => void;
  readonly #links: LinkFaults;
  readonly #disks: TouchedDisks;
  readonly #active = new Map<string, Active>();
  /**
   * The proof of each fault, by the injection's id. Entries stay after the fault has ended, because the proof can come
   * later: a restarted node can be ready before Jetlab has seen its new process.
   */
  readonly #proofs = new Map<string, Promise<Injection>>();
  /** Faults whose proof is still pending, including those that have ended. */
  readonly #proving = new Set<Active>();
  /** Ended faults for which Jetlab still checks the recovery. */
  readonly #healing = new Set<Active>();
  /**
   * Faults that are being injected but are not active yet. If one is cleared in this state, it ends as soon as it
   * becomes active.
   */
  readonly #starting = new Set<{ cleared: boolean }>();
  #isClosed = false;

  /**
   * @param onChange called for each injection when it has begun, when its proof is known, when it has ended, and when
   *   the recovery is known
   * @param touched nodes whose stored data an earlier run changed, and that have not recovered since
   */
  constructor(context: FaultContext, onChange: (injection: Injection) => void, touched: readonly NodeName[] = []) {
    this.#context = context;
    this.#onChange = onChange;
    this.#disks = new TouchedDisks(context, touched);
    this.#disks.keepOnly(context.nodes);
    this.#links = new LinkFaults({
      setMode: (link, mode) => context.setLinkMode(link, mode),
      onReplaced: (owner) => this.#replaced(owner),
    });
  }

  /** The active faults, oldest first. */
  get set(): Injection[] {
    return [...this.#active.values()].map((active) => active.injection);
  }

  /**
   * Returns the node that `aim` selects now, such as a stream's leader.
   *
   * @throws JetlabError `node-unknown`, `group-unknown`, `aim-unresolved`
   */
  nodeOf(aim: NodeAim): Promise<NodeName> {
    return new Roles(this.#context).node(aim);
  }

  /** Returns the nodes and links that a fault would hit if it were injected now. Changes nothing. */
  async aim(recipe: FaultRecipe): Promise<FaultTarget> {
    return FAULTS[recipe.kind].aim(recipe, new Roles(this.#context));
  }

  /**
   * Resolves when the fault is active; the proof comes later.
   *
   * @throws JetlabError if the target or the lab refuses: `aim-unresolved`, `node-unknown`, `node-wrong-state`,
   *   `node-store-held`, `second-replica`, `unsupported-here`, `fault-impossible`. Then nothing has changed.
   */
  async inject(recipe: FaultRecipe, options: InjectOptions): Promise<Injection> {
    if (this.#isClosed) throw labError('broker-host-gone', { reason: 'the lab has ended' });
    const fault = FAULTS[recipe.kind];
    const losesData = fault.storage === 'loses-data';
    const starting = { cleared: false };
    this.#starting.add(starting);
    try {
      const target = await this.aim(recipe);
      options.approve?.(target, losesData);
      const release = losesData ? await this.#disks.touch(target.nodes, options.secondReplica ?? 'refuse') : null;
      const id = randomUUID().slice(0, 8);
      const [startedAt, begun] = [Date.now(), performance.now()];
      const injection: Injection = {
        id,
        recipe,
        title: target.title,
        resolved: target.resolved,
        nodes: target.nodes,
        by: options.by,
        startedAt,
        boundMs: fault.undo === 'heals' ? (options.boundMs === undefined ? DEFAULT_BOUND_MS : options.boundMs) : null,
        proof: { state: 'pending', evidence: '', at: null, tookMs: null },
        endedAt: null,
        endedBy: null,
        healed: null,
        undo: fault.undo,
        facts: {},
      };
      const refused = options.begun?.(injection);
      const placed = await this.#apply(id, recipe, target, options.by).catch((error: unknown) => {
        release?.();
        refused?.(error);
        throw error;
      });
      const active = this.#keep(begun, target, placed, { ...injection, facts: placed.facts ?? {} });
      if (starting.cleared || this.#isClosed) await this.#clear(active, 'clear-all').catch(() => undefined);
      return active.injection;
    } finally {
      this.#starting.delete(starting);
    }
  }

  /** Resolves when the injection's proof is known, with the injection. @throws JetlabError `fault-unknown` */
  proofOf(id: string): Promise<Injection> {
    return this.#proofs.get(id) ?? Promise.reject(faultError('fault-unknown', { id }));
  }

  /** Clears the fault. @throws JetlabError `fault-unknown`. If clearing fails, the fault stays active. */
  async clear(id: string, by: EndedBy = 'you'): Promise<Injection> {
    const active = this.#active.get(id);
    if (active === undefined) throw faultError('fault-unknown', { id });
    await this.#clear(active, by);
    return active.injection;
  }

  /**
   * Clears every fault, including faults that are about to begin. Continues if one fails. Returns the faults that were
   * active.
   *
   * @throws the error of the first fault that could not be cleared
   */
  async clearAll(by: EndedBy = 'clear-all'): Promise<Injection[]> {
    for (const starting of this.#starting) starting.cleared = true;
    const all = [...this.#active.values()];
    const results = await Promise.allSettled(all.map((active) => this.#clear(active, by)));
    const failed = results.find((result) => result.status === 'rejected');
    if (failed) throw failed.reason;
    return all.map((active) => active.injection);
  }

  /** Ends the faults that are over by themselves. Call this whenever the state of a node has changed. */
  nodeChanged(): void {
    for (const active of Array.from(this.#active.values())) this.#endIfOver(active);
  }

  /** Call this when a node has joined or left. Ends each fault whose nodes or links have all been removed. */
  membersChanged(): void {
    const { nodes } = this.#context;
    const isThere = (node: NodeName): boolean => nodes.includes(node);
    this.#disks.keepOnly(nodes);
    for (const active of new Set([...this.#active.values(), ...this.#healing])) {
      const { target } = active;
      if (target.nodes.every(isThere)) continue;
      const hadLinks = target.links.length > 0;
      const gone = target.links.filter((link) => !nodesOf([link]).every(isThere));
      this.#links.forget(gone.map(({ id }) => id));
      // Changes `target` in place, because the fault's `prove` and `heal` functions refer to this same object.
      target.links = target.links.filter((link) => !gone.includes(link));
      target.nodes = target.nodes.filter(isThere);
      if (hadLinks ? target.links.length > 0 : target.nodes.length > 0) continue;
      active.over.abort();
      if (this.#healing.has(active)) this.#reportHealed(active, null);
      this.#end(active, 'lab', 'unchecked');
    }
    this.nodeChanged();
  }

  /** Nodes whose stored data was changed and that have not recovered since. */
  get touchedDisks(): NodeName[] {
    return this.#disks.touched;
  }

  /** Marks every fault as ended, without undoing its effects. Call this when the lab is stopping. */
  close(): void {
    this.#isClosed = true;
    // Pending proofs become unproved now, because a proof that arrived later could not be stored.
    for (const active of Array.from(this.#proving)) {
      active.over.abort();
      this.#proved(active, { ...active.injection.proof, state: 'unproved', evidence: 'The lab stopped before.' });
    }
    for (const active of Array.from(this.#active.values())) this.#end(active, 'lab');
    for (const active of Array.from(this.#healing)) this.#reportHealed(active, null);
  }

  async #apply(id: string, recipe: FaultRecipe, target: FaultTarget, by: Actor): Promise<AppliedFault> {
    const job = { id, recipe, target, context: this.#context, links: this.#links, by };
    try {
      return await FAULTS[recipe.kind].inject(job);
    } catch (error) {
      await this.#links.remove(id).catch(() => undefined);
      throw error;
    }
  }

  #keep(begun: number, target: FaultTarget, placed: AppliedFault, injection: Injection): Active {
    const over = new AbortController();
    const active: Active = { injection, target, placed, over, bound: null, healing: null };
    this.#active.set(injection.id, active);
    if (injection.boundMs !== null) this.#setBound(active, injection.boundMs);
    this.#onChange(injection);
    this.#proving.add(active);
    this.#proofs.set(injection.id, this.#prove(active, begun));
    this.#endIfOver(active);
    return active;
  }

  #setBound(active: Active, ms: number): void {
    active.bound = setTimeout(() => {
      this.#clear(active, 'bound').catch(() => {
        if (this.#isSet(active)) this.#setBound(active, AGAIN_MS);
      });
    }, ms);
  }

  /**
   * Waits for the proof of a fault and records it. Never rejects. A proof can arrive after the fault has ended: a node
   * can be ready again before Jetlab sees its new process.
   */
  async #prove(active: Active, begun: number): Promise<Injection> {
    const { placed, over } = active;
    const { state, evidence, facts } = await placed.prove(over.signal).catch((error: unknown): Proof => ({
      state: 'unproved',
      evidence: `Jetlab could not look for a proof: ${error instanceof Error ? error.message : String(error)}`,
    }));
    active.injection = { ...active.injection, facts: { ...active.injection.facts, ...facts } };
    const isCutShort = over.signal.aborted && state === 'unproved';
    this.#proved(active, {
      state,
      evidence: isCutShort ? `${evidence} The fault was cleared before Jetlab had a proof.` : evidence,
      at: Date.now(),
      tookMs: Math.round(performance.now() - begun),
    });
    if (placed.isOver === 'at-proof' && active.healing === null) this.#end(active, 'lab');
    return active.injection;
  }

  #proved(active: Active, proof: FaultProof): void {
    if (!this.#proving.delete(active)) return;
    active.injection = { ...active.injection, proof };
    this.#onChange(active.injection);
  }

  async #clear(active: Active, by: EndedBy): Promise<void> {
    active.over.abort();
    active.healing ??= active.placed.heal().finally(() => (active.healing = null));
    await active.healing;
    this.#end(active, by);
  }

  #replaced(id: string): void {
    const active = this.#active.get(id);
    if (active === undefined) return;
    active.over.abort();
    this.#end(active, 'replaced');
  }

  #endIfOver(active: Active): void {
    const { isOver } = active.placed;
    // Skips a fault that is being cleared. Clearing also changes the state of the node, which must not count as the
    // fault ending by itself.
    if (active.healing !== null) return;
    if (typeof isOver === 'function' && isOver()) this.#end(active, 'lab');
  }

  #end(active: Active, by: EndedBy, recovery: 'checked' | 'unchecked' = 'checked'): void {
    if (!this.#isSet(active)) return;
    this.#active.delete(active.injection.id);
    if (active.bound !== null) clearTimeout(active.bound);
    const healed = active.placed.healed ?? FAULTS[active.injection.recipe.kind].healed;
    // The recovery is not checked if a later fault replaced this one, or if the lab has stopped.
    const checksRecovery = healed !== undefined && recovery === 'checked' && by !== 'replaced' && !this.#isClosed;
    active.injection = {
      ...active.injection,
      endedAt: Date.now(),
      endedBy: by,
      healed: checksRecovery ? HEALING : null,
    };
    this.#onChange(active.injection);
    if (checksRecovery) void this.#seeHealed(active);
  }

  async #seeHealed(active: Active): Promise<void> {
    const { injection, placed, target } = active;
    const { recipe } = injection;
    this.#healing.add(active);
    const healed = await seeHealed({
      check: () => placed.healed?.() ?? FAULTS[recipe.kind].healed?.(this.#context, target, recipe) ?? NOT_KNOWN,
      withinMs: placed.healedWithinMs,
      hasEndedByItself: injection.endedBy === 'lab',
      areOthersSet: () => this.#active.size > 0 || this.#starting.size > 0,
      isOver: () => this.#isClosed || !this.#healing.has(active),
    });
    if (healed !== null) this.#reportHealed(active, healed);
  }

  #reportHealed(active: Active, healed: FaultProof | null): void {
    this.#healing.delete(active);
    active.injection = { ...active.injection, healed };
    this.#onChange(active.injection);
  }

  #isSet(active: Active): boolean {
    return this.#active.get(active.injection.id) === active;
  }
}
