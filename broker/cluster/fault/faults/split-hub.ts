import { linksPassAgain } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { onPairs } from './on-pairs.ts';
import { stopLinks } from './stop-links.ts';

/** Cuts all links except those to one node, the hub, so that the other nodes can reach only the hub. */
export const splitHub = defineFault({
  kind: 'split.hub',
  undo: 'heals',
  healed: linksPassAgain,
  aim: async ({ hub: aim, how }, roles) => {
    const hub = await roles.node(aim);
    const others = roles.nodes.filter((node) => node !== hub);
    const pairs = others.flatMap((from, i) => others.slice(i + 1).map((to) => ({ from, to })));
    const title = `all connected only to ${hub}`;
    return onPairs(pairs, roles.sites, how === 'cut' ? title : `${title} (black hole)`);
  },
  inject: (job) => stopLinks(job, job.recipe.how),
});
