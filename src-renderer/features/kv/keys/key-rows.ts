import type { TreeRow } from '#renderer/ui/tree/Tree.tsx';
import type { KeyStore } from './key-store.ts';
import type { Child } from './key-tree.ts';

/**
 * Gives the tree component access to the visible rows. A row's id is `k:<key>` for a key, and `b:<path>` for a branch.
 */
export interface KeyRows {
  count: number;
  rowAt: (index: number) => TreeRow | undefined;
  childAt: (index: number) => Child | undefined;
  indexOf: (id: string) => number;
  find: (text: string, from: number) => number;
}

export function rowsOf(store: KeyStore, isFlat: boolean, search: string): KeyRows {
  const rows = isFlat ? store.flat(search) : store.tree.rows;
  const { table, tree } = store;
  const nameOf = (child: Child) => (isFlat && typeof child === 'number' ? table.keyOf(child) : tree.nameOf(child));
  return {
    count: rows.length,
    childAt: (index) => rows[index],
    rowAt: (index) => {
      const child = rows[index];
      if (child === undefined) return undefined;
      if (typeof child !== 'number')
        return { id: `b:${child.path}`, level: child.level, name: child.token, isOpen: child.isOpen };
      const level = isFlat ? 1 : tree.parentOf(child).level + 1;
      return { id: `k:${table.keyOf(child)}`, level, name: nameOf(child), isOpen: null };
    },
    indexOf: (id) => {
      const child = id.startsWith('b:') ? tree.branchOf(id.slice(2)) : table.idOf(id.slice(2));
      return child === undefined || child === -1 ? -1 : rows.indexOf(child);
    },
    find: (text, from) => {
      const wanted = text.toLowerCase();
      for (let step = 0; step < rows.length; step += 1) {
        const index = (from + step) % rows.length;
        const child = rows[index];
        if (child !== undefined && nameOf(child).toLowerCase().startsWith(wanted)) return index;
      }
      return -1;
    },
  };
}
