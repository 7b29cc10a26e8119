import { UNKNOWN } from './bytes.ts';

/**
 * Formats a count: 1_204 -> "1,204". An unknown figure is a dash, never 0. Avoids Intl, because the command line uses
 * this function, and loading Intl would add about 50% to the startup time of Node.
 */
export function formatCount(value: number | null): string {
  return value === null || !Number.isFinite(value) ? UNKNOWN : value.toFixed(0).replace(/\B(?=(\d{3})+$)/g, ',');
}

/** `1, 'message'` -> "1 message", `1204, 'message'` -> "1,204 messages". */
export function formatCountOf(value: number, singular: string, many = `${singular}s`): string {
  return `${formatCount(value)} ${value === 1 ? singular : many}`;
}

/** Formats a percentage: 0.4 -> "0.4%", 21.3 -> "21%". Values below 0.95 keep one decimal place. */
export function formatPercent(value: number | null): string {
  if (value === null || !Number.isFinite(value)) return UNKNOWN;
  if (value > 0 && value < 0.05) return '<0.1%';
  return value > 0 && value < 0.95 ? `${value.toFixed(1)}%` : `${Math.round(value)}%`;
}

/** Lists the first `max` names and counts the rest: "a, b, c, d, e and 7 more". */
export function formatFew(names: readonly string[], max = 5): string {
  const named = names.slice(0, max).join(', ');
  return names.length > max ? `${named} and ${formatCount(names.length - max)} more` : named;
}
