import { formatCountOf, formatPercent } from '#domain/text/count.ts';
import { withLongerWait } from '#features/diagnosis/model/risks.ts';
import { inconclusive, ofConsumers, passes, type Check } from '../check.ts';
import { ownLimit } from '../monitor-keys.ts';
import { streamIn } from '../view.ts';

const MAX_SHARE = 0.1;
/** Up to this many redeliveries are ignored, because they are normal when a client is replaced. */
const FEW = 10;

export const consumerRedelivery: Check = {
  code: 'OPT_SYS_002',
  title: 'Consumers with many redeliveries',
  why: 'Clients do the same work twice, because they fail or need longer than ack_wait.',
  how: 'num_redelivered is 10 or more, and over 10 % of all deliveries, for 10 s.',
  severity: 'warning',
  mustLast: true,
  judge: ofConsumers(({ stream, name, account, config, detail: { num_redelivered: again, delivered } }, view) => {
    const all = delivered?.consumer_seq ?? 0;
    if (again < FEW || again <= all * MAX_SHARE) return passes({ num_redelivered: again, Deliveries: all });
    if (config.max_deliver === 1)
      return inconclusive('with max_deliver 1, num_redelivered can count given-up messages');
    const own = ownLimit('consumer', config, 'redelivery-critical');
    if (own > 0) return passes({ 'Replaced by redelivery-critical': own });
    return {
      cause: `${formatCountOf(again, 'message')} of ${stream}/${name} were delivered more than once.`,
      evidence: { num_redelivered: again, Deliveries: all, Share: formatPercent((100 * again) / all) },
      effect: 'Clients may have done the same work twice.',
      ways: [
        withLongerWait(
          `Raise ${config.backoff?.length ? 'the steps of backoff' : 'ack_wait'} if the work takes long. That does not help against naks`,
          streamIn(view, account, stream)?.config,
        ),
        'Let clients report progress',
        'Look at the errors of the clients',
      ],
    };
  }),
};
