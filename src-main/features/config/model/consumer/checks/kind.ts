import { subjectsCollide } from '#basics/subject/subject.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { withStreamDefaults } from '../../stream/defaults.ts';
import { isPush, type CompleteConsumerConfig } from '../defaults.ts';
import type { ConsumerConfig } from '../schema.ts';
import { advised, keep, refused, type ConsumerCheckContext, type ConsumerProblem } from './context.ts';

const MIN_HEARTBEAT = 100_000_000;
const MIN_EXPIRY = 1_000_000;
const FIVE_SECONDS = 5_000_000_000;

/**
 * Checks the fields that only push or only pull consumers have, the priorities, and where the consumer stores its
 * state.
 */
export function checkKind(
  config: ConsumerConfig,
  complete: CompleteConsumerConfig,
  context: ConsumerCheckContext,
): ConsumerProblem[] {
  return [
    ...(isPush(config) ? checkPush(config) : checkPull(config)),
    ...checkPriorities(config),
    ...checkState(config, context),
    ...checkLife(config, complete, context),
  ];
}

function* checkPush(config: ConsumerConfig): Generator<ConsumerProblem> {
  if ((config.max_waiting ?? 0) > 0)
    yield refused('max_waiting', 10080, 'max_waiting works only for pull consumers.', [
      { label: 'Leave it out', patch: { max_waiting: 0 } },
    ]);
  const beat = config.idle_heartbeat ?? 0;
  const isByFlow = config.ack_policy === 'flow_control';
  if (beat > 0 && beat < MIN_HEARTBEAT && !isByFlow)
    yield refused('idle_heartbeat', 10083, 'Choose 100 ms or more.', [
      { label: '5 s', patch: { idle_heartbeat: FIVE_SECONDS } },
    ]);
  if (config.flow_control === true && beat <= 0 && !isByFlow) {
    yield refused('flow_control', 10108, 'Flow control needs a heartbeat.', [
      { label: 'Heartbeat of 5 s', patch: { idle_heartbeat: FIVE_SECONDS } },
      { label: 'No flow control', patch: { flow_control: false } },
    ]);
  }
  if (config.flow_control !== true && !isByFlow) {
    const text = 'Without flow control the server disconnects a subscriber that is too slow.';
    const patch = { flow_control: true, idle_heartbeat: beat >= MIN_HEARTBEAT ? beat : FIVE_SECONDS };
    yield advised('flow_control', 'push-without-flow', text, [
      { label: 'Flow control', patch },
      keep('No flow control'),
    ]);
  }
}

function* checkPull(config: ConsumerConfig): Generator<ConsumerProblem> {
  if ((config.rate_limit_bps ?? 0) > 0)
    yield refused('rate_limit_bps', 10086, 'A rate limit works only for push consumers.', [
      { label: 'Leave it out', patch: { rate_limit_bps: 0 } },
    ]);
  if ((config.idle_heartbeat ?? 0) > 0)
    yield refused('idle_heartbeat', 10088, 'A heartbeat works only for push consumers.', [
      { label: 'Leave it out', patch: { idle_heartbeat: 0 } },
    ]);
  if (config.flow_control === true)
    yield refused('flow_control', 10089, 'Flow control works only for push consumers.', [
      { label: 'Leave it out', patch: { flow_control: false } },
    ]);
  const expires = config.max_expires ?? 0;
  if (expires > 0 && expires < MIN_EXPIRY)
    yield refused('max_expires', 10115, 'Choose 1 ms or more.', [{ label: '30 s', patch: { max_expires: 30e9 } }]);
}

function checkPriorities(config: ConsumerConfig): ConsumerProblem[] {
  const groups = config.priority_groups ?? [];
  const policy = config.priority_policy ?? 'none';
  const off = {
    label: 'No priorities',
    patch: { priority_policy: 'none' as const, priority_groups: null, priority_timeout: 0 },
  };
  if (policy === 'none') {
    if (groups.length > 0)
      return [
        refused('priority_groups', 10196, 'Priority groups need a priority policy.', [
          { label: 'Overflow', patch: { priority_policy: 'overflow' } },
          off,
        ]),
      ];
    if ((config.priority_timeout ?? 0) > 0)
      return [
        refused('priority_timeout', 10197, 'A pin timeout needs a priority policy.', [
          { label: 'Pinned client', patch: { priority_policy: 'pinned_client', priority_groups: ['main'] } },
          off,
        ]),
      ];
    return [];
  }
  if (isPush(config)) return [refused('priority_policy', 10178, 'Priorities work only for pull consumers.', [off])];
  const main = { label: 'Group main', patch: { priority_groups: ['main'] } };
  if (groups.length === 0)
    return [refused('priority_groups', 10159, 'A priority policy needs a priority group.', [main, off])];
  if (groups.includes('')) return [refused('priority_groups', 10161, 'A priority group needs a name.', [main, off])];
  const bad = groups.find((group) => !/^[a-zA-Z0-9/_=-]{1,16}$/.test(group));
  if (bad !== undefined)
    return [
      refused(
        'priority_groups',
        10162,
        `${JSON.stringify(bad)} is not valid. Use at most 16 characters from A-Z a-z 0-9 - _ / =`,
        [main, off],
      ),
    ];
  return [];
}

function checkState(config: ConsumerConfig, { stream }: ConsumerCheckContext): ConsumerProblem[] {
  const own = config.num_replicas ?? 0;
  const { num_replicas: theirs, retention, storage } = withStreamDefaults(stream);
  const inherit = { label: 'As the stream', patch: { num_replicas: 0 } };
  if (own < 0) return [refused('num_replicas', 10133, 'The number of replicas cannot be negative.', [inherit])];
  if (own > theirs)
    return [
      refused('num_replicas', 10126, `A consumer cannot have more replicas than its stream, ${theirs}.`, [inherit]),
    ];
  if (own !== 0 && own !== theirs && retention !== 'limits') {
    const text = `On this stream a consumer must have as many replicas as the stream, ${theirs}.`;
    return [refused('num_replicas', 10134, text, [inherit, { label: `R${theirs}`, patch: { num_replicas: theirs } }])];
  }
  const isDurable = (config.durable_name ?? '') !== '';
  const problems: ConsumerProblem[] = [];
  if (isDurable && own === 1 && theirs > 1) {
    const text = 'If the server of this consumer is down, no client gets messages, even if the stream works.';
    problems.push(advised('num_replicas', 'one-replica', text, [inherit, keep('Keep R1')]));
  }
  if (isDurable && config.mem_storage === true && storage === 'file') {
    const text =
      'If all its servers restart at the same time, the consumer forgets its position and delivers everything again.';
    problems.push(
      advised('mem_storage', 'state-in-memory', text, [
        { label: 'As the stream', patch: { mem_storage: false } },
        keep('Keep it in memory'),
      ]),
    );
  }
  return problems;
}

function checkLife(
  config: ConsumerConfig,
  complete: CompleteConsumerConfig,
  { stream, existing, now }: ConsumerCheckContext,
): ConsumerProblem[] {
  const problems: ConsumerProblem[] = [];
  const limit = stream.consumer_limits?.inactive_threshold ?? 0;
  const own = config.inactive_threshold ?? 0;
  if (limit > 0 && own > limit)
    problems.push(
      refused('inactive_threshold', 10153, `The stream allows at most ${words(limit)}.`, [
        { label: words(limit), patch: { inactive_threshold: limit } },
      ]),
    );
  if ((config.durable_name ?? '') !== '' && (complete.inactive_threshold ?? 0) > 0 && problems.length === 0) {
    const text = `The server deletes this durable consumer when no client uses it for ${words(complete.inactive_threshold ?? 0)}.`;
    problems.push(
      advised('inactive_threshold', 'durable-goes', text, [
        { label: 'Never', patch: { inactive_threshold: 0 } },
        keep('Delete unused'),
      ]),
    );
  }
  if (stream.retention === 'workqueue') problems.push(...checkQueue(config, complete, existing));
  const max = stream.max_consumers ?? -1;
  if (now === undefined && max > 0 && existing.length >= max)
    problems.push(
      refused('durable_name', 10026, `The stream already has ${existing.length} consumers, which is its limit.`),
    );
  return problems;
}

function checkQueue(
  config: ConsumerConfig,
  complete: CompleteConsumerConfig,
  existing: ConsumerCheckContext['existing'],
): ConsumerProblem[] {
  if (complete.deliver_policy !== 'all')
    return [
      refused('deliver_policy', 10101, 'A consumer of a work queue must start with all messages.', [
        { label: 'All', patch: { deliver_policy: 'all', opt_start_seq: 0, opt_start_time: null } },
      ]),
    ];
  const name = config.durable_name || config.name;
  const others = existing.filter((consumer) => consumer.name !== name);
  return conflictsWithOthers(config, others);
}

/** Checks that the filters of a work queue's consumer do not overlap with those of the stream's other consumers. */
export function conflictsWithOthers(
  config: ConsumerConfig,
  others: ConsumerCheckContext['existing'],
): ConsumerProblem[] {
  if (others.length === 0) return [];
  const filters =
    (config.filter_subjects?.length ?? 0) > 0
      ? (config.filter_subjects ?? [])
      : [config.filter_subject ?? ''].filter(Boolean);
  if (filters.length === 0)
    return [
      refused(
        'filter_subject',
        10099,
        `${others[0]?.name} already gets messages of this work queue. Several workers can share that consumer.`,
      ),
    ];
  for (const filter of filters) {
    const other = others.find(
      (other) => other.filters.length === 0 || other.filters.some((theirs) => subjectsCollide(filter, theirs)),
    );
    if (other !== undefined)
      return [
        refused(
          'filter_subject',
          10100,
          `The filter ${filter} overlaps with ${other.name}. In a work queue each message goes to one consumer only, which several workers can share.`,
        ),
      ];
  }
  return [];
}

function words(nanos: number): string {
  return formatDuration(nanosFromWire(nanos));
}
