import { formatLimitBytes } from '#basics/text/bytes.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import type { CompleteStreamConfig } from '../defaults.ts';
import { keptWithoutAck } from '../kept-without-ack.ts';
import { advised, keep, refused, type StreamCheckContext, type StreamProblem } from './context.ts';

const WEEK = 604_800_000_000_000;
const GIB = 1_073_741_824;

/** Checks the options that delete messages. */
export function checkRetention(config: CompleteStreamConfig, context: StreamCheckContext): StreamProblem[] {
  return [
    ...checkPolicy(config, context),
    ...(context.account?.limits.max_bytes_required ? [] : checkLimits(config)),
    ...checkDiscard(config),
  ];
}

function checkPolicy(config: CompleteStreamConfig, context: StreamCheckContext): StreamProblem[] {
  const toLimits = { label: 'Keep by limits', patch: { retention: 'limits' as const } };
  if (config.retention === 'limits' && context.intent === 'work-queue') {
    return [
      advised(
        'retention',
        'queue-by-limits',
        'With limits retention, messages stay in the stream after an ack, so the queue never gets empty.',
        [{ label: 'Use a work queue', patch: { retention: 'workqueue' } }, keep('Keep acked messages')],
      ),
    ];
  }
  if (config.retention === 'interest' && (context.holds?.consumers ?? 0) === 0) {
    const text =
      'The stream has no consumer yet. With interest retention it acks new messages and deletes them at once.';
    return [advised('retention', 'interest-drops', text, [toLimits, keep('Create consumers first')])];
  }
  if (config.retention !== 'workqueue') return [];
  const text = `Each message goes to one consumer, and its ack deletes the message. The filters of the consumers must not overlap. Messages that reached max_deliver stay ${keptWithoutAck(config)}.`;
  return [advised('retention', 'queue-means', text, [keep('Use a work queue'), toLimits])];
}

function checkLimits(config: CompleteStreamConfig): StreamProblem[] {
  const isOpen = config.max_bytes < 0 && config.max_age === 0 && config.max_msgs < 0;
  if (!isOpen || config.sealed) return [];
  const byAge = { label: 'Keep 7 days', patch: { max_age: WEEK } };
  const bySize = { label: 'Keep 1 GiB', patch: { max_bytes: GIB } };
  if (config.retention === 'limits' && config.max_msgs_per_subject < 0 && !config.allow_msg_counter) {
    const text = 'Without a limit for age or size, the stream grows until the storage is full.';
    return [advised('max_bytes', 'no-limit', text, [byAge, bySize])];
  }
  if (config.retention === 'limits') return [];
  const text =
    config.retention === 'interest'
      ? 'While a consumer is disconnected, the stream grows without a limit.'
      : 'Messages without an ack stay in the stream, also after max_deliver. The stream can grow without a limit.';
  return [advised('max_bytes', 'no-limit', text, [byAge, bySize])];
}

function checkDiscard(config: CompleteStreamConfig): StreamProblem[] {
  const perSubject = config.max_msgs_per_subject > 0;
  if (config.discard_new_per_subject) return checkPerSubject(config, perSubject);
  if (config.discard === 'new' && perSubject) {
    const text = `If a subject has more than ${config.max_msgs_per_subject} messages, the stream still deletes its oldest one. Discard new does not include this limit.`;
    return [
      advised('discard', 'discard-per-subject', text, [
        { label: 'Refuse new ones here too', patch: { discard_new_per_subject: true } },
        { label: 'Discard old', patch: { discard: 'old' } },
      ]),
    ];
  }
  const isLimited = config.max_bytes > 0 || config.max_msgs > 0;
  if (config.retention === 'workqueue' && config.discard === 'old' && isLimited) {
    return [
      advised(
        'discard',
        'queue-discards-old',
        'When the queue is full, the stream deletes the oldest messages, even if nobody has processed them.',
        [{ label: 'Refuse new messages', patch: { discard: 'new' } }, keep('Remove the oldest')],
      ),
    ];
  }
  if (config.retention === 'workqueue' && config.max_age > 0) {
    const age = formatDuration(nanosFromWire(config.max_age));
    return [
      advised('max_age', 'queue-ages', `The stream deletes messages after ${age}, even if nobody has processed them.`, [
        { label: 'No age limit', patch: { max_age: 0 } },
        keep(`Delete after ${age}`),
      ]),
    ];
  }
  return [];
}

function checkPerSubject(config: CompleteStreamConfig, perSubject: boolean): StreamProblem[] {
  const off = { label: 'Turn it off', patch: { discard_new_per_subject: false } };
  if (config.discard !== 'new') {
    return [
      refused('discard_new_per_subject', 10052, 'This works only with the discard policy new.', [
        { label: 'Discard new', patch: { discard: 'new' } },
        off,
      ]),
    ];
  }
  if (perSubject) return [];
  return [
    refused('discard_new_per_subject', 10052, 'This works only with a maximum of messages per subject.', [
      { label: 'One on each subject', patch: { max_msgs_per_subject: 1 } },
      off,
    ]),
  ];
}

/** Checks `max_bytes` against the servers' free file or memory storage. */
export function checkCapacity(config: CompleteStreamConfig, context: StreamCheckContext): StreamProblem[] {
  const { max_bytes, storage, num_replicas: replicas } = config;
  const before = context.now?.num_replicas === replicas ? Math.max(context.now.max_bytes ?? 0, 0) : 0;
  if (max_bytes <= 0 || max_bytes === before) return [];
  const roomy = context.free?.filter((server) => server[storage] >= max_bytes - before).length ?? Infinity;
  const size = formatLimitBytes(max_bytes);
  if (roomy < replicas) {
    const code = context.servers > 1 ? 10005 : storage === 'file' ? 10047 : 10028;
    const text = `The stream needs ${size} on ${replicas === 1 ? 'one server' : `each of ${replicas} servers`}. ${roomy === 0 ? 'No server has' : `Only ${roomy} ${roomy === 1 ? 'has' : 'have'}`} this much free storage.`;
    const max = context.free?.map((server) => server[storage]).toSorted((a, b) => b - a)[replicas - 1] ?? 0;
    const remedies = [
      ...(max > 0 ? [{ label: `Reserve ${formatLimitBytes(max)}`, patch: { max_bytes: max } }] : []),
      { label: 'No size limit', patch: { max_bytes: -1 } },
    ];
    return [refused('max_bytes', code, text, remedies)];
  }
  // Give no advice to remove max_bytes, because an account with `max_bytes_required` would refuse that.
  if (context.account?.limits.max_bytes_required) return [];
  const each = replicas === 1 ? 'on one server' : `on each of ${replicas} servers`;
  return [
    advised('max_bytes', 'reserves', `The stream reserves ${size} ${each}, even while it is empty.`, [
      { label: 'Limit by age instead', patch: { max_bytes: -1, max_age: config.max_age > 0 ? config.max_age : WEEK } },
      keep(`Reserve ${size}`),
    ]),
  ];
}
