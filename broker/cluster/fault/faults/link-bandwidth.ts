import { formatBytesPerSecond } from '#basics/text/bytes.ts';
import type { Direction } from '../../link/index.ts';
import { linksPassAgain } from '../evidence/whole-again.ts';
import { defineFault } from '../fault.ts';
import { directionsOf } from '../link-aims.ts';
import { onLinks, putOnLinks } from './on-links.ts';
import { withProbePaths } from './probe-paths.ts';
import { proveRates } from './prove-rates.ts';

/**
 * Limits a link's bytes per second. Excess bytes wait in the link, and then in the sender. Between two sites, all
 * connections share the limit, because they simulate one physical line.
 */
export const linkBandwidth = defineFault({
  kind: 'link.bandwidth',
  undo: 'heals',
  healed: linksPassAgain,
  aim: ({ link, direction, bytesPerSecond }, roles) => {
    const rate = formatBytesPerSecond(bytesPerSecond);
    return onLinks('A limit', { link, direction, roles, words: (name) => `${name} ${rate}` });
  },
  inject: async (job) => {
    const { direction, bytesPerSecond } = job.recipe;
    return withProbePaths(job, direction, async (paths) => {
      const heal = await putOnLinks(job, (link) => {
        const lines = link.kind === 'site' ? linesOf(job.id, link.forward) : undefined;
        return { does: 'bandwidth', directions: directionsOf(link, direction), bytesPerSecond, lines };
      });
      return { facts: { bytesPerSecond }, heal, prove: (signal) => proveRates(job, direction, paths, signal) };
    });
  },
});

/**
 * Returns the names of a fault's two bandwidth limits, keyed by the link's `up` and `down`. Links that use the same
 * name share one limit. The names follow the fault's direction, so they match on all links, whichever side opened the
 * connection.
 */
function linesOf(id: string, forward: Direction): Record<Direction, string> {
  const [there, back] = [`${id} forward`, `${id} backward`];
  return forward === 'up' ? { up: there, down: back } : { up: back, down: there };
}
