import { proveClientSilent } from '../evidence/client-link.ts';
import { proveHeld } from '../evidence/held.ts';
import { together } from '../evidence/poll-until.ts';
import { linksPassAgain } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { directionsOf } from '../link-aims.ts';
import { onLinks, putOnLinks } from './on-links.ts';
import { proveDirections, withProbePaths } from './probe-paths.ts';

/** Holds the data of one direction, like a broken wire or a firewall rule. The other direction works. */
export const linkHold = defineFault({
  kind: 'link.hold',
  undo: 'heals',
  healed: linksPassAgain,
  aim: ({ link, direction }, roles) => onLinks('A hold', { link, direction, roles, words: (name) => `${name} held` }),
  inject: async (job) => {
    const { context, target, recipe } = job;
    return withProbePaths(job, recipe.direction, async (paths) => {
      const heal = await putOnLinks(job, (link) => ({
        does: 'hold',
        directions: directionsOf(link, recipe.direction),
      }));
      return {
        heal,
        prove: async (signal) => {
          const verdicts = [
            ...target.links.flatMap((link) =>
              link.kind === 'client'
                ? proveClientSilent(context, link.to, { greets: recipe.direction === 'forward', signal })
                : [],
            ),
            ...paths.map((path) =>
              proveDirections(job, path, [recipe.direction], (laneProbe) =>
                proveHeld({ ...laneProbe, context, signal }),
              ),
            ),
          ];
          return together(await Promise.all(verdicts));
        },
      };
    });
  },
});
