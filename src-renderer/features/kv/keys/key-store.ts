import { Emitter } from '#basics/emitter.ts';
import type { ErrorData } from '#basics/errors/errors.ts';
import { keyStateOf, type KeyState } from '#features/kv/model/key-state.ts';
import type { KvKeysItem } from '#features/kv/model/kv-entry.ts';
import type { Batch } from '#platform/protocol/contract.ts';
import { errorOf } from '../error-of.ts';
import { KeyTable } from './key-table.ts';
import { KeyTree, type Child } from './key-tree.ts';

/** One change as the log shows it. */
export interface LoggedChange {
  key: string;
  revision: number;
  time: number;
  operation: KeyState;
}

export type ListingState =
  | { at: 'waiting' }
  | { at: 'listing'; pending: number }
  | { at: 'listed'; tookMs: number }
  | { at: 'failed'; error: ErrorData };

const LOG_KEPT = 500;
const RATE_MS = 3_000;
/** The delay before a redraw, so that many updates in a short time cause only one. */
const DRAW_MS = 250;

/**
 * Holds this window's copy of one bucket's keys. The keys that the host sends go into `table`, from which `tree` is
 * built for display. The store also logs changes of keys and measures their rate. It counts the changes that never
 * reached this window, and those that arrived while the user had paused the log.
 */
export class KeyStore {
  table = new KeyTable();
  tree: KeyTree;
  log: readonly LoggedChange[] = [];
  state: ListingState = { at: 'waiting' };
  /**
   * The problem to show next to the key list, such as a missing leader, or that the watch's consumer had to be
   * recreated.
   */
  problem: ErrorData | null = null;
  /**
   * The node whose replica supplied the keys. `isScan` is true if the bucket has no leader, so that the keys had to be
   * read directly from that replica.
   */
  node: string | null = null;
  isScan = false;
  /** The number of changes since the initial listing was complete, as the host counts them. */
  changes = 0;
  /** How many of the changes counted in `changes` this window received. */
  arrived = 0;
  missedByPause = 0;
  isPaused = false;
  lastChangeAt: number | null = null;
  version = 0;
  readonly #listeners = new Emitter();
  readonly #recent: { at: number; count: number }[] = [];
  #delimiter = '.';
  #showsGone = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /**
   * The ids of all keys, sorted by key name and cached for `flat`. `version` is the number of keys when the cache was
   * built.
   */
  #flat: { version: number; ids: number[] } = { version: -1, ids: [] };

  /** The bucket whose keys are stored, and the pattern that they match. */
  readonly of: { bucket: string; pattern: string };

  constructor(context: { bucket: string; pattern: string }) {
    this.of = context;
    this.tree = new KeyTree(this.table, this.#delimiter);
  }

  subscribe = (listener: () => void): (() => void) => {
    return this.#listeners.on(listener);
  };

  current = (): number => this.version;

  take({ items }: Batch<KvKeysItem>, restarted: boolean): void {
    if (restarted) this.#restart();
    const wasEmpty = this.table.count === 0;
    const { at } = this.state;
    for (const item of items) this.#takeItem(item);
    // Redraw at once, without the usual delay, for the first rows and for the end of the listing.
    this.#changed((wasEmpty && this.table.count > 0) || this.state.at !== at);
  }

  setDelimiter(delimiter: string): void {
    if (delimiter === this.#delimiter) return;
    this.#delimiter = delimiter;
    this.tree = new KeyTree(this.table, delimiter);
    this.tree.showGone(this.#showsGone);
    this.#changed();
  }

  showGone(showsGone: boolean): void {
    this.#showsGone = showsGone;
    this.tree.showGone(showsGone);
    this.#changed();
  }

  toggle(path: string, isOpen: boolean): void {
    this.tree.toggle(path, isOpen);
    this.#changed(true);
  }

  reveal(key: string): void {
    const id = this.table.idOf(key);
    if (id < 0) return;
    this.tree.reveal(id);
    this.#changed(true);
  }

  pause(isPaused: boolean): void {
    this.isPaused = isPaused;
    if (!isPaused) this.missedByPause = 0;
    this.#changed(true);
  }

  /** Changes that the host counted but this window did not receive. */
  get lost(): number {
    return Math.max(0, this.changes - this.arrived);
  }

  /** Returns the number of key changes per second, averaged over the last three seconds. */
  rate(now: number): number {
    const recent = this.#recent.filter(({ at }) => now - at < RATE_MS);
    return recent.reduce((sum, { count }) => sum + count, 0) / (RATE_MS / 1_000);
  }

  /** All keys sorted by name, or only those whose name contains the text. */
  flat(text: string): readonly Child[] {
    if (this.#flat.version !== this.table.count) {
      const ids = Array.from({ length: this.table.count }, (_, id) => id);
      const { keys } = this.table;
      ids.sort((a, b) => ((keys[a] ?? '') < (keys[b] ?? '') ? -1 : 1));
      this.#flat = { version: this.table.count, ids };
    }
    const wanted = text.toLowerCase();
    return this.#flat.ids.filter(
      (id) =>
        (this.#showsGone || this.table.isLive(id)) &&
        (wanted === '' || this.table.keyOf(id).toLowerCase().includes(wanted)),
    );
  }

  #takeItem(item: KvKeysItem): void {
    switch (item.kind) {
      case 'begin':
        if (item.anew) this.#restart();
        this.node = item.node;
        this.isScan = item.via === 'scan';
        if (!this.isScan) this.problem = null;
        this.state = { at: 'listing', pending: item.pending };
        return;
      case 'rows':
        this.#takeRows(item);
        return;
      case 'listed':
        this.state = { at: 'listed', tookMs: item.tookMs };
        return;
      case 'resumed':
        this.problem = null;
        return;
      case 'ended':
        this.#end(item.before);
        return;
      case 'problem':
        if (item.isFinal) this.state = { at: 'failed', error: errorOf(item.error) };
        else this.problem = errorOf(item.error);
        return;
    }
  }

  /** Marks every live key whose revision is below `before` as gone. */
  #end(before: number): void {
    const { table, tree } = this;
    for (let id = 0; id < table.count; id += 1) {
      if (!table.isLive(id) || table.revisionOf(id) >= before) continue;
      table.markGone(id);
      tree.turned(id, false);
    }
  }

  #takeRows(item: Extract<KvKeysItem, { kind: 'rows' }>): void {
    const { table, tree } = this;
    const now = item.live ? Date.now() : 0;
    const isMarked = item.live && !this.isPaused;
    for (let i = 0; i < item.keys.length; i += 1) {
      const row = {
        revision: item.revisions[i] ?? 0,
        time: item.times[i] ?? 0,
        size: item.sizes[i] ?? 0,
        operation: item.operations.charCodeAt(i),
      };
      const added = table.add(item.keys[i] ?? '');
      if (added >= 0) {
        table.set(added, row, isMarked ? now : 0);
        tree.add(added);
        continue;
      }
      const id = -1 - added;
      // Skip older revisions: a recreated consumer sends rows twice, and a scan sends them oldest first.
      if (row.revision < table.revisionOf(id)) continue;
      const wasLive = table.isLive(id);
      table.set(id, row, isMarked ? now : 0);
      if (wasLive !== table.isLive(id)) tree.turned(id, !wasLive);
    }
    if (item.live) this.#count(item, now);
    else this.state = { at: 'listing', pending: item.pending };
  }

  #count(item: Extract<KvKeysItem, { kind: 'rows' }>, now: number): void {
    this.changes = item.changes;
    this.arrived += item.keys.length;
    this.lastChangeAt = now;
    this.#recent.push({ at: now, count: item.keys.length });
    while (this.#recent[0] && now - this.#recent[0].at > RATE_MS) this.#recent.shift();
    if (this.isPaused) {
      this.missedByPause += item.keys.length;
      return;
    }
    const fresh: LoggedChange[] = [];
    for (let i = item.keys.length - 1; i >= 0 && fresh.length < LOG_KEPT; i -= 1) {
      fresh.push({
        key: item.keys[i] ?? '',
        revision: item.revisions[i] ?? 0,
        time: item.times[i] ?? 0,
        operation: keyStateOf(item.operations[i]),
      });
    }
    this.log = [...fresh, ...this.log].slice(0, LOG_KEPT);
  }

  #restart(): void {
    this.table = new KeyTable();
    const opened = [...openPaths(this.tree)];
    this.tree = new KeyTree(this.table, this.#delimiter);
    this.tree.showGone(this.#showsGone);
    this.#reopen = opened;
    this.changes = 0;
    this.arrived = 0;
    this.log = [];
    this.state = { at: 'waiting' };
    this.#flat = { version: -1, ids: [] };
  }

  #reopen: string[] = [];

  #changed(isNow = false): void {
    if (this.#reopen.length > 0) this.#reopen = this.#reopen.filter((path) => !this.#opened(path));
    if (isNow) return this.#notify();
    this.#timer ??= setTimeout(() => this.#notify(), DRAW_MS);
  }

  #opened(path: string): boolean {
    if (this.tree.branchOf(path) === undefined) return false;
    this.tree.toggle(path, true);
    return true;
  }

  #notify(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.version += 1;
    this.#listeners.emit();
  }
}

function* openPaths(tree: KeyTree): Generator<string> {
  const waiting = [tree.root];
  for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
    for (const child of at.branches.values()) {
      if (child.isOpen) yield child.path;
      waiting.push(child);
    }
  }
}
