import { pollUntilProved, proved, together, unproved } from '../evidence/poll-until.ts';
import { TOLERANCE } from '../evidence/round-trip.ts';
import { linksPassAgain } from '../evidence/whole-again.ts';
import type { FaultContext } from '../fault-context.ts';
import { defineFault, type Proof } from '../fault.ts';
import { joinsOf, nameEnds, nameLinks, type AimedLink } from '../link-aims.ts';
import { onLinks, putOnLinks } from './on-links.ts';

const TIMEOUT_MS = 5_000;

/** When one side closes or resets a connection, the link tells the other side only after a delay. */
export const linkSlowClose = defineFault({
  kind: 'link.slow-close',
  undo: 'heals',
  healed: linksPassAgain,
  aim: ({ link, delayMs }, roles) =>
    onLinks('A slow close', { link, roles, words: (name) => `${name} closed ${delayMs} ms late` }),
  inject: async (job) => {
    const { context, target, recipe } = job;
    const { delayMs } = recipe;
    const heal = await putOnLinks(job, () => ({ does: 'slow-close', delayMs }));
    return {
      facts: { delayMs },
      heal,
      prove: async (signal) => {
        // Tests only one link for each pair of sites, because all links between two sites behave alike.
        const tested = [
          ...target.links.filter(({ kind }) => kind !== 'site'),
          ...joinsOf(target.links).flatMap(([link]) => link ?? []),
        ];
        const verdicts = tested.map((link) =>
          pollUntilProved({ signal, timeoutMs: TIMEOUT_MS, check: () => check(context, link, delayMs) }),
        );
        return together(await Promise.all(verdicts));
      },
    };
  },
});

/** Measures the delay of a close. The close passes the link twice, to the server and back, so it is delayed twice. */
async function check(context: FaultContext, link: AimedLink, delayMs: number): Promise<Proof> {
  const name = link.kind === 'site' ? nameEnds(link, 'both') : nameLinks([link], 'both');
  const expectedMs = 2 * delayMs;
  const measured = await context.timeClose(link.id, expectedMs * 2 + 1_000);
  if (measured === null) return unproved(`${name}: the end of a connection did not come back.`);
  const reported = `${name}: the end of a connection came back after ${Math.round(measured)} ms, ${expectedMs} ms expected.`;
  return Math.abs(measured - expectedMs) <= expectedMs * TOLERANCE ? proved(reported) : unproved(reported);
}
