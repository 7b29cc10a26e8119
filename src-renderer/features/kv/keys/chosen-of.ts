import type { InputOf } from '#features/contracts.ts';
import type { KeyStore } from './key-store.ts';
import { branchPath } from './KeyPane.tsx';

export type Chosen = InputOf<'kv.removeKeys'>['chosen'];

/**
 * Converts the selected rows of the key tree to keys and wildcard patterns. If the delimiter is a dot, a selected
 * branch becomes a pattern such as `vehicle.>`. With any other delimiter, the branch's keys are listed one by one.
 */
export function chosenOf(store: KeyStore, ids: ReadonlySet<string>, delimiter: string): Chosen & { count: number } {
  const keys = new Set<string>();
  const patterns: string[] = [];
  const branches = [...ids].flatMap((id) => branchPath(id) ?? []);
  for (const id of ids) if (branchPath(id) === null) keys.add(id.slice(2));
  for (const path of branches) {
    if (delimiter === '.') patterns.push(`${path}.>`);
    else for (const key of store.table.keys) if (key.startsWith(`${path}${delimiter}`)) keys.add(key);
  }
  const covered = (key: string) => patterns.some((pattern) => key.startsWith(pattern.slice(0, -1)));
  const named = [...keys].filter((key) => !covered(key));
  let count = named.filter((key) => store.table.isLive(store.table.idOf(key))).length;
  const tops = branches.filter((path) => !branches.some((other) => other !== path && path.startsWith(`${other}.`)));
  if (delimiter === '.') for (const path of tops) count += store.tree.branchOf(path)?.live ?? 0;
  return { keys: named, patterns, count };
}
