import type { NodeName } from '../../lab/model/node.ts';
import type { Pair } from '../evidence/no-route.ts';
import { linksPassAgain } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { faultError } from '../model/fault-errors.ts';
import { onPairs } from './on-pairs.ts';
import { stopLinks } from './stop-links.ts';

/**
 * Splits the nodes into groups that cannot reach each other. Nodes that the recipe does not name form one more group.
 */
export const split = defineFault({
  kind: 'split',
  undo: 'heals',
  healed: linksPassAgain,
  aim: async ({ groups, how }, roles) => {
    const named: NodeName[][] = [];
    for (const aims of groups) named.push(await roles.all(aims));
    const rest = roles.nodes.filter((node) => !named.flat().includes(node));
    const parts = rest.length === 0 ? named : [...named, rest];
    const twice = named.flat().find((node, i, all) => all.indexOf(node) !== i);
    if (twice !== undefined) {
      throw faultError('fault-impossible', { fault: 'A split', reason: `${twice} is in two groups` });
    }
    const title = titleOf(parts);
    return onPairs(across(parts), roles.sites, how === 'cut' ? title : `${title} (black hole)`);
  },
  inject: (job) => stopLinks(job, job.recipe.how),
});

/** Returns the title of a network partition: "isolation of n1", "split of n1 and n2 from n3 and n4". */
function titleOf(parts: readonly NodeName[][]): string {
  const listed = (names: readonly string[]): string => new Intl.ListFormat('en').format(names);
  const [alone] = parts.find((part) => part.length === 1) ?? [];
  if (parts.length === 2 && alone !== undefined) return `isolation of ${alone}`;
  if (parts.every((part) => part.length === 1)) return `split of ${listed(parts.flat())}`;
  return `split of ${parts.map(listed).join(' from ')}`;
}

function across(parts: readonly NodeName[][]): Pair[] {
  return parts.flatMap((part, i) =>
    part.flatMap((from) => parts.slice(i + 1).flatMap((other) => other.map((to) => ({ from, to })))),
  );
}
