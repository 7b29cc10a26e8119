import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';

/** What can be learned from the folders of a node's stored data, without a running server. */
export interface StoreContent {
  /** The accounts that have streams. With an operator, their names are public keys. */
  accounts: string[];
  wasClustered: boolean;
}

/** The nodes that have a persistent store in the folder of a lab, whatever its shape is now. */
export function nodesWithStore(lab: string): NodeName[] {
  return foldersIn(lab).filter((name) => /^n\d+$/.test(name) && existsSync(join(lab, name, 'store')));
}

/** Inspects the folders of a node's store. A store that does not exist counts as empty. */
export function inspectStore(store: string): StoreContent {
  const root = join(store, 'jetstream');
  const all = foldersIn(root);
  return {
    accounts: all.filter((account) => foldersIn(join(root, account, 'streams')).length > 0),
    // The Raft groups of a clustered server are stored in the folder of the system account.
    wasClustered: all.some((account) => existsSync(join(root, account, '_js_'))),
  };
}

function foldersIn(folder: string): string[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? entry.name : []));
  } catch {
    // The folder is missing or not readable. If it is not readable, the server reports that when it starts.
    return [];
  }
}
