import { create } from 'zustand';
import type { PlannedSubject } from '#features/design/model/document.ts';
import { TABLE_COLUMNS, type ColumnId } from '#features/design/model/table/columns.ts';

export interface TableSort {
  column: ColumnId;
  isDescending: boolean;
}

interface TableViewState {
  /** The sort order; `null` keeps the design's own order. */
  sort: TableSort | null;
  filter: string;
  setSort(sort: TableSort | null): void;
  setFilter(filter: string): void;
}

/** The state of the table that survives a switch to another view. */
export const useTableView = create<TableViewState>()((set) => ({
  sort: null,
  filter: '',
  setSort: (sort) => set({ sort }),
  setFilter: (filter) => set({ filter }),
}));

/** Filters and sorts the subjects for the table, and returns their indexes in display order. */
export function visibleIndexes(subjects: readonly PlannedSubject[], sort: TableSort | null, filter: string): number[] {
  const wanted = filter.trim().toLowerCase();
  const indexes: number[] = [];
  for (const [place, subject] of subjects.entries()) {
    if (wanted === '' || TABLE_COLUMNS.some((column) => column.show(subject).toLowerCase().includes(wanted))) {
      indexes.push(place);
    }
  }
  const column = TABLE_COLUMNS.find((column) => column.id === sort?.column);
  if (!column || !sort) return indexes;
  const sign = sort.isDescending ? -1 : 1;
  return indexes.sort((a, b) => sign * column.compare(subjects[a]!, subjects[b]!) || a - b);
}
