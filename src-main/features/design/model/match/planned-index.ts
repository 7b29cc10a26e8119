import { nearMiss } from '#basics/subject/near-miss.ts';
import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { toPattern } from '../tokens.ts';

/**
 * The maximum number of planned subjects that `closest` compares with a filter. It first compares the subjects that
 * contain the filter's rarest literal tokens.
 */
const COMPARED = 64;

/** An index of the planned subjects by their patterns. Finds the subjects that match a pattern, and the closest one. */
export class PlannedIndex {
  readonly #patterns = new PatternIndex<string>();
  /** Maps each literal token to the subjects that contain it. Built on first use. */
  #byLiteral: Map<string, Set<string>> | null = null;
  /**
   * How many times each subject occurs in the design, so that removing one of two duplicates keeps the subject indexed.
   */
  readonly #subjects = new Map<string, number>();

  get size(): number {
    return this.#subjects.size;
  }

  add(subject: string): void {
    const times = this.#subjects.get(subject) ?? 0;
    this.#subjects.set(subject, times + 1);
    if (times > 0) return;
    this.#patterns.add(toPattern(subject), subject);
    if (this.#byLiteral !== null) post(this.#byLiteral, subject);
  }

  remove(subject: string): void {
    const times = this.#subjects.get(subject) ?? 0;
    if (times > 1) this.#subjects.set(subject, times - 1);
    if (times !== 1) return;
    this.#subjects.delete(subject);
    this.#patterns.remove(toPattern(subject), subject);
    for (const token of literalsOf(toPattern(subject))) this.#byLiteral?.get(token)?.delete(subject);
  }

  colliding(pattern: string): Set<string> {
    return this.#patterns.colliding(pattern);
  }

  hasColliding(pattern: string): boolean {
    return this.#patterns.hasColliding(pattern);
  }

  /**
   * Returns the planned subject that is closest to the filter. If `within` is not empty, considers only subjects that
   * match one of its patterns.
   */
  closest(filter: string, within: readonly string[]): string | null {
    if (this.#byLiteral === null) {
      this.#byLiteral = new Map();
      for (const subject of this.#subjects.keys()) post(this.#byLiteral, subject);
    }
    const wanted = literalsOf(filter);
    const lists = [...wanted].flatMap((token) => this.#byLiteral?.get(token) ?? []);
    let best: string | null = null;
    let max = 0;
    let compared = 0;
    const seen = new Set<string>();
    for (const list of lists.toSorted((a, b) => a.size - b.size)) {
      for (const subject of list) {
        if (seen.has(subject)) continue;
        if (compared >= COMPARED) return best;
        compared += 1;
        seen.add(subject);
        const pattern = toPattern(subject);
        if (within.length > 0 && !within.some((item) => subjectsCollide(item, pattern))) continue;
        const shared = [...literalsOf(pattern)].filter((token) => wanted.has(token)).length;
        const points = shared * 10 + (nearMiss(filter, pattern)?.agreed ?? 0);
        // If several are equally close, takes the first by name, so that the result does not depend on the order of
        // edits.
        if (points > max || (points === max && best !== null && pattern < best)) {
          max = points;
          best = pattern;
        }
      }
    }
    return best;
  }
}

function literalsOf(pattern: string): Set<string> {
  return new Set(pattern.split('.').filter((token) => token !== '*' && token !== '>'));
}

function post(byLiteral: Map<string, Set<string>>, subject: string): void {
  for (const token of literalsOf(toPattern(subject))) {
    const list = byLiteral.get(token);
    if (list === undefined) byLiteral.set(token, new Set([subject]));
    else list.add(subject);
  }
}
