import type { AssetKind } from './asset.ts';
import { Folding, type Values } from './figures.ts';

/** A stretch of time, in milliseconds since the epoch. */
export interface Span {
  from: number;
  to: number;
}

/** Values that are valid from `at` until the next entry. Unchanged values are not stored again. */
export interface HeldValues {
  at: number;
  values: Values;
}

export type Stretch = Span & { values: Values };

/**
 * Converts stored values, which have only a start time, to periods with a start and an end, within `range`.
 *
 * @param held the stored values, oldest first
 * @param sampled the periods in which samples were taken, oldest first. At the start of each period, new values were
 *   stored for every existing asset
 */
export function stretchesOf(held: readonly HeldValues[], sampled: readonly Span[], range: Span): Stretch[] {
  let index = 0;
  return held.flatMap(({ at, values }, i) => {
    while ((sampled[index]?.to ?? Infinity) <= at) index += 1;
    const span = sampled[index];
    if (span === undefined || span.from > at) return [];
    const from = Math.max(at, range.from);
    const to = Math.min(held[i + 1]?.at ?? Infinity, span.to, range.to);
    return from < to ? [{ from, to, values }] : [];
  });
}

/** A time axis, divided into equal intervals. */
export interface Steps {
  from: number;
  stepMs: number;
  count: number;
}

/** Aggregates the values into one for each interval of the time axis. An interval without data is `null`. */
export function inSteps(kind: AssetKind, stretches: readonly Stretch[], steps: Steps): (Values | null)[] {
  const foldings: (Folding | null)[] = Array.from({ length: steps.count }, () => null);
  for (const { from, to, values } of stretches) {
    const first = Math.max(0, Math.floor((from - steps.from) / steps.stepMs));
    for (let i = first; i < steps.count; i += 1) {
      const begins = steps.from + i * steps.stepMs;
      if (begins >= to) break;
      const ms = Math.min(to, begins + steps.stepMs) - Math.max(from, begins);
      if (ms > 0) (foldings[i] ??= new Folding(kind)).add(values, ms);
    }
  }
  return foldings.map((folding) => folding?.values ?? null);
}
