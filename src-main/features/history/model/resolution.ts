import { parseAssetId } from './asset.ts';
import { Folding, UNKNOWN_VALUES, type Values } from './figures.ts';
import type { HeldValues, Span } from './stretches.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** The time between two samples of the cluster. */
export const POLL_MS = 5_000;

/**
 * The resolutions in which the history is stored: one sample per 5 seconds, per minute and per 10 minutes. `of` is the
 * number of samples of the previous resolution that are aggregated into one. `keptMs` is how long samples are kept.
 */
export const RESOLUTIONS = [
  { of: 1, keptMs: HOUR },
  { of: 12, keptMs: 24 * HOUR },
  { of: 10, keptMs: 7 * 24 * HOUR },
] as const;

export type KeptValues = HeldValues & { thing: string };

/** The new values of one resolution that must be written to the store. */
export interface Kept {
  /** The index in `RESOLUTIONS`. */
  resolution: number;
  /** The period that has been sampled without interruption up to now. It grows until sampling is interrupted. */
  looked: Span;
  values: KeptValues[];
}

/**
 * One resolution of the history. It keeps only values that have changed, and feeds the next coarser resolution: 12
 * samples of 5 s make one of a minute, and 10 of those make one of 10 minutes.
 */
export class Resolution {
  readonly #index: number;
  readonly #keep: (kept: Kept) => void;
  readonly #next: Resolution | null;
  readonly #last = new Map<string, Values>();
  #sampledFrom: number | null = null;
  #gathered = new Map<string, Folding>();
  #gatheredFrom = 0;
  #count = 0;

  constructor(keep: (kept: Kept) => void, index = 0) {
    this.#index = index;
    this.#keep = keep;
    this.#next = index + 1 < RESOLUTIONS.length ? new Resolution(keep, index + 1) : null;
  }

  /**
   * Adds the values of all existing assets, which were valid during `span`. Each span begins where the last one ended.
   */
  add(values: ReadonlyMap<string, Values>, span: Span): void {
    const changed: KeptValues[] = [];
    for (const [assetId, now] of values) {
      const last = this.#last.get(assetId);
      if (last !== undefined && now.every((value, i) => value === last[i])) continue;
      this.#last.set(assetId, now);
      changed.push({ thing: assetId, at: span.from, values: now });
    }
    for (const assetId of this.#last.keys()) {
      if (values.has(assetId)) continue;
      this.#last.delete(assetId);
      changed.push({ thing: assetId, at: span.from, values: UNKNOWN_VALUES });
    }
    this.#sampledFrom ??= span.from;
    this.#keep({ resolution: this.#index, looked: { from: this.#sampledFrom, to: span.to }, values: changed });
    if (this.#next) this.#next.#gather(values, span);
  }

  /** Marks an interruption of sampling: nothing is known from `to` until the next `add`. */
  end(to: number): void {
    if (this.#next) this.#next.#fold(to);
    this.#next?.end(to);
    this.#last.clear();
    this.#sampledFrom = null;
  }

  #gather(values: ReadonlyMap<string, Values>, span: Span): void {
    if (this.#count === 0) this.#gatheredFrom = span.from;
    for (const [assetId, now] of values) {
      let folding = this.#gathered.get(assetId);
      if (folding === undefined) {
        folding = new Folding(parseAssetId(assetId)?.kind ?? 'stream');
        this.#gathered.set(assetId, folding);
      }
      folding.add(now);
    }
    this.#count += 1;
    if (this.#count === RESOLUTIONS[this.#index]?.of) this.#fold(span.to);
  }

  #fold(to: number): void {
    if (this.#count === 0) return;
    const values = new Map([...this.#gathered].map(([assetId, folding]) => [assetId, folding.values]));
    this.#count = 0;
    this.#gathered = new Map();
    this.add(values, { from: this.#gatheredFrom, to });
  }
}
