import { linksPassAgain } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { directionsOf } from '../link-aims.ts';
import { onLinks, putOnLinks } from './on-links.ts';
import { withProbePaths } from './probe-paths.ts';
import { proveRates } from './prove-rates.ts';

/** Makes a link forward its data in small pieces with pauses between them, so that messages arrive in fragments. */
export const linkSlice = defineFault({
  kind: 'link.slice',
  undo: 'heals',
  healed: linksPassAgain,
  aim: ({ link, direction, maxBytes, delayMs }, roles) =>
    onLinks('Slicing', {
      link,
      direction,
      roles,
      words: (name) => `${name} in slices of ${maxBytes} B, ${delayMs} ms`,
    }),
  inject: async (job) => {
    const { direction, maxBytes, delayMs } = job.recipe;
    return withProbePaths(job, direction, async (paths) => {
      const heal = await putOnLinks(job, (link) => {
        return { does: 'slice', directions: directionsOf(link, direction), maxBytes, delayMs };
      });
      return { facts: { maxBytes, delayMs }, heal, prove: (signal) => proveRates(job, direction, paths, signal) };
    });
  },
});
