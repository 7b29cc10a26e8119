import type { InvariantResult } from '../model/experiment-verdict.ts';
import type { Evidence } from './evidence.ts';

/**
 * A rule that must hold in an experiment, such as "every acked message is stored". `check` returns `unknown` if the
 * evidence is not enough to decide, and `not-asked` if the rule does not apply to the experiment.
 */
export interface Invariant {
  readonly id: string;
  readonly title: string;
  readonly kind: InvariantResult['kind'];
  check(evidence: Evidence): Result;
}

export type Result =
  | { state: 'holds' | 'unknown' | 'not-asked'; text: string }
  | { state: 'violated'; text: string; named: string[]; count: number };

/** The report names at most this many violations of a rule, but counts all of them. */
const MAX_NAMED = 50;

/** Collects violations of a rule. */
export class Offenders {
  readonly #named: string[] = [];
  #count = 0;

  get count(): number {
    return this.#count;
  }

  /** Counts a violation. Calls `name` only while the list of named violations is not full. */
  add(name: () => string): void {
    this.#count += 1;
    if (this.#named.length < MAX_NAMED) this.#named.push(name());
  }

  /** Returns the invariant's result: `violated` if any violation was collected, or else what `otherwise` returns. */
  result(violated: (count: number) => string, otherwise: () => Result): Result {
    if (this.#count === 0) return otherwise();
    return { state: 'violated', text: violated(this.#count), named: this.#named, count: this.#count };
  }
}

export const holds = (text: string): Result => ({ state: 'holds', text });
export const unknown = (text: string): Result => ({ state: 'unknown', text });
export const notAsked = (text: string): Result => ({ state: 'not-asked', text });
