import { formatCountOf } from '#basics/text/count.ts';
import { countSequences, limitsAtWork, skipsSequences, startOfFlow } from '../balance/stream-balance.ts';
import type { Rule } from '../rule.ts';
import { streamSettings } from '../settings.ts';
import type { StreamCase } from './stream-case.ts';

/** Finds sequences for which a mirror has no message, although none of its own settings explains that. */
export const mirrorGaps: Rule<StreamCase> = {
  code: 'stream.mirror-gaps',
  isFor: ({ bucket, stream: { config }, flow, now }) =>
    bucket === null &&
    config.mirror != null &&
    !config.mirror.opt_start_time &&
    !skipsSequences(config) &&
    (config.retention ?? 'limits') === 'limits' &&
    limitsAtWork(flow, now).length === 0,
  judge({ who, stream: { config, state }, flow, origins }) {
    const { gone } = countSequences(state, startOfFlow(flow));
    if (gone === 0) return null;
    const origin = config.mirror?.external ? undefined : origins.get(config.mirror?.name ?? '');
    return {
      // Only `info`, because the origin may have removed the messages before the mirror was created.
      severity: 'info',
      cause: `${who} is past ${formatCountOf(gone, 'sequence')} of its origin for which it has no message.`,
      evidence: origin ? [{ label: origin.name, value: streamSettings(origin) }] : [],
      effect:
        'It does not go back for them. For example, the origin had removed them by then, or they were removed here.',
      ways: [],
    };
  },
};
