import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { valueOf, type Lab } from '#cli/lab.ts';
import { readAim } from '../model/read-aim.ts';

/** Explains what a command accepts as a node. */
export const NODE_HELP =
  'a name (n2) or a role: leader:ORDERS, follower:ORDERS, meta-leader, client (where the load is connected)';

/**
 * Resolves an argument to a node: by its name, or by its current role as in `fault add`.
 *
 * @throws JetlabError `node-unknown`, `group-unknown`, `aim-unresolved`
 */
export async function nodeOf(lab: Lab, word: string): Promise<NodeName> {
  const aim = readAim(word);
  if (aim.by !== 'node') return (await lab.host.call('fault.nodeOf', { aim })).node;
  const { nodes } = await valueOf(lab, 'lab.snapshot', null);
  const known = nodes.map(({ name }) => name);
  if (!known.includes(aim.node)) throw labError('node-unknown', { node: word, known });
  return aim.node;
}
