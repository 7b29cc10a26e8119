import { formatCount } from '#domain/text/count.ts';
import { repeatsAboveFloor } from '#features/diagnosis/model/balance/tally.ts';
import { withLongerWait, withTerm } from '#features/diagnosis/model/risks.ts';
import { inconclusive, ofConsumers, passes, unchecked, type Check } from '../check.ts';
import { ownLimit } from '../monitor-keys.ts';
import { streamIn } from '../view.ts';

const MAX_DELIVERIES = 3;

export const consumerDeliveries: Check = {
  code: 'JETLAB_CONSUMER_DELIVERIES',
  title: 'Messages that are delivered again and again',
  why: 'A message that no client can process holds up the others, and costs work each time.',
  how: 'Since the oldest message without an ack, there were over 3 deliveries for each message.',
  severity: 'warning',
  judge: ofConsumers(({ stream, name, account, config, detail: { delivered, ack_floor: floor, ...detail } }, view) => {
    if (detail.num_ack_pending === 0) return passes({ num_ack_pending: 0 });
    if (delivered === null || floor === null) return unchecked('the server reported no sequences');
    const own = ownLimit('consumer', config, 'redelivery-critical');
    if (own > 0) return passes({ 'Replaced by redelivery-critical': own });
    const deliveries = delivered.consumer_seq - floor.consumer_seq;
    // Estimate the number of messages from the sequences. With a filter this is too high, so the check may miss a
    // problem but gives no false alarm.
    const messages = delivered.stream_seq - floor.stream_seq;
    if (deliveries <= messages * MAX_DELIVERIES) {
      // One message that comes again and again hardly changes the mean of many.
      const mayHideOne = detail.num_redelivered > 0 && deliveries - detail.num_ack_pending >= MAX_DELIVERIES;
      return mayHideOne
        ? inconclusive('the counters do not show how often each redelivered message came')
        : passes({ Deliveries: deliveries, Sequences: messages, num_redelivered: detail.num_redelivered });
    }
    if (detail.num_redelivered === 0)
      return inconclusive('no message counts as redelivered, and a purge leaves such sequences too');
    const { config: ofStream, detail: reported } = streamIn(view, account, stream) ?? {};
    const isSure = reported && repeatsAboveFloor({ delivered, ack_floor: floor }, reported.state) > 0;
    return {
      // The text gives only a count, because the counters do not tell which messages were repeated. Some may be below
      // the ack floor by now.
      cause: `At least ${formatCount(deliveries - messages)} of the last ${formatCount(deliveries)} deliveries of ${stream}/${name} repeated a message${isSure ? '' : ', unless a purge has moved its ack floor'}.`,
      evidence: { Deliveries: deliveries, 'Without an ack since': `sequence ${floor.stream_seq + 1} or a later one` },
      effect: `Clients refuse a message, or do not ack it within ${(config.backoff ?? []).length > 0 ? 'the step of its backoff' : 'ack_wait'}, and so get it again${(config.max_deliver ?? -1) > 0 ? ', until it reaches max_deliver' : ''}.`,
      ways: [
        withLongerWait('If the work takes longer than that, give it more time', ofStream),
        withTerm('If a client cannot process a message, let it end the message with term', ofStream?.retention),
        ['Diagnose the consumer', 'why', `${stream}/${name}`],
      ],
    };
  }),
};
