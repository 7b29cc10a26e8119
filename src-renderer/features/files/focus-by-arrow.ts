import type { KeyboardEvent } from 'react';

/**
 * Moves the focus among a list's rows for the Up, Down, Home and End keys. Returns the index of the focused row, or
 * `null` for any other key.
 */
export function focusByArrow(event: KeyboardEvent, selector: string): number | null {
  const rows = [...event.currentTarget.querySelectorAll<HTMLElement>(selector)];
  const here = rows.findIndex((row) => row === document.activeElement);
  const to = { ArrowDown: here + 1, ArrowUp: here - 1, Home: 0, End: rows.length - 1 }[event.key];
  if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return null;
  event.preventDefault();
  const at = Math.max(0, Math.min(rows.length - 1, to));
  rows[at]?.focus();
  return at;
}
