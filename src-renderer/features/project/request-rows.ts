import type { TreeRow } from '#renderer/ui/tree/Tree.tsx';

/** Compares names as plain strings, so `10` comes before `2`. A folder's requests are sent in the same order. */
const byName = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

interface Folder {
  folders: Map<string, Folder>;
  files: string[];
}

/**
 * Returns the tree rows for these file paths: folders first, then sorted by name. The id of a folder ends with a slash.
 */
export function requestRows(paths: readonly string[], closed: ReadonlySet<string>): TreeRow[] {
  const top: Folder = { folders: new Map(), files: [] };
  for (const path of paths) {
    const steps = path.split('/');
    const name = steps.pop() ?? '';
    let folder = top;
    for (const step of steps) {
      const inner = folder.folders.get(step) ?? { folders: new Map(), files: [] };
      folder.folders.set(step, inner);
      folder = inner;
    }
    folder.files.push(name);
  }
  const rowsOf = ({ folders, files }: Folder, above: string, level: number): TreeRow[] => [
    ...[...folders]
      .toSorted(([a], [b]) => byName(a, b))
      .flatMap(([name, inner]) => {
        const id = `${above}${name}/`;
        const isOpen = !closed.has(id);
        return [{ id, level, name, isOpen }, ...(isOpen ? rowsOf(inner, id, level + 1) : [])];
      }),
    ...files
      .toSorted(byName)
      .map((name) => ({ id: above + name, level, name: name.replace(/\.ya?ml$/i, ''), isOpen: null })),
  ];
  return rowsOf(top, '', 1);
}
