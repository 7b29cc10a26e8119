import { useState, type SetStateAction } from 'react';

/** The last unsent draft of each dialog. Drafts are kept until the window closes. */
const kept = new Map<string, { about: string; value: unknown }>();

/**
 * Like `useState` for a dialog's input, but remembers the input when the dialog closes, because Esc and a click outside
 * close it without asking. The input is restored when the dialog next opens for the same item.
 *
 * @returns the value, its setter, and a function that discards the remembered input
 */
export function useKept<T>(dialog: string, about: string, first: () => T) {
  const [value, setValue] = useState(() => {
    const last = kept.get(dialog);
    return last?.about === about ? (last.value as T) : first();
  });
  const keep = (next: SetStateAction<T>): void =>
    setValue((old) => {
      const now = next instanceof Function ? next(old) : next;
      kept.set(dialog, { about, value: now });
      return now;
    });
  return [value, keep, () => void kept.delete(dialog)] as const;
}
