import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount, formatPercent } from '#basics/text/count.ts';
import type { AssetKind } from './asset.ts';

/** Describes one metric of a stream, consumer or node that Jetlab records over time, such as the publish rate. */
export interface Figure {
  /** The name of the field in `--json` output. */
  id: string;
  label: string;
  unit: 'count' | 'bytes' | 'per-second' | 'percent';
  /**
   * How several samples are aggregated: the mean for a rate, the last value for a size, and the highest value for a
   * figure that should be low, so that a short peak stays visible for days.
   */
  folds: 'mean' | 'last' | 'highest';
  /** Set if the server reports this metric as a counter. The history then stores its rate. */
  isCounter?: true;
}

/** The figures of each kind of asset. There are always four, because a row of the history has four value columns. */
export const FIGURES: Record<AssetKind, readonly Figure[]> = {
  stream: [
    { id: 'publishedPerSecond', label: 'Published', unit: 'per-second', folds: 'mean', isCounter: true },
    { id: 'messages', label: 'Messages', unit: 'count', folds: 'last' },
    { id: 'bytes', label: 'Stored', unit: 'bytes', folds: 'last' },
    { id: 'replicaLag', label: 'Replica lag', unit: 'count', folds: 'highest' },
  ],
  consumer: [
    { id: 'deliveredPerSecond', label: 'Delivered', unit: 'per-second', folds: 'mean', isCounter: true },
    { id: 'pending', label: 'Pending', unit: 'count', folds: 'highest' },
    { id: 'inFlight', label: 'In flight', unit: 'count', folds: 'highest' },
    { id: 'redelivered', label: 'Redelivered', unit: 'count', folds: 'highest' },
  ],
  node: [
    { id: 'cpuPercent', label: 'CPU', unit: 'percent', folds: 'mean' },
    { id: 'memoryBytes', label: 'Memory', unit: 'bytes', folds: 'last' },
    { id: 'storedBytes', label: 'Stored', unit: 'bytes', folds: 'last' },
    { id: 'messagesPerSecond', label: 'Client messages', unit: 'per-second', folds: 'mean' },
  ],
};

/** Formats a figure with its unit: "1,204", "3.4 MB", "120/s", "12%". */
export function formatFigure({ unit }: Pick<Figure, 'unit'>, value: number | null): string {
  if (unit === 'bytes') return formatBytes(value);
  if (unit === 'percent') return formatPercent(value);
  const count = value !== null && value > 0 && value < 10 ? String(Number(value.toFixed(1))) : formatCount(value);
  return unit === 'per-second' && value !== null ? `${count}/s` : count;
}

/** The values of one asset, in the order of `FIGURES`; `null` if unknown. */
export type Values = readonly (number | null)[];

export const UNKNOWN_VALUES: Values = [null, null, null, null];

/** A server's report about an asset. */
export interface Reported {
  /** The time of the report, by the clock of the server, in milliseconds. */
  at: number;
  /** The asset's time of creation. If it differs between two reports, the asset's counters were reset. */
  born: string;
  /** The raw values, before counters become rates. */
  values: Values;
}

/**
 * Converts a server's report to the values that the history stores. Counters become rates since the previous report. A
 * rate is unknown if there is no previous report, or if the counter was reset.
 */
export function valuesOf(kind: AssetKind, before: Reported | null, now: Reported): Values {
  return FIGURES[kind].map((figure, i) => {
    const value = now.values[i] ?? null;
    if (!figure.isCounter || value === null) return value;
    const last = before?.born === now.born ? (before.values[i] ?? null) : null;
    if (before === null || last === null || value < last || now.at <= before.at) return null;
    return rounded(((value - last) / (now.at - before.at)) * 1_000);
  });
}

/**
 * Rounds a rate to about three digits. That is precise enough, and it hides the small fluctuations of a steady rate.
 */
export function rounded(rate: number): number {
  return rate >= 100 ? Math.round(rate) : Number(rate.toPrecision(3));
}

/** Aggregates several samples of one asset into one. Unknown values are ignored. */
export class Folding {
  readonly #figures: readonly Figure[];
  readonly #weights = [0, 0, 0, 0];
  readonly #values: (number | null)[] = [null, null, null, null];

  constructor(kind: AssetKind) {
    this.#figures = FIGURES[kind];
  }

  /**
   * Adds one sample.
   *
   * @param weight how long the values were valid, in any unit
   */
  add(values: Values, weight = 1): void {
    for (const [i, { folds }] of this.#figures.entries()) {
      const value = values[i] ?? null;
      if (value === null) continue;
      const before = this.#values[i] ?? null;
      const weights = (this.#weights[i] ?? 0) + weight;
      this.#weights[i] = weights;
      if (before === null || folds === 'last') this.#values[i] = value;
      else if (folds === 'highest') this.#values[i] = Math.max(before, value);
      else this.#values[i] = before + ((value - before) * weight) / weights;
    }
  }

  get values(): Values {
    return this.#values.map((value, i) =>
      value !== null && this.#figures[i]?.folds === 'mean' ? rounded(value) : value,
    );
  }
}
