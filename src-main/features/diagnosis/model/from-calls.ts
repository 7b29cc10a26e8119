import { notChecked } from '#basics/check/check-result.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatCount, formatCountOf, formatFew } from '#basics/text/count.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { StreamActivity } from '#broker/observe/call/model/activity.ts';
import type { Background, StreamContext } from './background.ts';
import type { StreamFlow } from './balance/stream-balance.ts';
import { advice, command, duration } from './format.ts';
import type { Cause, Rule } from './rule.ts';

/* The rules in this file find what only the lab's call log shows. They apply to a stream and to its consumers. */

type Context = StreamContext & { now: number };

/** Publishes that failed longer ago than this are only a note. */
const RECENT_MS = 10 * 60_000;

/** Refusals among stored publishes still go on if the last is not older than this. */
const GOES_ON_MS = 30_000;
/** The server's error code for a message over `max_msg_size`. */
const TOO_LARGE = 10054;

const NO_LOG = 'no counter of the stream has them, and only the call log of the lab does';

/** Finds publishes that a stream has acked but not stored, because it knew their `Nats-Msg-Id`. */
export const droppedDuplicates: Rule<Context> = {
  code: 'stream.duplicates',
  role: 'aside',
  judge: ({ flow, calls, now }) => (flow && calls ? describeDuplicates(flow.config, calls, now) : null),
};

/** Describes the duplicates in the call log; `null` without one. */
export function describeDuplicates(config: StreamConfig, { duplicates }: StreamActivity, now: number): Cause | null {
  if (duplicates === null) return null;
  const { count, stored, programs, ids, different, lastAt, isOver, subject } = duplicates;
  const who = formatFew(programs, 2);
  const isLoss = different > 0;
  return {
    severity: isLoss && !isOver && now - lastAt < RECENT_MS ? 'warning' : 'info',
    cause: `${config.name} dropped ${formatCount(count)} of ${formatCountOf(count + stored, 'publish', 'publishes')} of ${who}: their Nats-Msg-Id was used before.`,
    effect: `It remembers an id for ${duration(config.duplicate_window)}${config.retention === 'limits' ? '' : ', also after the ack'}. The publisher gets an ack that says duplicate, and no error.`,
    evidence: [
      { label: 'Reused ids', value: ids.join(', ') },
      ...(isLoss ? [{ label: 'With other content', value: `at least ${formatCount(different)}` }] : []),
      { label: 'Last one', value: `on ${subject}, ${formatUptime(Math.max(0, now - lastAt))} ago` },
    ],
    ways: [
      advice(
        `${isLoss ? 'Let' : 'Unless they are retries, let'} ${who} give each message an id of its own. Only a retry repeats one`,
      ),
    ],
  };
}

/** Finds publishes that the stream has answered with an error. */
export const refusedPublishes: Rule<Context> = {
  code: 'stream.refused-publishes',
  role: 'aside',
  isFor: ({ flow }) => Boolean(flow?.config.subjects?.length),
  judge({ flow, calls, now }) {
    if (calls === undefined) return notChecked('How many publishes it refused or dropped', NO_LOG);
    return flow ? describeRefusals(flow.config, calls, now) : null;
  },
};

/** Describes the refused publishes in the call log; `null` without one. */
export function describeRefusals({ name }: StreamConfig, { refusals }: StreamActivity, now: number): Cause | null {
  if (refusals === null) return null;
  const { count, programs, subject, code, text, lastAt } = refusals;
  const goesOn = refusals.isRecurring && now - lastAt < GOES_ON_MS;
  const who = programs[0] ?? '';
  return {
    // Other rules warn if the stream refuses every message.
    severity: goesOn ? 'warning' : 'info',
    ...(!goesOn && (refusals.isOver || now - lastAt > RECENT_MS) && { role: 'note' }),
    cause: `${name} refused ${formatCountOf(count, 'publish', 'publishes')} of ${formatFew(programs, 2)}, the last with “${text}” (${code}).`,
    effect: 'These messages are not stored, unless the program has sent them again.',
    evidence: [{ label: 'Last one', value: `on ${subject}, ${formatUptime(Math.max(0, now - lastAt))} ago` }],
    ways: [
      advice(
        code === TOO_LARGE
          ? `Let ${who} send smaller messages, or raise max_msg_size of ${name}`
          : `End the reason that the error names, and let ${who} send them again`,
      ),
      command('Show these calls', 'calls', who, '--errors'),
    ],
  };
}

/** Finds a program that gets acked messages again, because it has a new consumer at each start. */
export const newConsumers: Rule<Context> = {
  code: 'stream.new-consumers',
  role: 'aside',
  replaces: ['consumer.recreated'],
  judge({ flow, calls, background, now }) {
    if (!flow) return null;
    if (!calls?.replays) return deletedConsumers(flow, background, calls, now);
    const {
      messages: count,
      programs,
      consumers,
      since,
      lastAt,
      isDurable,
      deletedBy,
      isOver,
      consumer,
    } = calls.replays;
    const who = programs[0] ?? '';
    const present = isDurable
      ? `${consumer} was ${deletedBy ? `deleted by ${deletedBy}` : 'gone'} in between`
      : `${isOver ? 'the first was' : 'the last one is'} ephemeral`;
    return {
      severity: isOver ? 'info' : 'warning',
      ...(isOver && { role: 'note' }),
      cause: `${who} got ${formatCountOf(count, 'acked message')} again: it had ${consumers} consumers on ${flow.config.name} in ${formatUptime(lastAt - since)}, and ${present}.`,
      effect: 'A new consumer knows no earlier acks, and begins where its deliver_policy says.',
      evidence: [
        {
          label: 'Delivered again',
          value: `${formatCountOf(calls.replays.count, 'time')}, the last ${formatUptime(Math.max(0, now - lastAt))} ago`,
        },
        { label: 'Last consumer', value: consumer },
      ],
      ways: isOver
        ? []
        : [
            advice(
              !isDurable
                ? `Give the consumer a durable name in ${who}`
                : deletedBy
                  ? `Do not let ${deletedBy} delete the consumer. Some clients do that when they unsubscribe, so create it apart and bind to it`
                  : 'Remove or raise the inactive_threshold of the consumer',
            ),
          ],
    };
  },
};

/** Reports the consumers whose deletion the advisories have shown. */
function deletedConsumers(
  { config, second }: StreamFlow,
  background: Background | undefined,
  calls: StreamActivity | undefined,
  now: number,
): Cause | null {
  const { deleted, at = now } = background?.changes?.find((change) => change.deleted !== undefined) ?? {};
  if (deleted === undefined) return null;
  const isAlone = second.consumers === 0;
  const by =
    calls?.consumerDeletedBy && Math.abs(calls.consumerDeletedBy.at - at) < GOES_ON_MS
      ? calls.consumerDeletedBy.program
      : null;
  return {
    severity: 'info',
    // With the call log, Jetlab would have seen messages that came again.
    role: isAlone || (calls === undefined && deleted.length > 1) ? 'aside' : 'note',
    replaces: [],
    cause: `${config.name} ${isAlone ? 'has no consumer now' : 'had other consumers'}: ${formatFew(deleted, 3)} ${deleted.length === 1 ? 'was deleted' : 'were deleted, the last'} ${formatUptime(now - at)} ago${by === null ? '' : ` by ${by}`}.`,
    effect:
      'A new consumer knows no earlier acks. By its deliver_policy, it repeats messages or skips those of the meantime.',
    evidence: [],
    ways: [
      advice(
        'If a program should go on where it ended, give its consumer a durable name and no inactive_threshold, and do not delete it',
      ),
    ],
  };
}
