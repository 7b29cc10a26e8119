import { notChecked } from '#basics/check/check-result.ts';
import { backsBucket } from '#basics/nats/bucket-stream.ts';
import { formatBytes, writeBytes } from '#basics/text/bytes.ts';
import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { StreamContext } from './background.ts';
import type { StreamFlow } from './balance/stream-balance.ts';
import { mayOutgrowLimits } from './full-mirror.ts';
import { doubleLimit, raiseLimit, replaceValueRemedies } from './publish/facts.ts';
import type { Rule } from './rule.ts';

/**
 * Finds a stream that has reached one of its limits and refuses new messages, so that its consumers get nothing new.
 */
export const streamFull: Rule<{ flow?: StreamFlow | undefined }> = {
  code: 'stream.full',
  role: 'note',
  isFor: ({ flow }) => !mayOutgrowLimits(flow?.config ?? {}),
  judge({ flow }) {
    // Skip a sealed stream: it has `discard: new` too, but a higher limit would not help it.
    if (flow?.config.discard !== 'new' || flow.config.sealed === true) return null;
    const reached = reachedLimits(flow.config, flow.second);
    const [limit] = reached;
    const { first, second } = flow;
    const came = second.last_seq - first.last_seq;
    if (limit === undefined) return null;
    const makesRoom = came > 0 && second.messages - first.messages < came;
    return {
      // At the limit itself it is critical, as in an audit.
      severity: makesRoom ? 'info' : isAtLimit(flow) ? 'critical' : 'warning',
      cause: `${flow.config.name} is full: it has ${reached.map(({ used }) => used).join(' and has ')}, and discard is new.`,
      since: null,
      evidence: [],
      effect: `${makesRoom ? 'It takes messages as others go. In between, it' : 'It'} refuses ${limit.refused}${errorCodeOf(flow.config)}.${describeReplacing(flow.config)}${describeStaysFull(flow.config)}`,
      ways: [raiseLimit(flow, 'Raise the limit', ...reached.map(({ raised }) => raised))],
    };
  },
};

function isAtLimit({ config: { max_msgs: count = -1, max_bytes: bytes = -1 }, second }: StreamFlow): boolean {
  return (count > 0 && second.messages >= count) || (bytes > 0 && second.bytes >= bytes);
}

/** Returns a sentence, with a leading space, for a stream from which nothing removes messages; otherwise it is empty. */
export function describeStaysFull(config: Partial<StreamFlow['config']>): string {
  const keepsAll =
    (config.retention ?? 'limits') === 'limits' && !config.max_age && !backsBucket({ name: '', ...config });
  return keepsAll ? ' Acks free nothing here, so without max_age or discard old it also fills a higher limit.' : '';
}

/** Finds subjects that have reached `max_msgs_per_subject` in a stream that then refuses their new messages. */
export const subjectsFull: Rule<StreamContext> = {
  code: 'stream.subjects-full',
  role: 'aside',
  isFor: ({ flow }) => !mayOutgrowLimits(flow?.config ?? {}),
  judge({ flow, background }) {
    if (flow?.config.discard_new_per_subject !== true || flow.config.sealed === true) return null;
    const full = background?.fullSubjects;
    if (!full) return notChecked('Whether a subject is full', 'the messages on each subject could not be counted');
    if (full.count === 0) return null;
    const { name, max_msgs_per_subject: each = 0 } = flow.config;
    return {
      // Only `info` for a limit of one message, which is the usual way to refuse a second job for the same subject.
      severity: each === 1 && !backsBucket(flow.config) ? 'info' : 'warning',
      cause: `${formatCountOf(full.count, 'subject')} of ${name} ${full.count === 1 ? 'is' : 'are'} at max_msgs_per_subject ${formatCount(each)}: ${full.some.join(', ')}${full.count > full.some.length ? ' and more' : ''}.`,
      evidence: [{ label: 'discard_new_per_subject', value: 'true' }],
      effect: `The stream refuses a new message on such a subject${errorCodeOf(flow.config)}.`,
      ways: [
        ...replaceValueRemedies(flow),
        doubleLimit(
          { config: flow.config, state: flow.second },
          `To let each subject take ${formatCount(each)} more, raise the limit`,
          `max_msgs_per_subject=${each * 2}`,
        ),
      ],
    };
  },
};

/**
 * Formats the error code that publishers get from a full stream. Empty for a stream without subjects, which has no
 * publishers.
 */
function errorCodeOf({ subjects }: StreamFlow['config']): string {
  return subjects?.length ? ' (10077)' : '';
}

/**
 * Returns a sentence, with a leading space, about what a full stream does with a message that replaces another.
 * Empty if none does.
 */
export function describeReplacing(config: Partial<StreamFlow['config']>): string {
  const mayReplace = (config.max_msgs_per_subject ?? 0) > 0 && config.discard_new_per_subject !== true;
  if (!mayReplace) return '';
  // See `noCapacity`.
  return (config.num_replicas ?? 1) > 1
    ? ' With several replicas, that can also hit one that would replace an older message of its subject.'
    : ' One that replaces an older message of its subject can still fit.';
}

/**
 * Returns the limits of a stream that leave no room for another message of average size. Each comes with a proposed
 * higher value.
 */
export function reachedLimits(
  { max_msgs: maxMessages = -1, max_bytes: maxBytes = -1 }: Partial<StreamFlow['config']>,
  { messages, bytes }: { messages: number; bytes: number },
): { used: string; refused: string; raised: string }[] {
  const ofMessages = {
    used: `reached max_msgs ${formatCount(maxMessages)}`,
    refused: 'messages that would exceed it',
    raised: `max_msgs=${messages * 2}`,
  };
  const ofBytes = {
    used: `${formatBytes(bytes)} of max_bytes ${writeBytes(maxBytes)}`,
    refused: 'an average message',
    raised: `max_bytes=${Math.max(bytes, maxBytes) * 2}`,
  };
  return [
    ...(maxMessages > 0 && messages >= maxMessages ? [ofMessages] : []),
    ...(maxBytes > 0 && messages > 0 && bytes + bytes / messages > maxBytes ? [ofBytes] : []),
  ];
}
