import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatBytes, writeBytes } from '#basics/text/bytes.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import { limitsThatDelete } from '#features/config/model/stream/kept-without-ack.ts';
import { OVERWRITTEN } from '#features/message/model/schedule-loss.ts';
import { ttlSeconds } from '#features/message/model/server-headers.ts';
import { duration, messages, moment } from '../format.ts';
import { INTEREST_MAY_DELETE } from '../given-up-remedies.ts';
import { describeHolder, holdersOf, type Holder, type Reader } from './readers.ts';
import type { End, Retention } from './retention.ts';

/** What the servers report about a message and its stream. */
export interface RetentionCase {
  config: StreamConfig;
  state: { messages: number; bytes: number };
  message: {
    seq: number;
    /** Empty if it is unknown. */
    subject: string;
    /** When it was stored; `null` if that is unknown. */
    at: number | null;
    headers: Readonly<Record<string, string>>;
    /** For a delete marker: the header that makes it one, with its value. */
    marker?: string | undefined;
    /** For a schedule: whether its subject has a later message. */
    isOverwritten?: boolean;
  };
  /** The number of older messages in the stream; `null` if not counted. */
  older: number | null;
  /**
   * The number of messages on the same subject, and how many of them are older than this message; `null` if not
   * counted.
   */
  onSubject: { messages: number; older: number } | null;
  readers: readonly Reader[];
  /**
   * A clause that names the consumers that did not answer and so are missing from `readers`; `null` if all answered.
   */
  unanswered: string | null;
  now: number;
}

/**
 * Determines what keeps a message in its stream, and what will delete it. All explanations of retention go through this
 * function.
 */
export function explainRetention(retentionCase: RetentionCase): Retention {
  const { config, message, now } = retentionCase;
  // An interest or work-queue stream keeps a message only while some consumer needs it. That consumer is certainly in
  // `readers` only if all consumers answered.
  const isKeptByReaders = retentionCase.unanswered === null && (config.retention ?? 'limits') !== 'limits';
  const waiting = holdersOf(retentionCase.readers, message, isKeptByReaders);
  const ends = [
    ...byTime(retentionCase),
    ...byLimits(retentionCase),
    ...byReaders(retentionCase, waiting),
    ...byHand(retentionCase),
  ];
  return {
    stream: config.name,
    seq: message.seq,
    subject: message.subject,
    at: now,
    keeps: [
      ...describeKind(retentionCase),
      ...keptBy(retentionCase, waiting),
      ...(config.storage === 'memory' ? [IN_MEMORY] : []),
    ],
    ends: ends.toSorted((a, b) => (a.at ?? Infinity) - (b.at ?? Infinity) || 0),
  };
}

/** Says if the message is a delete marker or a schedule, which users can mistake for data. */
function describeKind({ config, message: { headers, marker, isOverwritten } }: RetentionCase): string[] {
  if (marker !== undefined) return [`It is a delete marker (${marker}).`];
  const { 'Nats-Schedule': schedule, 'Nats-Schedule-Target': target } = headers;
  return config.allow_msg_schedules === true && schedule && target
    ? [
        `It was stored as a schedule (${schedule}) with the target ${target}.${isOverwritten ? ` ${OVERWRITTEN.text}` : ''}`,
      ]
    : [];
}

const IN_MEMORY = 'The stream is in memory, so the message is lost when all replicas stop.';

/**
 * Says what messages without an ack mean for their stream, and which settings can delete them. It does not promise that
 * they stay: a rollup, a purge or a change of a consumer can remove them too.
 */
export function describeUnacked(config: StreamConfig): string {
  const ends = [...limitsThatDelete(config), ...(config.allow_msg_ttl === true ? ['their own TTL'] : [])];
  return `Such messages take up room in the stream${ends.length === 0 ? '' : `, and ${ends.join(' or ')} can delete them without an ack`}.`;
}

function keptBy({ config: { name, retention }, unanswered }: RetentionCase, holders: readonly Holder[]): string[] {
  const givenUp = holders.filter(({ stage }) => stage === 'given-up');
  const back = givenUp.map((holder) => `The diagnosis of ${name}/${holder.name} has the ways out.`);
  if (retention !== 'interest' && retention !== 'workqueue')
    return [
      `${name} has retention limits, so an ack does not delete a message.`,
      ...holders.filter(({ stage }) => stage === 'in-flight').map(describeHolder),
      ...givenUp.map(describeHolder),
      ...back,
      ...holders
        .filter(({ stage }) => stage === 'maybe-given-up')
        .map((holder) => `Not checked: whether ${holder.name} gave it up after max_deliver. Its counters do not tell.`),
      ...(unanswered === null ? [] : [`Not checked: whether a consumer gave it up, because ${unanswered}.`]),
    ];
  const rule =
    retention === 'interest'
      ? `${name} deletes a message once all consumers that want it have acked it.`
      : `${name} deletes a message once its consumer has acked it.`;
  const who = [
    ...holders.map(describeHolder),
    ...(retention === 'interest' && givenUp.length > 0 ? [INTEREST_MAY_DELETE] : []),
    ...back,
    ...(unanswered === null ? [] : [`Not checked: ${unanswered}.`]),
  ];
  return [rule, ...(who.length > 0 ? who : ['None of its present consumers waits for it.'])];
}

function* byTime({ config, message, now }: RetentionCase): Generator<End> {
  const { headers, at } = message;
  if (at === null) {
    const text = `When it is older than max_age (${duration(config.max_age)}).`;
    if (config.max_age) yield { by: 'max-age', at, after: null, text };
    if (config.allow_msg_ttl === true) yield { by: 'ttl', at, after: null, text: 'Its own TTL, if it has one.' };
    return;
  }
  const ttl = config.allow_msg_ttl === true ? (ttlSeconds(headers['Nats-TTL']) ?? 0) : 0;
  if (ttl > 0) yield inTime('ttl', at + ttl * 1_000, now, `its TTL of ${duration(ttl * 1e9)} ends`);
  const age = (config.max_age ?? 0) / 1e6;
  if (age > 0 && ttl >= 0)
    yield inTime('max-age', at + age, now, `it is older than max_age (${duration(config.max_age)})`);
  // nats-server 2.15.1 ignores the TTL `never` when it applies max_age to its files at a start.
  if (age > 0 && ttl < 0 && config.storage !== 'memory') {
    const text = `A restart of its servers can, once it is older than max_age (${duration(config.max_age)}), in spite of its TTL never.`;
    yield { by: 'max-age', at: null, after: null, text };
  }
  const due = config.allow_msg_schedules === true ? /^@at (.+)$/.exec(headers['Nats-Schedule'] ?? '')?.[1] : undefined;
  if (due !== undefined && !message.isOverwritten)
    yield inTime('schedule', Date.parse(due), now, 'it is due, and the stream publishes it');
}

/** A server can act this long after the due time, or its clock can differ by as much, without being late. */
const GRACE_MS = 10_000;

function inTime(by: End['by'], at: number, now: number, what: string): End {
  if (now - at > GRACE_MS) {
    const text = `Overdue by ${formatUptime(now - at)}: it should go when ${what} (${moment(at)}), but the server still has it. Whether it will go is unknown.`;
    return { by, at, after: null, text };
  }
  return { by, at, after: null, text: `${at <= now ? 'Any moment' : `At ${moment(at)}`}, when ${what}.` };
}

const UNLESS_OTHERS = ', unless others leave before';

/**
 * Yields each stream limit that will delete this message when newer messages arrive. Skips limits at which the stream
 * refuses new messages instead.
 */
function* byLimits({ config, state, older, onSubject }: RetentionCase): Generator<End> {
  const { max_msgs: most = -1, max_bytes: bytes = -1, max_msgs_per_subject: each = -1 } = config;
  const limits = limitsThatDelete(config);
  // Add a caveat if newer messages can leave the stream first, by expiring, by being acked or by being replaced. The
  // limit then deletes this message later than computed.
  const unless = config.allow_msg_ttl === true || (config.retention ?? 'limits') !== 'limits' ? UNLESS_OTHERS : '';
  if (limits.includes('max_msgs_per_subject')) {
    const after = onSubject === null ? null : Math.max(1, each - onSubject.messages + onSubject.older + 1);
    const count = after === null ? 'Newer messages' : `${messages(after)} more`;
    yield {
      by: 'max-msgs-per-subject',
      at: null,
      after,
      text: `${count} on its subject (max_msgs_per_subject ${each})${unless}.`,
    };
  }
  if (limits.includes('max_msgs')) {
    const after = older === null ? null : Math.max(1, most - state.messages + older + 1);
    yield {
      by: 'max-msgs',
      at: null,
      after,
      text: `${after === null ? 'Newer messages' : `${messages(after)} more`} in the stream (max_msgs ${most})${each > 0 || config.allow_rollup_hdrs === true ? UNLESS_OTHERS : unless}.`,
    };
  }
  if (limits.includes('max_bytes')) {
    const text = `Newer messages that need its room: ${formatBytes(state.bytes)} of ${writeBytes(bytes)} are used (max_bytes).`;
    yield { by: 'max-bytes', at: null, after: null, text };
  }
}

function* byReaders(
  { config: { retention }, unanswered, readers }: RetentionCase,
  holders: readonly Holder[],
): Generator<End> {
  if (retention !== 'interest' && retention !== 'workqueue') return;
  const waiting = holders.filter(({ stage }) => stage !== 'passed');
  const names = [
    ...waiting.map(({ name }) => name),
    ...(unanswered === null ? [] : ['all consumers that want it among those that Jetlab could not read']),
  ].join(' and ');
  const mayBePassed = holders.some(({ stage }) => stage === 'passed' || stage === 'maybe-given-up');
  if (mayBePassed || (retention === 'interest' && waiting.every(({ stage }) => stage === 'given-up'))) {
    const text =
      'The server itself, at any time or at a restart, if no consumer waits for it. If you need it, save it now.';
    yield { by: 'no-interest', at: null, after: null, text };
  }
  if (names === '') return;
  const again = waiting.some(({ stage }) => stage === 'given-up') ? ', if it is delivered again' : '';
  const open = waiting.some(({ stage }) => stage === 'in-flight-or-acked' || stage === 'maybe-given-up')
    ? ', where it is still missing'
    : '';
  const unacking = readers.filter(({ name, takesNoAcks }) => takesNoAcks && waiting.some((one) => one.name === name));
  const text =
    unacking.length === waiting.length && unanswered === null
      ? `Its delivery by ${names} (ack_policy none).`
      : `The ack of ${names}${again}${open}. A term counts as an ack${unacking.length > 0 ? ', and so does a delivery with ack_policy none' : ''}.`;
  yield { by: 'ack', at: null, after: null, text };
  if (retention === 'interest')
    yield {
      by: 'no-interest',
      at: null,
      after: null,
      text: `The end of ${names}: the server can delete what no consumer wants.`,
    };
}

function* byHand({ config }: RetentionCase): Generator<End> {
  const { sealed, deny_delete: noDelete, deny_purge: noPurge, allow_rollup_hdrs: rollup, mirror } = config;
  const endBy = (by: End['by'], text: string): End => ({ by, at: null, after: null, text });
  if (sealed === true) return;
  if (rollup === true && !mirror && noPurge !== true)
    yield endBy(
      'rollup',
      `A message with the header Nats-Rollup: sub on its subject, or all on any.${config.allow_msg_schedules ? ' So does a new schedule on its subject, or the cancellation of one there.' : ''}`,
    );
  if (rollup === true && mirror && noPurge !== true)
    yield endBy('rollup', 'A rollup that it copies from its origin, such as the purge of a key.');
  if (noDelete !== true) yield endBy('delete', 'Somebody deletes it.');
  if (noPurge !== true) yield endBy('purge', 'Somebody purges the stream, or its subject.');
}
