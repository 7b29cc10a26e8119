import type { FaultRecipe, Injection } from '#broker/cluster/fault/model/fault.ts';
import { isTrip } from '#broker/cluster/fault/model/trip.ts';
import type { LabView } from './lab-view.ts';
import { RESUME_TIMEOUT_MS } from './program-under-test.ts';

/** The time limit of each fault of a trial. */
export const BOUND_MS = 180_000;

/** Faults that are set together, and cleared together. */
export class Faults implements AsyncDisposable {
  readonly #view: LabView;
  readonly #ids: string[] = [];

  constructor(view: LabView) {
    this.#view = view;
  }

  get areProved(): boolean {
    return this.#injections().every(({ proof }) => proof.state !== 'pending');
  }

  get areOver(): boolean {
    return this.#injections().every(({ endedAt }) => endedAt !== null);
  }

  async inject(recipes: readonly FaultRecipe[]): Promise<void> {
    const view = this.#view;
    for (const recipe of recipes)
      this.#ids.push((await view.host.call('fault.inject', { recipe, boundMs: BOUND_MS })).id);
    await view.until(() => this.#injections().length === this.#ids.length, RESUME_TIMEOUT_MS);
  }

  /**
   * Clears the faults and waits until the lab is healthy. Returns the faults' proofs, and in `unknown` a sentence for
   * each fault without a proof.
   */
  async heal(): Promise<{ proofs: string[]; unknown: string[] }> {
    const view = this.#view;
    const touchesLab = this.#injections().some(({ recipe }) => !isTrip(recipe));
    await this.clear();
    const isKnown = ({ proof, endedAt, healed }: Injection) =>
      proof.state !== 'pending' && endedAt !== null && healed?.state !== 'pending';
    const isWhole = await view.until(
      () => this.#injections().every(isKnown) && (!touchesLab || view.isWhole),
      BOUND_MS,
    );
    const proofs: string[] = [];
    const unknown = isWhole ? [] : ['The lab did not recover from this fault in time.'];
    for (const { title, proof } of this.#injections()) {
      if (proof.state === 'proved') proofs.push(proof.evidence);
      else unknown.push(`The fault "${title}" is not proved. ${proof.evidence}`);
    }
    return { proofs, unknown };
  }

  async clear(): Promise<void> {
    // Errors are ignored, because the host refuses to clear a fault that has already ended.
    for (const id of this.#ids) await this.#view.host.call('fault.clear', { id }).catch(() => undefined);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.clear();
  }

  #injections(): Injection[] {
    return this.#view.injections.filter(({ id }) => this.#ids.includes(id));
  }
}
