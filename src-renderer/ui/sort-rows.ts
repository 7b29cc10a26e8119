/** A table column. It is sortable only if it has `compare`. */
export interface SortColumn<T> {
  id: string;
  /** A comparator, which is negative if `a` comes before `b`. */
  compare?: (a: T, b: T) => number;
}

export interface Sort {
  column: string;
  isDescending: boolean;
}

/** Sorts the rows by the chosen column. Keeps the given order if the column has no comparator, and among equal rows. */
export function sortRows<T>(rows: readonly T[], columns: readonly SortColumn<T>[], sort: Sort): readonly T[] {
  const compare = columns.find((column) => column.id === sort.column)?.compare;
  if (!compare) return rows;
  return rows.toSorted((a, b) => (sort.isDescending ? compare(b, a) : compare(a, b)));
}
