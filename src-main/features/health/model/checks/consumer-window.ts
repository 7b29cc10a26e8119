import { formatCountOf, formatPercent } from '#domain/text/count.ts';
import { ackWaitMs, mayBeAtWork } from '#features/consumer/model/at-work.ts';
import { describeNext } from '#features/consumer/model/describe-next.ts';
import { action, advice } from '#features/diagnosis/model/format.ts';
import { inParallel } from '#features/diagnosis/model/risks.ts';
import { inconclusive, nextOf, ofConsumers, passes, type Check } from '../check.ts';
import { ownLimit } from '../monitor-keys.ts';

const MAX_SHARE = 0.8;
/**
 * If `max_ack_pending` is below this, the check reports only a consumer that is stuck, because such a small limit is
 * reached whenever the clients work.
 */
const SMALL = 10;

export const consumerWindow: Check = {
  code: 'OPT_SYS_003',
  title: 'Consumers that wait for acks',
  why: 'At max_ack_pending a consumer delivers no new message.',
  how: 'For 10 s, num_ack_pending is over 80 % of max_ack_pending while messages wait. If nothing was delivered for longer than ack_wait, it is critical.',
  severity: 'warning',
  mustLast: true,
  judge: ofConsumers((consumer, view) => {
    const { stream, name, config, detail } = consumer;
    const { num_ack_pending: open, num_pending: pending, paused, delivered } = detail;
    const max = config.max_ack_pending ?? 0;
    const evidence = { num_ack_pending: open, max_ack_pending: max, num_pending: pending };
    if (max <= 0 || pending === 0 || open < max * MAX_SHARE) return passes(evidence);
    if (paused) return inconclusive('the consumer is paused');
    const own = ownLimit('consumer', config, 'outstanding-ack-critical');
    if (own > 0) return passes({ 'Replaced by outstanding-ack-critical': own });
    const since = view.at - (Date.parse(delivered?.last_active ?? '') || 0);
    const isStuck = open >= max && since > ackWaitMs(config);
    if (max < SMALL && (!isStuck || mayBeAtWork(config, since)))
      return inconclusive('a small max_ack_pending is also reached while clients work');
    return {
      severity: isStuck ? 'critical' : 'warning',
      cause: `Clients of ${stream}/${name} hold ${formatCountOf(open, 'message')} without an ack, ${formatPercent((100 * open) / max)} of what they may.`,
      evidence,
      effect: `${formatCountOf(pending, 'message')} wait${pending === 1 ? 's' : ''}. ${describeNext(nextOf(consumer, view))}`,
      ways: [
        ['Check that the clients ack each message', 'why', `${stream}/${name}`],
        // Suggest no specific value, because the snapshot lacks the account's and the servers' limits for
        // max_ack_pending.
        action(
          'consumer.edit',
          { stream, consumer: name },
          advice(
            inParallel(
              'If the work takes that long, raise max_ack_pending as far as the stream, the account and the servers allow',
              consumer.config,
            ),
          ),
        ),
      ],
    };
  }),
};
