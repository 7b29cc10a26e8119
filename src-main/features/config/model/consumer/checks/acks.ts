import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { keptWithoutAck } from '../../stream/kept-without-ack.ts';
import { isPush, type CompleteConsumerConfig } from '../defaults.ts';
import type { ConsumerConfig } from '../schema.ts';
import { advised, keep, refused, type ConsumerCheckContext, type ConsumerProblem } from './context.ts';

const SECOND = 1_000_000_000;

/**
 * Checks the ack settings: which deliveries need an ack, how long the server waits for it, and how often it redelivers.
 */
export function checkAcks(
  config: ConsumerConfig,
  complete: CompleteConsumerConfig,
  context: ConsumerCheckContext,
): ConsumerProblem[] {
  return [
    ...checkPolicy(config, complete, context),
    ...checkWaits(config, complete, context),
    ...checkPending(config, complete, context),
    ...checkGivingUp(complete, context),
    ...checkSamples(config),
  ];
}

function checkPolicy(
  config: ConsumerConfig,
  { ack_policy }: CompleteConsumerConfig,
  { stream }: ConsumerCheckContext,
): ConsumerProblem[] {
  const explicit = { label: 'Explicit acks', patch: { ack_policy: 'explicit' as const } };
  const isQueue = stream.retention === 'workqueue';
  if (isQueue && ack_policy !== 'explicit' && ack_policy !== 'flow_control') {
    const code = ack_policy === 'none' && !isPush(config) ? 10084 : 10098;
    return [
      refused('ack_policy', code, 'A work queue deletes messages when they are acked, so it needs explicit acks.', [
        explicit,
      ]),
    ];
  }
  if (ack_policy === 'flow_control') return checkFlowControl(config, explicit);
  if (ack_policy === 'none' && config.ack_policy === undefined) {
    const text = 'Without an ack policy the server uses “none”: it never redelivers a message.';
    return [advised('ack_policy', 'acks-none', text, [explicit, { label: 'No acks', patch: { ack_policy: 'none' } }])];
  }
  if (ack_policy === 'none' && stream.retention === 'interest') {
    const text =
      'Without acks the server delivers each message once. If the client fails, the message is not redelivered.';
    return [advised('ack_policy', 'acks-none-interest', text, [explicit, keep('No acks')])];
  }
  return [];
}

function checkFlowControl(
  config: ConsumerConfig,
  explicit: { label: string; patch: Partial<ConsumerConfig> },
): ConsumerProblem[] {
  const error = (field: 'ack_policy' | 'max_ack_pending' | 'ack_wait' | 'max_deliver', code: number, text: string) => [
    refused(field, code, text, [explicit]),
  ];
  if (!isPush(config)) return error('ack_policy', 10218, 'The ack policy flow_control works only for push consumers.');
  if ((config.max_ack_pending ?? 0) < 0)
    return error(
      'max_ack_pending',
      10220,
      'The ack policy flow_control needs a limit for messages in flight (max_ack_pending).',
    );
  if ((config.ack_wait ?? 0) !== 0 || (config.backoff?.length ?? 0) > 0)
    return error('ack_wait', 10221, 'The ack policy flow_control does not allow an ack wait or a backoff.');
  if ((config.max_deliver ?? 0) > 0)
    return error('max_deliver', 10222, 'The ack policy flow_control does not allow a limit for deliveries.');
  return [];
}

function checkWaits(
  config: ConsumerConfig,
  complete: CompleteConsumerConfig,
  { stream }: ConsumerCheckContext,
): ConsumerProblem[] {
  const backoff = config.backoff ?? [];
  if ((config.ack_wait ?? 0) < 0 && backoff.length === 0)
    return [refused('ack_wait', 10183, 'This time cannot be negative.')];
  if (backoff.some((wait) => wait < 0)) return [refused('backoff', 10184, 'This time cannot be negative.')];
  if (complete.ack_policy === 'flow_control') return [];
  const { max_deliver: most } = complete;
  if (backoff.length > 0 && most !== -1 && backoff.length > most) {
    return [
      refused(
        'backoff',
        10116,
        `The backoff has ${backoff.length} times, but max_deliver is only ${most}. It must be greater.`,
        [
          { label: `Deliver ${backoff.length + 1} times`, patch: { max_deliver: backoff.length + 1 } },
          { label: `Keep the first ${most} times`, patch: { backoff: backoff.slice(0, most) } },
        ],
      ),
    ];
  }
  if (complete.ack_policy === 'none') {
    if (backoff.length === 0 && config.ack_wait === undefined) return [];
    if (backoff.length === 0 && (config.ack_wait ?? 0) === 0) return [];
    const text = 'Without acks there are no redeliveries, so the backoff has no effect.';
    const none = { label: 'Leave them out', patch: { ack_wait: undefined, backoff: null } };
    return [
      advised('ack_wait', 'waits-without-acks', text, [
        none,
        { label: 'Explicit acks', patch: { ack_policy: 'explicit' } },
      ]),
    ];
  }
  const problems: ConsumerProblem[] = [];
  const [first] = backoff;
  if (first !== undefined && (config.ack_wait ?? 0) > 0 && config.ack_wait !== first) {
    const text = `The server uses the first time of the backoff, ${words(first)}, instead of ack_wait.`;
    problems.push(
      advised('ack_wait', 'backoff-overrides', text, [
        { label: `Set ack_wait to ${words(first)}`, patch: { ack_wait: first } },
        { label: 'No backoff', patch: { backoff: null } },
      ]),
    );
  }
  const wait = complete.ack_wait;
  if (wait < SECOND) {
    const text = `${words(wait)} is short. If the work takes longer, the server gives the same message to another client.`;
    const patch =
      first === undefined ? { ack_wait: 30 * SECOND } : { backoff: [SECOND, ...backoff.slice(1)], ack_wait: SECOND };
    problems.push(
      advised('ack_wait', 'short-wait', text, [
        { label: first === undefined ? 'Wait 30 s' : 'Wait 1 s', patch },
        keep(`Keep ${words(wait)}`),
      ]),
    );
  }
  const age = stream.max_age ?? 0;
  if (age > 0 && wait > age) {
    const text = `The stream deletes messages after ${words(age)}, before the server would redeliver them.`;
    const patch =
      first === undefined
        ? { ack_wait: Math.min(30 * SECOND, age) }
        : { backoff: null, ack_wait: Math.min(30 * SECOND, age) };
    problems.push(
      advised('ack_wait', 'wait-over-age', text, [
        { label: `Wait ${words(Math.min(30 * SECOND, age))}`, patch },
        keep(`Keep ${words(wait)}`),
      ]),
    );
  }
  return problems;
}

function checkPending(
  config: ConsumerConfig,
  complete: CompleteConsumerConfig,
  { stream }: ConsumerCheckContext,
): ConsumerProblem[] {
  const own = config.max_ack_pending ?? 0;
  const limit = stream.consumer_limits?.max_ack_pending ?? 0;
  if (isPush(config) && complete.max_ack_pending > 0 && complete.ack_policy === 'none')
    return [
      refused(
        'max_ack_pending',
        10082,
        limit > 0 && own <= 0
          ? `The stream limits its consumers to ${limit} messages in flight. That works only with acks.`
          : 'Without acks there are no messages in flight.',
        [
          { label: 'Leave it out', patch: { max_ack_pending: undefined } },
          { label: 'Explicit acks', patch: { ack_policy: 'explicit' } },
        ],
      ),
    ];
  if (limit > 0 && own > limit)
    return [
      refused('max_ack_pending', 10121, `The stream allows ${limit}.`, [
        { label: `Set ${limit}`, patch: { max_ack_pending: limit } },
      ]),
    ];
  if (own < 0 && complete.ack_policy !== 'none') {
    const text = 'Without a limit, one client that hangs can block any number of messages.';
    return [
      advised('max_ack_pending', 'no-pending-limit', text, [
        { label: 'Set 1,000', patch: { max_ack_pending: 1_000 } },
        keep('No limit'),
      ]),
    ];
  }
  return [];
}

/**
 * Returns advice about messages that reach max_deliver. NATS has no dead letter queue: the server sends an advisory and
 * leaves the message in the stream.
 */
function checkGivingUp(config: CompleteConsumerConfig, context: ConsumerCheckContext): ConsumerProblem[] {
  if (config.ack_policy === 'none' || config.ack_policy === 'flow_control') return [];
  if (config.max_deliver < 0) {
    const text = 'If a message always fails, the server redelivers it for ever.';
    return [
      advised('max_deliver', 'deliver-for-ever', text, [
        { label: 'At most 5 times', patch: { max_deliver: Math.max(5, (config.backoff?.length ?? 0) + 1) } },
        keep('For ever'),
      ]),
    ];
  }
  if (context.deadLetters?.kept === true) return [];
  const stays =
    context.stream.retention === 'workqueue'
      ? ` Such messages stay in the work queue ${keptWithoutAck(context.stream)}, and no client gets them.`
      : '';
  const record = context.deadLetters ? 'No stream keeps these advisories.' : 'It is gone unless a stream stores it.';
  const text = `After ${config.max_deliver} deliveries the server stops delivering a message. It reports this only once, in an advisory. ${record}${stays}`;
  const problem = advised('max_deliver', 'no-dead-letters', text, [
    { label: 'Deliver for ever', patch: { max_deliver: -1 } },
    keep('Accept it'),
  ]);
  return [{ ...problem, offers: 'dead-letter-stream' }];
}

function checkSamples({ sample_freq: sample = '' }: ConsumerConfig): ConsumerProblem[] {
  if (sample === '') return [];
  const off = { label: 'No samples', patch: { sample_freq: '' } };
  if (!/^[+]?\d+%?$/.test(sample))
    return [
      refused('sample_freq', 10095, 'Write a percentage, for example 50%.', [
        { label: '100%', patch: { sample_freq: '100%' } },
        off,
      ]),
    ];
  const percent = Number(sample.replace('%', ''));
  if (percent <= 100) return [];
  return [
    advised('sample_freq', 'over-100', `The server reads ${sample} as 100%.`, [
      { label: '100%', patch: { sample_freq: '100%' } },
      off,
    ]),
  ];
}

function words(nanos: number): string {
  return nanos === 0 ? '0 s' : formatDuration(nanosFromWire(nanos));
}
