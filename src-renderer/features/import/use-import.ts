import { useEffect, useState } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { ChosenColumns, ReadColumn } from '#features/import/model/formats/table/column-uses.ts';
import type { ImportedDesign } from '#features/import/model/imported-design.ts';
import type { Given } from './given.ts';
import { keptColumns } from './kept-columns.ts';
import { readGiven } from './read-given.ts';

interface Reading {
  /** The input that this result belongs to. */
  of: Given | null;
  imported: ImportedDesign | null;
  /** Why there is nothing to import. */
  fault: string | null;
  /** The columns of the input's tables. */
  columns: readonly ReadColumn[];
  /** The meanings that the user chose for the columns. */
  chosen: ChosenColumns;
}

const NOTHING: Reading = { of: null, imported: null, fault: null, columns: [], chosen: {} };
/** The debounce delay while the user types a text. */
const PAUSE_MS = 200;

/**
 * Converts the user's files or text to a design for the import preview, and repeats that whenever the input changes.
 * While `isBusy` is true, the result still belongs to the previous input. `isOutdated` is also true while it belongs
 * to an earlier choice of part or columns.
 *
 * @param chosen the meanings that the user chose for the columns; `null` reuses those of the last file with the same
 * titles
 */
export function useImport(
  given: Given | null,
  only: string | null,
  chosen: ChosenColumns | null,
): Reading & { isBusy: boolean; isOutdated: boolean } {
  const [done, setDone] = useState({ reading: NOTHING, only, chosen });
  useEffect(() => {
    if (given === null) return undefined;
    let isCurrent = true;
    const finish = (reading: Reading) => isCurrent && setDone({ reading, only, chosen });
    const timer = setTimeout(() => {
      read(given, only, chosen).then(finish, (thrown: unknown) =>
        finish({ ...NOTHING, of: given, fault: toErrorData(thrown, 'design').message }),
      );
    }, PAUSE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [given, only, chosen]);
  const isBusy = given !== null && done.reading.of !== given;
  const isOutdated = isBusy || done.only !== only || done.chosen !== chosen;
  return { ...(given === null ? NOTHING : done.reading), isBusy, isOutdated };
}

async function read(given: Given, only: string | null, chosen: ChosenColumns | null): Promise<Reading> {
  const result = await readGiven(given, only, chosen ?? {});
  const columns = (result.imported ?? result).columns ?? [];
  const kept = chosen === null ? keptColumns(columns) : {};
  if (Object.keys(kept).length > 0) return read(given, only, kept);
  return { of: given, imported: result.imported, fault: result.fault, columns, chosen: chosen ?? {} };
}
