import { toFigures } from '#basics/check/check-result.ts';
import { formatCount, formatFew } from '#basics/text/count.ts';
import { countSequences, startOfFlow } from '../balance/stream-balance.ts';
import { filters, isSingle, tally } from '../consumer/case.ts';
import { isLargeShare } from '../consumer/repeats.ts';
import { lastEmptying, mayHaveLostStorage } from '../emptied.ts';
import { filtersOverlap } from '../filters-overlap.ts';
import type { Rule } from '../rule.ts';
import { askWhy, MAX_ASKED } from './of-consumers.ts';
import type { StreamCase } from './stream-case.ts';

/** The filters of each pair of consumers are compared, so the time grows with the square of this number. */
const MAX_CONSUMERS = 200;

/**
 * Finds consumers with separate filters that together have more deliveries than the stream has had messages. The
 * counters of each alone hide that, because no server tells which of the messages that are gone matched its filter.
 */
export const jointRepeats: Rule<StreamCase> = {
  code: 'stream.joint-repeats',
  isFor: (context) => context.consumers.length <= MAX_CONSUMERS && lastEmptying(context) === undefined,
  judge(context) {
    const {
      consumers,
      flow,
      stream: { config, state },
    } = context;
    const filtered = consumers.filter((facts) => !tally(facts).takesAll && !isSingle(facts));
    const apart = filtered.filter(
      (facts, at) => !filtered.slice(0, at).some((other) => filtersOverlap(filters(facts), filters(other))),
    );
    // Use the sample from before the stream was read, so that new messages cannot explain a surplus.
    const deliveries = apart.reduce((sum, { first }) => sum + first.delivered.consumer_seq, 0);
    const { came } = countSequences(state, startOfFlow(flow));
    const repeats = deliveries - came;
    if (
      apart.length < 2 ||
      repeats <= apart.reduce((sum, facts) => sum + tally(context.closer.get(facts.consumer) ?? facts).repeats, 0)
    )
      return null;
    const names = apart.map(({ consumer }) => consumer);
    return {
      severity: isLargeShare(repeats, deliveries) ? 'warning' : 'info',
      cause: `At least ${formatCount(repeats)} of the deliveries of ${formatFew(names)} repeated a message, unless a filter was changed${mayHaveLostStorage(context) ? ' or the stream lost its storage' : ''}.`,
      evidence: toFigures({ 'Deliveries before the watch': deliveries, 'Came in': came }),
      effect: 'No message matches two of their filters. The counters do not tell which of them repeated, or when.',
      ways: names.slice(0, MAX_ASKED).map((name) => askWhy(config.name, name)),
    };
  },
};
