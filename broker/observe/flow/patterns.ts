import { subjectMatches } from '#basics/subject/subject.ts';
import type { SeenPattern } from './model/flows.ts';

/** A token that will be another in the next run: a number, a date, a hash, a UUID, a NUID, or a word with a number. */
const ID = /^(?:\d[\d-]*|.*\d{3}.*|.+[-_]\d+|(?=.*\d)[\da-f-]{8,}|(?=.*[A-Z])[A-Za-z\d]{20,}|(?=.*\d).{16,})$/;
/** More different tokens than this at one place are values, and not names. */
export const MAX_NAMES = 24;
const MAX_COUNTED = 1_000;

/** The subjects that begin with the same tokens. */
class Level {
  readonly below = new Map<string, Level>();
  /** The tokens for which the level `*` below it stands. */
  readonly values = new Set<string>();
  isWide = false;
  /** Who has done what with the subject that ends here. */
  readonly uses = new Set<string>();

  step(token: string): Level {
    const key = this.isWide || (!this.below.has(token) && ID.test(token)) ? '*' : token;
    if (key === '*' && this.values.size < MAX_COUNTED) this.values.add(token);
    const next = this.below.get(key) ?? new Level();
    this.below.set(key, next);
    return next;
  }

  /** Makes `*` stand for these tokens too. */
  join(tokens: readonly string[]): void {
    const joined = this.below.get('*') ?? new Level();
    for (const token of tokens.filter((own) => own !== '*')) {
      joined.#take(this.below.get(token) as Level);
      this.values.add(token);
      this.below.delete(token);
    }
    this.below.set('*', joined);
  }

  /** The rest of each subject below it, with its uses. */
  get signature(): string {
    const below = [...this.below].map(([token, level]) => `${token}(${level.signature})`);
    return [...this.uses, ...below].toSorted().join();
  }

  #take(other: Level): void {
    for (const use of other.uses) this.uses.add(use);
    for (const value of other.values) if (this.values.size < MAX_COUNTED) this.values.add(value);
    this.isWide ||= other.isWide;
    for (const [token, level] of other.below) {
      const own = this.below.get(token);
      if (own === undefined) this.below.set(token, level);
      else own.#take(level);
    }
    if (this.isWide) this.join([...this.below.keys()]);
  }
}

/** Joins subjects into patterns. Give it all subjects with `add`, then call `close`, and then ask it. */
export class Patterns {
  readonly #root = new Level();
  /** By their first token, the most exact first. */
  readonly #known: ReadonlyMap<string, string[]>;
  readonly #found = new Map<string, SeenPattern['wildcards']>();

  constructor(known: readonly string[]) {
    const wildness = (pattern: string): number => pattern.split('*').length + (pattern.endsWith('>') ? 100 : 0);
    this.#known = Map.groupBy(
      known.toSorted((a, b) => wildness(a) - wildness(b)),
      firstToken,
    );
  }

  /** @param use who has done what with it */
  add(subject: string, use: string): void {
    if (this.#knownFor(subject) !== undefined) return;
    let level = this.#root;
    for (const token of subject.split('.')) {
      if (!level.isWide && level !== this.#root && level.below.size > MAX_NAMES) {
        level.join([...level.below.keys()]);
        level.isWide = true;
      }
      level = level.step(token);
    }
    level.uses.add(use);
  }

  /** Joins the tokens in the middle of subjects that the same programs use in the same way, such as `eu` and `us`. */
  close(level = this.#root): void {
    for (const below of level.below.values()) this.close(below);
    if (level === this.#root || level.below.size < 2) return;
    const all = [...level.below.values()];
    const { signature } = all[0] as Level;
    if (all.every((below) => below.uses.size === 0 && below.signature === signature))
      level.join([...level.below.keys()]);
  }

  /** The pattern of a subject that was added. */
  of(subject: string): string {
    const known = this.#knownFor(subject);
    if (known !== undefined) return known;
    const levels: Level[] = [];
    let level: Level | undefined = this.#root;
    const pattern = subject
      .split('.')
      .map((token) => {
        const key = level?.below.has(token) ? token : '*';
        if (key === '*' && level) levels.push(level);
        level = level?.below.get(key);
        return key;
      })
      .join('.');
    if (!this.#found.has(pattern))
      this.#found.set(
        pattern,
        levels.map(({ values }) => ({ values: [...values].slice(0, MAX_NAMES), distinct: values.size })),
      );
    return pattern;
  }

  wildcardsOf(pattern: string): SeenPattern['wildcards'] {
    return this.#found.get(pattern) ?? [];
  }

  #knownFor(subject: string): string | undefined {
    if (this.#known.size === 0) return undefined;
    const find = (first: string) => this.#known.get(first)?.find((pattern) => subjectMatches(subject, pattern));
    return find(firstToken(subject)) ?? find('*') ?? find('>');
  }
}

function firstToken(subject: string): string {
  return subject.split('.', 1)[0] ?? '';
}
