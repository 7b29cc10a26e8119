import { proveClientCut, proveClientSilent } from '../evidence/client-link.ts';
import { proveNoRoute } from '../evidence/no-route.ts';
import { together } from '../evidence/poll-until.ts';
import { proveApart } from '../evidence/sites.ts';
import type { AnyJob, AppliedFault } from '../fault.ts';
import { joinsOf } from '../link-aims.ts';
import { putOnLinks, routesOf } from './on-links.ts';

/**
 * How long to wait for the proof. Servers notice a silent route by their pings: after 2 to 3 s with the lab's
 * configuration. A link to another site is reset after 6 s.
 */
const TIMEOUT_MS = { cut: 5_000, 'black-hole': 10_000 };

/**
 * Blocks the links that the fault hits, either by resetting their connections (`cut`) or by keeping them open and
 * passing nothing (`black-hole`). The fault is proved when no server lists a connection over these links, and a new
 * client gets no answer.
 */
export async function stopLinks(job: AnyJob, how: keyof typeof TIMEOUT_MS): Promise<AppliedFault> {
  const { context, target } = job;
  const heal = await putOnLinks(job, () =>
    how === 'cut' ? { does: 'cut' } : { does: 'hold', directions: ['up', 'down'] },
  );
  return {
    heal,
    prove: async (signal) => {
      const looking = { context, signal, timeoutMs: TIMEOUT_MS[how] };
      const pairs = routesOf(target.links);
      const verdicts = target.links.flatMap((link) => {
        if (link.kind !== 'client') return [];
        return how === 'cut'
          ? proveClientCut(context, link.to, signal)
          : proveClientSilent(context, link.to, { greets: false, signal });
      });
      if (pairs.length > 0) verdicts.push(proveNoRoute({ ...looking, pairs }));
      verdicts.push(...joinsOf(target.links).map((links) => proveApart({ ...looking, links })));
      return together(await Promise.all(verdicts));
    },
  };
}
