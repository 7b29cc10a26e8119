import { z } from 'zod';
import { parseDuration, toMillis } from '#basics/text/duration.ts';

const PERCENT = /^\s*(\d*\.?\d+)\s*%\s*$/;

/** A duration as a design writes it, such as `40ms`. */
export const Duration = z
  .string()
  .refine((text) => !Number.isNaN(millisOf(text)), 'it must be a duration with a unit, such as 40ms or 2s');

/** A share as a design writes it: `2%`, or 0.02. */
export const Share = z
  .union([z.string(), z.number()])
  .refine((value) => shareOf(value) >= 0 && shareOf(value) <= 1, 'it must be a share from 0% to 100%, such as 2%');

/** The milliseconds of a duration; `NaN` if the text is none. */
export function millisOf(text: string): number {
  try {
    return toMillis(parseDuration(text));
  } catch {
    return NaN;
  }
}

/** A share from 0 to 1; `NaN` if the text is no percentage. */
export function shareOf(value: string | number): number {
  return typeof value === 'number' ? value : Number(PERCENT.exec(value)?.[1]) / 100;
}

/** Writes milliseconds for a design: `40ms`, `1.5s`. */
export function writeMillis(ms: number): string {
  return ms >= 1_000 ? `${Number((ms / 1_000).toFixed(3))}s` : `${Number(ms.toFixed(3))}ms`;
}

/** Writes a share for a design, with up to three digits: `2.5%`. */
export function writeShare(share: number): string {
  return `${Number((share * 100).toPrecision(3))}%`;
}
