import { isHeld } from '../link/link-mode.ts';
import type { Link } from '../link/link.ts';

/** Three missed pings at an interval of 2 s. */
const SILENCE_MS = 6_000;

/**
 * Resets gateway and leaf connections that a held link or a paused node has silenced. The servers would take minutes to
 * notice, and their only setting for it would also disconnect every client that stands at a breakpoint.
 */
export class SiteTimeouts {
  readonly #links = new Map<string, Link>();
  readonly #timers = new Map<string, NodeJS.Timeout>();
  readonly #paused = new Set<string>();

  /** @param id names the nodes at the ends of the link, such as `n4-n1` */
  add(id: string, link: Link): void {
    this.#links.set(id, link);
  }

  remove(id: string): void {
    this.#links.delete(id);
    this.update(id);
  }

  setPaused(node: string, isPaused: boolean): void {
    if (isPaused) this.#paused.add(node);
    else this.#paused.delete(node);
    for (const id of this.#links.keys()) this.update(id);
  }

  /** Starts or cancels the timeout of a link. Call it after a change of its mode. */
  update(id: string): void {
    const link = this.#links.get(id);
    if (link === undefined || !this.#isSilent(id, link)) {
      clearInterval(this.#timers.get(id));
      this.#timers.delete(id);
    } else if (!this.#timers.has(id)) {
      // Repeats, because a server dials again into the same silence.
      this.#timers.set(id, setInterval(() => link.resetConnections(), SILENCE_MS).unref());
    }
  }

  #isSilent(id: string, link: Link): boolean {
    const { mode } = link.stats();
    return isHeld(mode, 'up') || isHeld(mode, 'down') || id.split('-').some((node) => this.#paused.has(node));
  }
}
