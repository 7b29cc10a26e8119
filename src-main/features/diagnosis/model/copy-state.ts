import { z } from 'zod';
import { formatCountOf } from '#basics/text/count.ts';
import type { CopyFacts } from '#features/stream/model/copy-facts.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import { compareCopy } from './compare-copy.ts';
import { LASTING_MS } from './watch-time.ts';

/** How a mirror or source compares with its origin. Its own lag does not show that: it is 0 for a restored origin too. */
export const CopyState = z.object({
  origin: z.string(),
  filters: z.array(z.string()),
  activeMs: z.number().nullable(),
  at: z.enum(['current', 'behind', 'troubled', 'unknown']),
  /** The reason, in sentences; `null` if there is nothing to explain. */
  text: z.string().nullable(),
});
export type CopyState = z.infer<typeof CopyState>;

export function copyState({ config, cluster, state }: StreamDetail, copy: CopyFacts): CopyState {
  const { name, filters, activeMs, origin, lacks, lag } = copy;
  const known = { origin: name, filters, activeMs };
  const trouble = compareCopy(config.name, copy, LASTING_MS, { config, leader: cluster.leader });
  if (copy.error !== null) return { ...known, at: 'troubled', text: copy.error };
  if (trouble !== null) return { ...known, at: 'troubled', text: `${trouble.cause} ${trouble.effect}` };
  if (origin.at === 'unknown') return { ...known, at: 'unknown', text: `Not compared, because ${origin.because}.` };
  const createdAt = origin.at === 'told' && origin.isYounger ? origin.createdAt : undefined;
  // A mirror without a filter has been compared by its sequences.
  if ((!copy.isMirror || filters.length > 0) && state.messages > 0 && Date.parse(state.first_ts) < (createdAt ?? 0)) {
    const text = `${name} was created or restored after ${config.name} had stored messages. After a restore, ${config.name} can lack messages, or have them twice.`;
    return { ...known, at: 'unknown', text };
  }
  if (lacks === null && lag === 0) return { ...known, at: 'unknown', text: 'Jetlab could not compare their messages.' };
  if (lacks === false) return { ...known, at: 'current', text: null };
  return { ...known, at: 'behind', text: lag > 0 ? `It lacks ${formatCountOf(lag, 'message')}.` : null };
}
