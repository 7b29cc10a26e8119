import { useMemo, useState } from 'react';
import type { KeyRows } from './key-rows.ts';

/**
 * The rows of the key list that are selected for a bulk action. An id is `k:<key>` for a key, and `b:<path>` for a
 * branch.
 */
export interface KeySelection {
  ids: ReadonlySet<string>;
  size: number;
  has: (id: string) => boolean;
  select: (id: string, how: 'toggle' | 'range', rows: KeyRows) => void;
  clear: () => void;
}

export function useKeySelection(): KeySelection {
  const [state, setState] = useState<{ ids: ReadonlySet<string>; anchor: string | null }>({
    ids: new Set(),
    anchor: null,
  });
  return useMemo(
    () => ({
      ids: state.ids,
      size: state.ids.size,
      has: (id) => state.ids.has(id),
      select: (id, how, rows) => {
        const from = state.anchor === null ? -1 : rows.indexOf(state.anchor);
        if (how === 'range' && from >= 0) {
          const to = rows.indexOf(id);
          const ids = new Set<string>();
          for (let index = Math.min(from, to); index <= Math.max(from, to); index += 1) {
            const row = rows.rowAt(index);
            if (row) ids.add(row.id);
          }
          setState({ ids, anchor: state.anchor });
          return;
        }
        const ids = new Set(state.ids);
        if (!ids.delete(id)) ids.add(id);
        setState({ ids, anchor: id });
      },
      clear: () => setState({ ids: new Set(), anchor: null }),
    }),
    [state],
  );
}
