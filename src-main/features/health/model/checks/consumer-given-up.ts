import { subjectMatches } from '#domain/subject/subject.ts';
import { GIVEN_UP, givenUp } from '#features/consumer/model/given-up.ts';
import {
  describeAfterGivingUp,
  describeGivingUp,
  givenUpRemedies,
  hasReset,
} from '#features/diagnosis/model/given-up-remedies.ts';
import { ofConsumers, passes, unchecked, type Check } from '../check.ts';
import { streamIn } from '../view.ts';

export const consumerGivenUp: Check = {
  code: 'JETLAB_CONSUMER_GIVEN_UP',
  title: 'Messages that a consumer gave up',
  why: 'No client has acked them in time, and the consumer does not try them again.',
  how: 'The server counts more redelivered messages than messages in flight.',
  severity: 'warning',
  judge: ofConsumers(({ stream, name, account, config, detail }, view) => {
    const { max_deliver: most = -1, ack_policy } = config;
    const gone = givenUp({ max_deliver: most, ack_policy }, detail);
    const { num_redelivered, num_ack_pending } = detail;
    if (gone.most === 0) return passes({ max_deliver: most, num_redelivered, num_ack_pending });
    if (gone.least === 0) return unchecked('the counters do not tell whether it gave up messages');
    const own = streamIn(view, account, stream);
    const retention = own?.config.retention;
    const advisory = `${GIVEN_UP.maxDeliveries.slice(0, -1)}${stream}.${name}`;
    const hasDeadLetters = view.streams.some(
      (other) =>
        other.account === account &&
        (other.detail?.state.messages ?? 0) > 0 &&
        (other.config.subjects ?? []).some((subject) => subjectMatches(advisory, subject)),
    );
    return {
      cause: describeGivingUp(`${stream}/${name}`, gone),
      evidence: {
        max_deliver: most,
        num_redelivered,
        num_ack_pending,
      },
      effect: describeAfterGivingUp(retention),
      ways: givenUpRemedies({
        stream,
        consumer: name,
        retention,
        config,
        stored: own?.detail?.state.messages,
        canReset: hasReset(view.version),
        hasDeadLetters,
      }),
    };
  }),
};
