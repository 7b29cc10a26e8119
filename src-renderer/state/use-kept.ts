import { useState, type SetStateAction } from 'react';

/** The last unsent draft of each dialog, until the window closes. */
const kept = new Map<string, { about: string; value: unknown }>();

/**
 * What the user types in a dialog. Esc and a press beside the dialog close it at once, so the draft is there again when it
 * opens next time about the same thing.
 *
 * @returns the value, its setter, and what forgets the draft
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
