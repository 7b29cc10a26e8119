import { join } from 'node:path';
import { workspaceError } from '#basics/errors/workspace-errors.ts';
import { nodesOf, regionNodes, formatShape, sitesOf, type LabShape } from '#broker/cluster/lab/model/lab-shape.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { inspectStore, nodesWithStore, type StoreContent } from '#platform/workspace/node-stores.ts';
import type { Workspace } from '#platform/workspace/workspace.ts';

/** The public NKey of an account. */
const ACCOUNT_KEY = /^A[A-Z2-7]{55}$/;

/**
 * Refuses to start the lab if the nodes' persistent data was written by a different kind of lab: one with other nodes
 * or sites, or with a different operator mode setting. The meta group would not know the streams in that data, and a
 * cluster deletes such streams 30 s after the start.
 *
 * @throws JetlabError `lab-stores-mismatch`
 */
export function requireFittingStores({ files, setup }: Workspace, shape: LabShape): void {
  const hasOperator = setup.read('access')?.mode === 'operator';
  for (const node of nodesWithStore(files.lab)) {
    const store = join(files.lab, node, 'store');
    const mismatch = describeMismatch(node, inspectStore(store), shape, hasOperator);
    if (mismatch !== null) throw workspaceError('lab-stores-mismatch', { node, store, mismatch });
  }
}

function describeMismatch(node: NodeName, store: StoreContent, shape: LabShape, hasOperator: boolean): string | null {
  if (store.accounts.length === 0) return null;
  const now = `but the lab now has ${formatShape(shape)}`;
  if (!nodesOf(shape).includes(node))
    return `a ${nodesOf(shape).length < Number(node.slice(1)) ? 'larger lab' : 'lab with other nodes'}, ${now}`;
  const members = regionNodes(sitesOf(shape));
  if (store.wasClustered !== (members.length > 1 && members.includes(node))) {
    return `${store.wasClustered ? 'a cluster' : 'a single server'}, ${now}`;
  }
  const hadOperator = store.accounts.some((name) => ACCOUNT_KEY.test(name));
  return hadOperator && !hasOperator ? 'a lab with an operator, but the lab now has none' : null;
}
