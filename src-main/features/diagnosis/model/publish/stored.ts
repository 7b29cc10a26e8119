import { notChecked, ruledOut } from '#basics/check/check-result.ts';
import { isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { writeBytes } from '#basics/text/bytes.ts';
import { isTraceOnly, ttlSeconds } from '#features/message/model/server-headers.ts';
import { subjectIn } from '#features/stream/model/stored-subject.ts';
import { addConsumer } from '../add-consumer.ts';
import { describeCopiedBy, unlessCopied } from '../copied-by.ts';
import type { Remedy } from '../finding.ts';
import { action, advice, ago, duration } from '../format.ts';
import type { Rule } from '../rule.ts';
import type { Taken, TakenCase } from './case.ts';
import { editStream, formatNeeded, neededFor } from './facts.ts';

/** Reports that the stream's subject transform stores the message under a different subject. */
export const transformed: Rule<TakenCase> = {
  code: 'publish.transformed',
  role: 'partial',
  judge({ stream: { config }, subject, mapped }) {
    const arrives = mapped?.find(({ stream }) => stream !== null)?.subject ?? subject;
    const { subject: stored } = subjectIn(config, arrives);
    if (stored === arrives) return null;
    return {
      severity: 'info',
      cause: `${config.name} stores ${arrives} as ${stored}.`,
      since: null,
      evidence: [
        {
          label: 'subject_transform',
          value: `${config.subject_transform?.src || '>'} to ${config.subject_transform?.dest}`,
        },
      ],
      effect: `Consumers and searches find it only as ${stored}.`,
      ways: [],
    };
  },
};

/** The server allows a stream on these subjects only with `no_ack`. */
const RESERVED = ['$JS.>', '$JSC.>', '$NRG.>', '$SYS.>'];
/** The exceptions within `RESERVED` that a stream with acks may capture. */
const EVENTS = ['$JS.EVENT.>', '$SYS.ACCOUNT.>'];

/**
 * Returns the remedy that turns off a stream's `no_ack`. The server refuses that change if the stream's subjects
 * overlap with `RESERVED`. In that case the remedy is the advice to narrow the subjects.
 */
export function acksRemedy(stream: Pick<Taken, 'config'>): Remedy {
  const isReserved = (own: string): boolean =>
    RESERVED.some((api) => subjectsCollide(own, api)) && !EVENTS.some((events) => isSubset(own, events));
  return (stream.config.subjects ?? []).some(isReserved)
    ? advice('Narrow its subjects. While they overlap with those of the server’s API, it cannot send acks')
    : editStream(stream, 'Let it send acks on its subjects', 'no_ack=false');
}

const describeAck = ({ config }: Taken): string => `The publisher gets ${config.no_ack ? 'no ack (no_ack)' : 'an ack'}`;

export const noAck: Rule<TakenCase> = {
  code: 'publish.no-ack',
  judge({ stream }) {
    if (stream.config.no_ack !== true) return ruledOut('The stream sends acks.', { no_ack: false });
    return {
      severity: 'warning',
      cause: `${stream.config.name} stores messages but sends no acks.`,
      since: null,
      evidence: [{ label: 'no_ack', value: 'true' }],
      effect:
        'A publisher that waits for an ack reports a timeout, although the message is stored. Each retry without a message id stores it again.',
      ways: [acksRemedy(stream)],
    };
  },
};

/** Reports a job that would stay in its work queue. */
export const noWorker: Rule<TakenCase> = {
  code: 'publish.no-worker',
  role: 'partial',
  judge({ stream: { config, state, hasNoWorker }, outcome, headers }) {
    if (!hasNoWorker || outcome.at !== 'stored' || headers['Nats-Schedule']) return null;
    return {
      severity: 'info',
      cause: `${config.name} is a work queue, and none of its consumers takes ${outcome.subject}.`,
      evidence: [{ label: 'Consumers', value: String(state.consumers) }],
      effect: 'The message waits for one, unless another stream copies it.',
      ways: [],
    };
  },
};

export const noInterest: Rule<TakenCase> = {
  code: 'publish.no-interest',
  isFor: ({ stream }) => stream.config.retention === 'interest',
  judge({ stream, outcome }) {
    if (stream.copiedBy?.length && outcome.at === 'stored')
      return { severity: 'info', since: null, ...describeCopiedBy(stream.config.name, stream.copiedBy) };
    if (stream.isWanted === null)
      return notChecked('Whether a consumer wants it', 'Jetlab could not read all consumers');
    if (stream.isWanted) return ruledOut('The filter of a consumer matches it.', { Consumers: stream.state.consumers });
    if (outcome.at !== 'stored') return null;
    const { subject } = outcome;
    const { name } = stream.config;
    const { consumers } = stream.state;
    return {
      severity: 'warning',
      cause: `${name} keeps messages only for its consumers, and ${consumers === 0 ? 'it has none' : `none of them takes ${subject}`}.`,
      since: null,
      evidence: [
        { label: 'retention', value: 'interest' },
        { label: 'Consumers', value: String(consumers) },
      ],
      effect: `${describeAck(stream)}, and the message is deleted at once${stream.config.republish ? ', and not republished' : ''}. ${unlessCopied(stream.copiedBy)}`,
      ways: [
        action(
          'consumer.new',
          { stream: name },
          addConsumer(
            { config: stream.config, count: consumers, names: stream.consumerNames ?? [] },
            'Create the consumer before you publish',
            { name: consumers === 0 ? 'reader' : `reader_${subject}`, subjects: [subject] },
          ),
        ),
      ],
    };
  },
};

/**
 * Finds a message that is larger than the size limit of the whole stream. With `discard: old` the stream deletes
 * messages until it is within the limit, and so deletes the new message too.
 */
export const tooLargeToKeep: Rule<TakenCase> = {
  code: 'publish.too-large-to-keep',
  isFor: ({ size }) => size !== null,
  judge(takenCase) {
    const { outcome, stream } = takenCase;
    if (outcome.at !== 'stored' || outcome.goneFor !== 'max-bytes') return null;
    const { max_bytes: most = 0, name } = stream.config;
    return {
      severity: 'critical',
      cause: `The message needs ${formatNeeded(takenCase)}, and ${name} holds at most ${writeBytes(most)}.`,
      since: null,
      evidence: [{ label: 'max_bytes', value: writeBytes(most) }],
      effect: `${describeAck(stream)}. Then the stream deletes all its messages, and this one.`,
      ways: [editStream(stream, 'Raise the limit', `max_bytes=${Math.max(most, neededFor(takenCase)) * 2}`)],
    };
  },
};

/** Reports a message that is staged in a batch, and is not visible until the batch is committed. */
export const staged: Rule<TakenCase> = {
  code: 'publish.staged',
  isFor: ({ headers }) => headers['Nats-Batch-Id'] !== undefined,
  judge({ outcome, headers }) {
    if (outcome.at !== 'staged') return null;
    return {
      severity: 'info',
      cause: `The message is a part of the batch ${outcome.batch}, and ${outcome.stream} stores a batch only as a whole.`,
      since: null,
      evidence: Object.entries(headers).map(([label, value]) => ({ label, value })),
      effect:
        'The ack is empty. The server drops a batch that gets no further message in time, by default within 10 seconds.',
      ways: [advice('End the batch: send its last message with the header Nats-Batch-Commit: 1')],
    };
  },
};

/** Reports a message TTL that the server raises to the TTL of the stream's subject delete markers. */
export const longerTtl: Rule<TakenCase> = {
  code: 'publish.longer-ttl',
  role: 'partial',
  isFor: ({ headers }) => headers['Nats-TTL'] !== undefined,
  judge({ outcome, headers, stream }) {
    const own = headers['Nats-TTL'];
    if (outcome.at !== 'stored' || outcome.ttl === null || outcome.ttl === ttlSeconds(own)) return null;
    const marker = duration(stream.config.subject_delete_marker_ttl);
    return {
      severity: 'info',
      cause: `${outcome.stream} gives the message a TTL of ${marker}, not of ${own}.`,
      since: null,
      evidence: [{ label: 'subject_delete_marker_ttl', value: marker }],
      effect: 'The server raises each shorter TTL to that of the markers.',
      ways: [editStream(stream, 'Choose a shorter one for the markers', 'subject_delete_marker_ttl=1s')],
    };
  },
};

/** Finds a message that asks only for a trace. */
export const traceOnly: Rule<TakenCase> = {
  code: 'publish.trace-only',
  isFor: ({ headers, outcome }) => isTraceOnly(headers) && outcome.at === 'unknown',
  judge: ({ headers }) => ({
    severity: 'warning',
    cause: 'Nats-Trace-Only asks the servers to trace the message and not to store it.',
    since: null,
    evidence: ['Nats-Trace-Only', 'Nats-Trace-Dest'].map((label) => ({ label, value: headers[label] ?? 'none' })),
    effect:
      'A server that traces it stores nothing and sends no ack. One that ignores the header, as it can without Nats-Trace-Dest, treats it like any other message.',
    ways: [advice('To store the message, publish it without Nats-Trace-Only')],
  }),
};

/** Reports an outcome that depends on facts that Jetlab cannot read from the servers. */
export const unsure: Rule<TakenCase> = {
  code: 'publish.unknown',
  judge({ outcome }) {
    if (outcome.at !== 'unknown') return null;
    return {
      severity: 'info',
      cause: `Whether the message is stored is unknown: ${outcome.because}.`,
      since: null,
      evidence: [],
      effect: 'The ack will say it.',
      ways: [],
    };
  },
};

/**
 * Finds a publisher that cannot receive the ack of a stored message, because it is not permitted to subscribe to its
 * inbox.
 */
export const inboxDenied: Rule<TakenCase> = {
  code: 'publish.no-inbox',
  role: 'partial',
  isFor: (takenCase) => takenCase.denied !== null,
  judge({ denied: all, now }) {
    const denial = all?.findLast((item) => item.operation === 'subscribe' && item.subject.startsWith('_INBOX'));
    if (denial === undefined) return null;
    const { user, node, at } = denial;
    return {
      // The severity is only `info`, because it is unknown whether the denied client is one that publishes on the
      // diagnosed subject.
      severity: 'info',
      cause: `${user === null ? 'A client' : `The user ${user}`} may not subscribe to the inbox ${denial.subject}, so it receives no acks there.`,
      since: null,
      evidence: [{ label: `log of ${node}`, value: `Subscription Violation, ${ago(at, now)}` }],
      effect:
        'If it is your publisher: it reports an error although its messages are stored. Each retry without a message id stores them again.',
      ways: [advice('Allow _INBOX.> in the permissions of this user')],
    };
  },
};
