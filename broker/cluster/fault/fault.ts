import type { Actor, NodeName } from '../lab/model/node.ts';
import type { FaultContext } from './fault-context.ts';
import type { AimedLink } from './link-aims.ts';
import type { LinkFaults } from './link-faults.ts';
import type { FaultKind, FaultRecipe, Injection } from './model/fault.ts';
import type { Roles } from './roles.ts';

export type RecipeOf<K extends FaultKind> = Extract<FaultRecipe, { kind: K }>;
export type Facts = Injection['facts'];

/** The nodes and links that a fault hits, after roles such as "the leader" were resolved at injection. */
export interface FaultTarget {
  /** A short description of the fault, such as "n1 killed". */
  title: string;
  /** The names of the affected nodes and links: `n1`, `n1-n2`, `client-n3`. */
  resolved: string[];
  /** Every affected node. For a link, both ends. */
  nodes: NodeName[];
  links: AimedLink[];
}

/** The input of `inject` that is the same for all kinds of fault. */
export interface AnyJob {
  /** The injection's id. Effects on links are registered under this id. */
  id: string;
  target: FaultTarget;
  context: FaultContext;
  links: LinkFaults;
  by: Actor;
}

export interface Job<K extends FaultKind> extends AnyJob {
  recipe: RecipeOf<K>;
}

/** The result of a check. `evidence` says what Jetlab saw, whether or not it proves the fault. */
export interface Proof {
  state: 'proved' | 'unproved';
  evidence: string;
  /** Details that were found while proving the fault. */
  facts?: Facts;
}

/** What `inject` returns: the functions that prove and clear a fault that is now in effect. */
export interface AppliedFault {
  /** Details that are stored with the injection. */
  facts?: Facts;
  /**
   * Polls for the effect until it is proved or the time is over. `signal` aborts when the fault is cleared. Never
   * rejects because of a node's response.
   */
  prove(signal: AbortSignal): Promise<Proof>;
  /**
   * Undoes the fault, whatever state it is in, and starts the nodes that it stopped. Does nothing if the lab has
   * already recovered.
   */
  heal(): Promise<void>;
  /**
   * Says when the fault ends by itself. A function is called after each change of a node's state, and returns true if
   * the fault is over. With `at-proof`, the fault is over as soon as it is proved. If `isOver` is left out, the fault
   * lasts until it is cleared.
   */
  isOver?: (() => boolean) | 'at-proof';
  /**
   * Checks that the lab has recovered. If present, it is used instead of `Fault.healed`. Provide it when the check
   * needs data from this particular injection.
   */
  healed?(): Promise<Proof>;
  /** The time limit for the check of the recovery; 30 s by default. */
  healedWithinMs?: number;
}

/** The implementation of one kind of fault. Each has a file in `faults/` and an entry in `registry.ts`. */
export interface Fault<K extends FaultKind = FaultKind> {
  readonly kind: K;
  readonly undo: Injection['undo'];
  /** Set to `loses-data` if the fault deletes or changes a node's stored data. */
  readonly storage?: 'loses-data';
  /**
   * Finds the nodes and links that the fault would hit. Changes nothing.
   *
   * @throws JetlabError `aim-unresolved`, `node-unknown`, `fault-impossible`
   */
  aim(recipe: RecipeOf<K>, roles: Roles): Promise<FaultTarget> | FaultTarget;
  /**
   * Checks that the lab has recovered after the fault ended, from what servers and links report. Missing if there is
   * nothing to recover from.
   */
  healed?(context: FaultContext, target: FaultTarget, recipe: RecipeOf<K>): Promise<Proof> | Proof;
  /** Applies the fault, and resolves when it is active. Before it throws, this method must undo all its changes. */
  inject(job: Job<K>): Promise<AppliedFault>;
}

/**
 * Defines a kind of fault. Its recipe is type-checked in the defining file, and the returned type drops the kind, so
 * that the registry can hold all faults.
 */
export function defineFault<K extends FaultKind>(fault: Fault<K>): Fault {
  return fault as unknown as Fault;
}
