import type { KeyTable } from './key-table.ts';

/** A level of the tree: all keys that begin with `path` and a delimiter. */
export interface Branch {
  path: string;
  /** The last part of the path. */
  token: string;
  level: number;
  parent: Branch | null;
  /** The numbers of live and of deleted keys below the branch. */
  live: number;
  gone: number;
  isOpen: boolean;
  branches: Map<string, Branch>;
  leaves: number[];
  /** The children (branches and keys) as of the last sort, in order. */
  sorted: Child[];
  /** The children that were added since the last sort. */
  fresh: Child[];
}

/** A branch, or the id of a key in the table. */
export type Child = Branch | number;

/**
 * The keys of a bucket as a tree, with the key names split at a delimiter. Adding a key does no sorting, so that a
 * million keys load quickly. A branch's new children are sorted and merged into its existing ones only when the branch
 * is drawn.
 */
export class KeyTree {
  readonly root: Branch = branch('', '', 0, null);
  readonly #table: KeyTable;
  readonly #delimiter: string;
  readonly #parents: Branch[] = [];
  readonly #byPath = new Map<string, Branch>();
  #rows: Child[] | null = null;
  #showsGone = false;

  constructor(table: KeyTable, delimiter: string) {
    this.#table = table;
    this.#delimiter = delimiter;
    this.root.isOpen = true;
    for (let id = 0; id < table.count; id += 1) this.add(id);
  }

  /** Adds a key to the tree after it was added to the `KeyTable`. */
  add(id: number): void {
    const key = this.#table.keyOf(id);
    const isLive = this.#table.isLive(id);
    let at = this.root;
    let from = 0;
    count(at, isLive, 1);
    for (let cut = next(key, this.#delimiter, 0); cut >= 0; cut = next(key, this.#delimiter, from)) {
      const token = key.slice(from, cut);
      let child = at.branches.get(token);
      if (child === undefined) {
        child = branch(key.slice(0, cut), token, at.level + 1, at);
        at.branches.set(token, child);
        at.fresh.push(child);
        this.#byPath.set(child.path, child);
      }
      at = child;
      count(at, isLive, 1);
      from = cut + this.#delimiter.length;
    }
    at.leaves.push(id);
    at.fresh.push(id);
    this.#parents[id] = at;
    this.#rows = null;
  }

  /**
   * Updates the `live` and `gone` counts of a key's branches after the key was deleted, or written again after a
   * delete.
   */
  turned(id: number, isLive: boolean): void {
    for (let at: Branch | null = this.#parents[id] ?? null; at !== null; at = at.parent) {
      count(at, !isLive, -1);
      count(at, isLive, 1);
    }
    this.#rows = null;
  }

  branchOf(path: string): Branch | undefined {
    return this.#byPath.get(path);
  }

  /** The branch that contains a key. */
  parentOf(id: number): Branch {
    return this.#parents[id] ?? this.root;
  }

  toggle(path: string, isOpen: boolean): void {
    const found = this.#byPath.get(path);
    if (found === undefined || found.isOpen === isOpen) return;
    found.isOpen = isOpen;
    this.#rows = null;
  }

  /** Opens every level above a key. */
  reveal(id: number): void {
    for (let at: Branch | null = this.parentOf(id); at !== null; at = at.parent) {
      if (at.isOpen) continue;
      at.isOpen = true;
      this.#rows = null;
    }
  }

  showGone(showsGone: boolean): void {
    if (this.#showsGone !== showsGone) this.#rows = null;
    this.#showsGone = showsGone;
  }

  /** The visible rows, top to bottom. Returns the same array until something in it changes. */
  get rows(): readonly Child[] {
    if (this.#rows !== null) return this.#rows;
    const rows: Child[] = [];
    this.#flatten(this.root, rows);
    this.#rows = rows;
    return rows;
  }

  nameOf(child: Child): string {
    if (typeof child !== 'number') return child.token;
    const parent = this.parentOf(child);
    const key = this.#table.keyOf(child);
    return parent.level === 0 ? key : key.slice(parent.path.length + this.#delimiter.length);
  }

  #flatten(at: Branch, rows: Child[]): void {
    for (const child of this.#inOrder(at)) {
      if (typeof child === 'number') {
        if (this.#showsGone || this.#table.isLive(child)) rows.push(child);
      } else if (this.#showsGone || child.live > 0) {
        rows.push(child);
        if (child.isOpen) this.#flatten(child, rows);
      }
    }
  }

  #inOrder(at: Branch): Child[] {
    if (at.fresh.length === 0) return at.sorted;
    const name = (child: Child) => (typeof child === 'number' ? this.#table.keyOf(child) : child.path);
    const fresh = at.fresh.map((child) => ({ child, name: name(child) })).sort((a, b) => compare(a.name, b.name));
    const old = at.sorted;
    const merged: Child[] = [];
    let i = 0;
    for (const item of fresh) {
      for (; i < old.length; i += 1) {
        const before = old[i];
        if (before === undefined || compare(name(before), item.name) > 0) break;
        merged.push(before);
      }
      merged.push(item.child);
    }
    for (; i < old.length; i += 1) {
      const rest = old[i];
      if (rest !== undefined) merged.push(rest);
    }
    at.sorted = merged;
    at.fresh = [];
    return merged;
  }
}

function branch(path: string, token: string, level: number, parent: Branch | null): Branch {
  return {
    path,
    token,
    level,
    parent,
    live: 0,
    gone: 0,
    isOpen: false,
    branches: new Map(),
    leaves: [],
    sorted: [],
    fresh: [],
  };
}

function count(at: Branch, isLive: boolean, by: number): void {
  if (isLive) at.live += by;
  else at.gone += by;
}

/** Returns the index of the next delimiter at or after `from`; -1 if there is none, or if it ends the key. */
function next(key: string, delimiter: string, from: number): number {
  const cut = key.indexOf(delimiter, from);
  return cut < 0 || cut + delimiter.length >= key.length ? -1 : cut;
}

/** Compares by code units, which is fast and gives the same order on every machine. */
function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
