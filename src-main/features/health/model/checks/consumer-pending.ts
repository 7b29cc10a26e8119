import { formatCountOf } from '#domain/text/count.ts';
import { describeNext } from '#features/consumer/model/describe-next.ts';
import { howToBeFaster } from '#features/diagnosis/model/faster.ts';
import { inconclusive, nextOf, ofConsumers, passes, unchecked, type Check } from '../check.ts';
import { ownLimit } from '../monitor-keys.ts';

/** The batch size to assume if a consumer sets neither `max_batch` nor `max_ack_pending`. */
const BATCH = 1_000;
/** A consumer younger than this is skipped, because it may first have to catch up with an old stream. */
const FRESH_MS = 60_000;

export const consumerPending: Check = {
  code: 'JETLAB_CONSUMER_PENDING',
  title: 'Consumers that fall behind',
  why: 'Messages are processed late, or deleted by a limit of the stream before anybody gets them.',
  how: 'For 10 s, more than one batch waits and it grows. The batch is max_batch, or max_ack_pending. More than two that do not grow are a note if no client waits. Paused consumers, and those of the last minute, are left out.',
  severity: 'warning',
  mustLast: true,
  judge: ofConsumers((consumer, view) => {
    const { at, earlier } = view;
    const { id, stream, name, config, detail } = consumer;
    const { num_pending: pending, paused, created, num_waiting, num_ack_pending, push_bound } = detail;
    const batch = [config.max_batch, config.max_ack_pending].find((size = 0) => size > 0) ?? BATCH;
    const own = ownLimit('consumer', config, 'unprocessed-critical');
    if (pending <= batch) return passes({ num_pending: pending, Batch: batch });
    if (own > 0) return passes({ 'Replaced by unprocessed-critical': own });
    if (paused) return inconclusive('the consumer is paused');
    if (at - Date.parse(created) < FRESH_MS) return inconclusive('the consumer is less than a minute old');
    const before = earlier?.pending[id];
    const grows = before !== undefined && pending > before;
    // This can miss clients: the counters show neither a client whose pull requests are refused nor one that is between
    // two requests.
    const hasClients = num_waiting > 0 || num_ack_pending > 0 || push_bound;
    // Report a backlog only if it grows, or is large and has no client. Many pending messages are normal after a burst
    // and with long jobs.
    if (!grows && (hasClients || pending <= 2 * batch))
      return before === undefined
        ? unchecked('there is no earlier num_pending to compare with')
        : passes({ num_pending: pending, Before: before });
    return {
      severity: grows ? 'warning' : 'info',
      cause: `${formatCountOf(pending, 'message')} wait for ${stream}/${name}${hasClients ? '' : ', and no client waits for them'}.`,
      evidence: { num_pending: pending, Batch: batch, ...(before === undefined ? {} : { 'At the last look': before }) },
      effect: grows ? 'Its backlog has grown since the last look.' : describeNext(nextOf(consumer, view)),
      ways: [
        hasClients ? howToBeFaster(config, num_ack_pending) : 'Start its client, if it does not run',
        ['Find out why', 'why', `${stream}/${name}`],
      ],
    };
  }),
};
