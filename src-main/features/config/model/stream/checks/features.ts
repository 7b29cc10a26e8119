import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import type { CompleteStreamConfig } from '../defaults.ts';
import { advised, keep, refused, type StreamCheckContext, type StreamProblem } from './context.ts';

/** Checks for options that exclude each other, and options that turn on others. */
export function checkFeatures(
  config: StreamConfig,
  complete: CompleteStreamConfig,
  context: StreamCheckContext,
): StreamProblem[] {
  return [
    ...checkRollup(config),
    ...checkCounter(config, complete),
    ...checkSchedules(config),
    ...checkMarkers(config),
    ...checkReads(complete, context),
    ...checkForEver(config, context),
  ];
}

function checkRollup(config: StreamConfig): StreamProblem[] {
  if (!config.deny_purge || !config.allow_rollup_hdrs) return [];
  return [
    refused('deny_purge', 10052, 'A rollup header purges messages, so the stream must allow a purge.', [
      { label: 'Allow purge', patch: { deny_purge: false } },
      { label: 'No rollup headers', patch: { allow_rollup_hdrs: false } },
    ]),
  ];
}

function* checkCounter(config: StreamConfig, complete: CompleteStreamConfig): Generator<StreamProblem> {
  if (!config.allow_msg_counter) return;
  const off = { label: 'No counters', patch: { allow_msg_counter: false } };
  const error = (text: string, label: string, patch: Partial<StreamConfig>) =>
    refused('allow_msg_counter', 10052, text, [{ label, patch }, off]);
  if (complete.discard === 'new')
    yield error('Counters work only with the discard policy old.', 'Discard old', { discard: 'old' });
  // Subject delete markers turn on message TTL implicitly, so the remedy turns off both.
  if (complete.allow_msg_ttl) {
    const without = { allow_msg_ttl: false, subject_delete_marker_ttl: 0 };
    yield error('You cannot use counters and message TTL together.', 'No message TTL', without);
  }
  if (config.allow_msg_schedules)
    yield error('You cannot use counters and scheduled messages together.', 'No schedules', {
      allow_msg_schedules: false,
    });
  if (complete.retention !== 'limits')
    yield error('Counters work only with limits retention.', 'Keep by limits', { retention: 'limits' });
}

function checkSchedules(config: StreamConfig): StreamProblem[] {
  if (!config.allow_msg_schedules) return [];
  const off = { label: 'No schedules', patch: { allow_msg_schedules: false } };
  if (config.discard === 'new') {
    const text = 'Scheduled messages work only with the discard policy old.';
    return [refused('allow_msg_schedules', 10052, text, [{ label: 'Discard old', patch: { discard: 'old' } }, off])];
  }
  if (config.allow_rollup_hdrs) return [];
  const purge = config.deny_purge === true ? ' and allows a purge again' : '';
  return [
    advised(
      'allow_msg_schedules',
      'schedules-rollup',
      `With scheduled messages the server also turns on rollup headers${purge}.`,
      [{ label: 'Set it here too', patch: { allow_rollup_hdrs: true, deny_purge: false } }, off],
    ),
  ];
}

function checkMarkers(config: StreamConfig): StreamProblem[] {
  if ((config.subject_delete_marker_ttl ?? 0) <= 0) return [];
  const turnsOn = [
    ...(config.allow_msg_ttl === true ? [] : ['message TTL']),
    ...(config.allow_rollup_hdrs === true ? [] : ['rollup headers']),
  ];
  if (turnsOn.length === 0) return [];
  const purge = config.deny_purge === true ? ' and allows a purge again' : '';
  return [
    advised(
      'subject_delete_marker_ttl',
      'markers-silently',
      `With delete markers the server also turns on ${turnsOn.join(' and ')}${purge}.`,
      [
        { label: 'Set it here too', patch: { allow_msg_ttl: true, allow_rollup_hdrs: true, deny_purge: false } },
        { label: 'No markers', patch: { subject_delete_marker_ttl: 0 } },
      ],
    ),
  ];
}

function* checkReads(config: CompleteStreamConfig, context: StreamCheckContext): Generator<StreamProblem> {
  if (!config.allow_direct) {
    const text =
      'Without direct get only the leader answers reads, one message at a time. Browsing messages is then slow.';
    yield advised('allow_direct', 'slow-reads', text, [
      { label: 'Allow direct get', patch: { allow_direct: true } },
      keep('Read from the leader only'),
    ]);
  }
  if (config.mirror_direct && config.mirror == null) {
    yield refused('mirror_direct', 10052, 'This works only for a mirror.', [
      { label: 'Turn it off', patch: { mirror_direct: false } },
      { label: 'Allow direct get', patch: { mirror_direct: false, allow_direct: true } },
    ]);
  }
  const origin = context.existing.find((stream) => stream.name === config.mirror?.name)?.config;
  if (config.mirror != null && origin !== undefined && config.mirror_direct !== (origin.allow_direct ?? false)) {
    const inherited = origin.allow_direct ?? false;
    yield advised(
      'mirror_direct',
      'mirror-direct-inherits',
      `The server copies this setting from ${origin.name}, where it is ${inherited ? 'on' : 'off'}.`,
      [{ label: 'Set it here too', patch: { mirror_direct: inherited } }, keep('Leave it to the server')],
    );
  }
  if (config.no_ack) {
    const text = 'Publishers do not learn whether the stream stored a message. If they wait for an ack, they time out.';
    yield advised('no_ack', 'no-acks', text, [{ label: 'Ack messages', patch: { no_ack: false } }, keep('No acks')]);
  }
}

/** Returns advice about options that cannot be turned off later, so that the user knows before setting them. */
function checkForEver(config: StreamConfig, { now }: StreamCheckContext): StreamProblem[] {
  const problems: StreamProblem[] = [];
  const once = (field: 'deny_delete' | 'deny_purge', what: string) => {
    if (config[field] !== true || now?.[field] === true) return;
    problems.push(
      advised(field, `for-ever-${field}`, `${what} You cannot undo this.`, [
        { label: 'Leave it off', patch: { [field]: false } },
        keep('Turn it on for ever'),
      ]),
    );
  };
  once('deny_delete', 'Nobody can delete single messages from then on.');
  once('deny_purge', 'Nobody can purge the stream from then on.');
  if (config.sealed === true && now === undefined) {
    const text = 'You cannot seal a new stream. It would stay empty for ever.';
    problems.push(refused('sealed', 10052, text, [{ label: 'Do not seal', patch: { sealed: false } }]));
  }
  const unsealable = config.allow_msg_counter ? 'counters' : config.allow_msg_schedules ? 'scheduled messages' : null;
  if (config.sealed === true && now !== undefined && now.sealed !== true && unsealable !== null) {
    const text = `You cannot seal a stream with ${unsealable}.`;
    problems.push(refused('sealed', 10052, text, [{ label: 'Do not seal', patch: { sealed: false } }]));
  } else if (config.sealed === true && now !== undefined && now.sealed !== true) {
    const text =
      'The stream then accepts no new messages, and nobody can delete messages. Only messages with their own TTL still expire. You cannot undo this.';
    problems.push(
      advised('sealed', 'seals', text, [{ label: 'Do not seal', patch: { sealed: false } }, keep('Seal it')]),
    );
  }
  return problems;
}
