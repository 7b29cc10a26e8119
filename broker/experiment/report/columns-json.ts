import { z } from 'zod';
import type { Numbers } from '../history/column.ts';

/**
 * A column of the history as JSON: a list of numbers, or `{ all, length }` if all rows have the same value. `null`
 * stands for NaN, which JSON does not have.
 */
export const ColumnJson = z.union([
  z.array(z.number().nullable()),
  z.strictObject({ all: z.number().nullable(), length: z.number().int().min(0) }),
]);
export type ColumnJson = z.infer<typeof ColumnJson>;

export function writeColumn(column: Numbers): ColumnJson {
  const first = column[0];
  if (first !== undefined && column.every((value) => Object.is(value, first))) {
    return { all: Number.isNaN(first) ? null : first, length: column.length };
  }
  return Array.from(column, (value) => (Number.isNaN(value) ? null : value));
}

/** @throws if a number does not fit the column, because the file was changed or damaged */
export function readColumn<A extends Numbers>(json: ColumnJson, make: (length: number) => A): A {
  const column = make(json.length);
  for (let row = 0; row < json.length; row += 1) {
    const reported = Array.isArray(json) ? json[row] : json.all;
    const value = reported ?? Number.NaN;
    column[row] = value;
    if (!Object.is(column[row], value)) throw new Error(`${value} is not a number of its column`);
  }
  return column;
}
