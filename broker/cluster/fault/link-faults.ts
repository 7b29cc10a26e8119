import { isDeepStrictEqual } from 'node:util';
import type { LinkMode } from '../link/index.ts';
import { composeMode, isReplacedBy, type LinkEffect } from './link-effects.ts';

/** The effects of one fault, by link id. */
export type LinkEffects = ReadonlyMap<string, LinkEffect>;

/**
 * Records the effects of each fault on each link, and computes each link's mode from all its effects. So a fault does
 * not need to know about other faults on the same link.
 */
export class LinkFaults {
  readonly #options: { setMode(link: string, mode: LinkMode): Promise<void>; onReplaced(owner: string): void };
  readonly #owners = new Map<string, LinkEffects>();

  /** `onReplaced` is called with a fault's id (`owner`) when newer faults have replaced all effects of that fault. */
  constructor(options: { setMode(link: string, mode: LinkMode): Promise<void>; onReplaced(owner: string): void }) {
    this.#options = options;
  }

  modeOf(link: string): LinkMode {
    return composeMode([...this.#owners.values()].flatMap((effects) => effects.get(link) ?? []));
  }

  async set(owner: string, effects: LinkEffects): Promise<void> {
    const replaced = this.#replacedBy(effects);
    await this.#change([...effects.keys()], () => this.#owners.set(owner, effects));
    for (const earlier of replaced) {
      this.#owners.delete(earlier);
      this.#options.onReplaced(earlier);
    }
  }

  /** Removes the effects of a fault from its links. Does nothing if it has none. */
  async remove(owner: string): Promise<void> {
    const effects = this.#owners.get(owner);
    if (effects !== undefined) await this.#change([...effects.keys()], () => this.#owners.delete(owner));
  }

  /** Drops all effects on these links. Call this when the links no longer exist. */
  forget(links: readonly string[]): void {
    for (const [owner, effects] of this.#owners) {
      const left = [...effects].filter(([link]) => !links.includes(link));
      if (left.length === 0) this.#owners.delete(owner);
      else this.#owners.set(owner, new Map(left));
    }
  }

  #replacedBy(effects: LinkEffects): string[] {
    const isCovered = (earlier: LinkEffects) =>
      [...earlier].every(([link, effect]) => {
        const later = effects.get(link);
        return later !== undefined && isReplacedBy(effect, later);
      });
    return [...this.#owners].filter(([, earlier]) => isCovered(earlier)).map(([owner]) => owner);
  }

  async #change(links: readonly string[], apply: () => void): Promise<void> {
    const before = links.map((link) => this.modeOf(link));
    apply();
    await Promise.all(
      links.map(async (link, i) => {
        const mode = this.modeOf(link);
        if (!isDeepStrictEqual(mode, before[i])) await this.#options.setMode(link, mode);
      }),
    );
  }
}
