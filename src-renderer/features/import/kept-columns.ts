import {
  COLUMN_USE_IDS,
  columnKey,
  type ChosenColumns,
  type ReadColumn,
} from '#features/import/model/formats/table/column-uses.ts';

const KEY = 'jetlab.import-columns';
const MAX_FORMS = 50;

/** Returns the column meanings that the user chose for an earlier imported table with the same column titles. */
export function keptColumns(columns: readonly ReadColumn[]): ChosenColumns {
  const kept = Object.entries(all()[formOf(columns)] ?? {});
  return Object.fromEntries(kept.filter(([, use]) => COLUMN_USE_IDS.includes(use)));
}

/** Remembers the chosen meanings for the next file with the same column titles. */
export function keepColumns(columns: readonly ReadColumn[], chosen: ChosenColumns): void {
  const form = formOf(columns);
  const { [form]: _, ...others } = all();
  const kept = Object.entries(others).slice(1 - MAX_FORMS);
  try {
    localStorage.setItem(KEY, JSON.stringify(Object.fromEntries([...kept, [form, chosen]])));
  } catch {
    // Ignored: the browser's storage is unavailable. The meanings of the columns are then guessed again for the next
    // file.
  }
}

function formOf(columns: readonly ReadColumn[]): string {
  return [...new Set(columns.map((column) => columnKey(column.title)))].toSorted().join('|');
}

function all(): Record<string, ChosenColumns> {
  try {
    const value: unknown = JSON.parse(localStorage.getItem(KEY) ?? '{}');
    return typeof value === 'object' && value !== null ? (value as Record<string, ChosenColumns>) : {};
  } catch {
    return {};
  }
}
