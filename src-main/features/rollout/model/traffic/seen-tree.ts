import { PayloadShape } from './payload-shape.ts';

/** The observed traffic on a subject, or on the subjects of a pattern. */
export interface Seen {
  messages: number;
  bytes: number;
  payloads: PayloadShape;
}

/**
 * One node of the tree of observed subjects. It stands for a subject prefix, and has a child for each token that was
 * seen after that prefix.
 */
export interface Level {
  children: Map<string, Level>;
  seen: Seen | null;
  /** A sample of the child tokens, if there were so many that they were merged into a single child `*`. */
  tokens: Set<string> | null;
}

/** The maximum number of children of a node. If more distinct tokens occur, they are merged into one child, `*`. */
const WIDEST = 200;
const MAX_TOKENS = 1_000;
const MAX_LEVELS = 50_000;
/** A subject's first 20 payloads are all examined, and after that every hundredth. */
const FIRST_PAYLOADS = 20;
const LATER_PAYLOADS = 100;

/**
 * A tree of the subjects seen in the traffic, with bounded memory: if a position has very many different tokens, such
 * as ids, they are merged into one `*` branch.
 */
export class SeenTree {
  readonly root: Level = newLevel();
  #levels = 1;
  /** The number of messages on subjects that did not fit in the tree. */
  left = 0;

  add(subject: string, options: { messages?: number; bytes?: number; text?: () => string | null } = {}): void {
    let level = this.root;
    for (const token of subject.split('.')) {
      const next = this.#below(level, token);
      if (next === null) {
        this.left += options.messages ?? 1;
        return;
      }
      level = next;
    }
    const seen = (level.seen ??= { messages: 0, bytes: 0, payloads: new PayloadShape() });
    seen.messages += options.messages ?? 1;
    seen.bytes += options.bytes ?? 0;
    const isWanted = seen.payloads.count < FIRST_PAYLOADS || seen.messages % LATER_PAYLOADS === 0;
    if (options.text !== undefined && isWanted) seen.payloads.add(options.text());
  }

  #below(level: Level, token: string): Level | null {
    if (level.tokens !== null) {
      if (level.tokens.size < MAX_TOKENS) level.tokens.add(token);
      return level.children.get('*') ?? null;
    }
    const known = level.children.get(token);
    if (known !== undefined) return known;
    if (this.#levels >= MAX_LEVELS) return null;
    this.#levels += 1;
    const next = newLevel();
    level.children.set(token, next);
    if (level.children.size <= WIDEST) return next;
    const merged = newLevel();
    for (const child of level.children.values()) overlay(merged, child);
    level.tokens = new Set(level.children.keys());
    level.children = new Map([['*', merged]]);
    this.#levels = countLevels(this.root);
    return merged;
  }
}

/** Merges the branch `from` into the branch `into`. Leaves `from` unchanged. */
export function overlay(into: Level, from: Level): void {
  if (from.seen !== null) {
    into.seen ??= { messages: 0, bytes: 0, payloads: new PayloadShape() };
    into.seen.messages += from.seen.messages;
    into.seen.bytes += from.seen.bytes;
    into.seen.payloads.merge(from.seen.payloads);
  }
  if (from.tokens !== null || into.tokens !== null) {
    into.tokens = new Set([...tokensOf(into), ...tokensOf(from)]);
    const merged = newLevel();
    for (const child of [...into.children.values(), ...from.children.values()]) overlay(merged, child);
    into.children = new Map([['*', merged]]);
    return;
  }
  for (const [token, child] of from.children) {
    const there = into.children.get(token) ?? newLevel();
    into.children.set(token, there);
    overlay(there, child);
  }
}

/** Returns the child tokens of a node, or a sample of them if they were merged into `*`. */
export function tokensOf({ tokens, children }: Level): string[] {
  return [...(tokens ?? children.keys())];
}

export function newLevel(): Level {
  return { children: new Map(), seen: null, tokens: null };
}

function countLevels(level: Level): number {
  return [...level.children.values()].reduce((sum, child) => sum + countLevels(child), 1);
}
