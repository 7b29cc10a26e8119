import { Buffer } from 'node:buffer';
import type { Msg, NatsConnection } from '@nats-io/transport-node';
import { isServerError, translateClientError } from '#basics/errors/client-errors.ts';
import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import { translateServerError } from '#basics/errors/server-errors.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { messageError } from '../../model/errors.ts';
import type { PublishResult, Reply } from '../../model/publish.ts';
import { serviceErrorOf } from '../service-error.ts';
import { hasHeaders, mayBeBatchAck, objectOf, sendersOf, type Sender } from './ack-sender.ts';
import type { Outgoing } from './outgoing.ts';
import { watchDenials, type Denials } from './watch-denials.ts';

export interface PublishTo {
  connection: NatsConnection;
  how: 'jetstream' | 'core' | 'request';
  timeoutMs: number;
  /**
   * For a request: whether to wait a moment after the first reply for more replies, since several services may
   * subscribe.
   */
  waitsForMoreReplies?: boolean;
  /** How long to wait for further replies after each reply. The default is short. */
  moreRepliesMs?: number | undefined;
  /**
   * Whether the lab has edge sites. A stream there may store the message too, and each such stream sends its own ack.
   */
  hasEdges?: boolean;
  /**
   * Whether a stream captures a subject; `null` if Jetlab cannot tell. Without this function, every answer in the form
   * of an ack counts as one.
   */
  captures?(stream: string, subject: string): Promise<boolean | null>;
  /** The current leader of a stream. */
  leaderOf(stream: string): NodeName | null;
  /** Why the stream that captures the subject did not respond; `null` if no known stream captures it. */
  whySilent(subject: string): JetlabError | null;
  nodeOf(connection: NatsConnection): NodeName | null;
  /** If one of the lab's limits caused the refusal, returns an error that names this limit. */
  explain(refusal: JetlabError): JetlabError;
}

/**
 * Publishes one message and returns the outcome. A refusal or a missing response is an outcome too, not a rejection.
 */
export async function publishOne(message: Outgoing, to: PublishTo): Promise<PublishResult> {
  const startedAt = performance.now();
  const took = () => performance.now() - startedAt;
  const { connection, how, timeoutMs } = to;
  const { subject, payload, headers } = message;
  const options = headers ? { headers } : {};
  try {
    if (how === 'core') {
      using denials = watchDenials(connection);
      const { sent, denied } = await publishCore([message], to, denials);
      return denied[0] ?? sent;
    }
    if (how === 'request' && to.waitsForMoreReplies) {
      const [heard, confirmation] = [answersOf(message, to), confirmSent(to, subject)];
      const answers = await withSenders(await heard, message, to);
      const [first, ...others] = answers;
      if (first === undefined) {
        const tookMs = took();
        // Silence says something about the services only if the server took the request, and still responds.
        const isHeard = (await confirmation).at === 'sent' && (await confirmSent(to, subject)).at === 'sent';
        return { at: 'indeterminate', tookMs, reason: isHeard ? NO_REPLY : NO_SERVER };
      }
      const otherHeaders = others.slice(0, MAX_REPORTED_ANSWERS).map(({ answer }) => pairsOf(answer));
      const otherAcks = others.filter(({ sender }) => sender?.is === 'stream').length;
      const possibleAcks = answers.filter(({ sender }) => sender?.is === 'unknown').length;
      return {
        ...replied(first, startedAt),
        others: others.length,
        ...(otherAcks > 0 && { otherAcks }),
        ...(possibleAcks > 0 && { possibleAcks }),
        ...(others.length > 0 && { otherHeaders }),
      };
    }
    if (how === 'request') {
      const reply = await serviceReply(message, to);
      return reply === null ? { at: 'indeterminate', tookMs: took(), reason: NO_REPLY } : replied(reply, startedAt);
    }
    const answer = to.hasEdges
      ? await bestAck(message, to)
      : await connection.request(subject, payload, { ...options, timeout: timeoutMs });
    if (answer === null) return { at: 'indeterminate', tookMs: took(), reason: NO_ACK };
    if (mayBeBatchAck(answer, message)) return { at: 'indeterminate', tookMs: took(), reason: BATCH_ACK };
    return await ackOf(answer, { subject, tookMs: took() }, to);
  } catch (error) {
    return failure(error, { ...to, subject, tookMs: took() });
  }
}

/**
 * Sends a request, and collects the answers that arrive within the timeout. Answers beyond a maximum number are only
 * counted.
 */
export async function gatherReplies(message: Outgoing, to: PublishTo) {
  const { subject, payload, headers } = message;
  const startedAt = performance.now();
  const answers: Answer[] = [];
  let leftOut = 0;
  let failed: PublishResult | null = null;
  try {
    const options = { strategy: 'timer', maxWait: to.timeoutMs, ...(headers ? { headers } : {}) } as const;
    for await (const answer of await to.connection.requestMany(subject, payload, options)) {
      if (answers.length === MAX_ANSWERS) leftOut += 1;
      else answers.push({ answer, at: performance.now() });
    }
  } catch (error) {
    failed = failure(error, { ...to, subject, tookMs: performance.now() - startedAt });
  }
  const replies = (await withSenders(answers, message, to)).map((answer): Reply => {
    const { at: _at, subject: _inbox, ...reply } = replied(answer, startedAt);
    return reply;
  });
  return { replies, leftOut, failure: failed };
}

/**
 * Sends messages with Core NATS, then waits for one confirmation that the server has received them all.
 *
 * @returns a refusal for each message that the login may not publish, and in `sent` the result of all others
 */
export async function publishCore(messages: readonly Outgoing[], to: PublishTo, denials: Denials) {
  for (const { subject, payload, headers, reply } of messages)
    to.connection.publish(subject, payload, { ...(headers ? { headers } : {}), ...(reply === '' ? {} : { reply }) });
  const subjects = messages.map(({ subject }) => subject);
  const sent = await confirmSent(to, subjects[0] ?? '');
  const denied = (await denials.takePublishes(subjects)).flatMap((error) =>
    error === null ? [] : failure(error, { ...to, subject: error.subject, tookMs: sent.tookMs }),
  );
  return { sent, denied };
}

/** Waits until the server confirms that it has received all earlier messages. */
export async function confirmSent(to: PublishTo, subject: string): Promise<PublishResult> {
  const startedAt = performance.now();
  try {
    await withDeadline(to.connection.flush(), to.timeoutMs);
    return { at: 'sent', tookMs: performance.now() - startedAt, node: to.nodeOf(to.connection) };
  } catch (error) {
    const tookMs = performance.now() - startedAt;
    return failure(error, { ...to, how: 'core', subject, tookMs });
  }
}

/** Converts the response to a publish into a result: the stream's ack, or whatever was received instead. */
export async function ackOf(
  answer: Msg,
  { subject, tookMs }: { subject: string; tookMs: number },
  to: PublishTo,
): Promise<PublishResult> {
  const sent = objectOf(answer);
  if (isServerError(sent['error'])) {
    const refusing = typeof sent['stream'] === 'string' && { stream: sent['stream'] };
    const error = translateServerError(sent['error'], { request: `the message on ${subject}`, ...refusing });
    return { at: 'refused', tookMs, error: to.explain(error).toData() };
  }
  const { stream, seq, duplicate, val, count } = sent;
  if (typeof stream !== 'string' || typeof seq !== 'number' || hasHeaders(answer)) {
    const reason = 'The answer is not an ack of a stream. Probably a service subscribes to this subject.';
    return { at: 'indeterminate', tookMs, reason };
  }
  const isCaptured = await to.captures?.(stream, subject);
  if (isCaptured === false) {
    const reason = `The answer has the form of an ack of ${stream}, but no stream of that name takes this subject. Probably a service has sent it.`;
    return { at: 'indeterminate', tookMs, reason };
  }
  const node = to.leaderOf(stream);
  const ack = {
    stream,
    seq,
    duplicate: duplicate === true,
    node,
    value: typeof val === 'string' ? val : null,
    batchCount: typeof count === 'number' ? count : null,
    ...(isCaptured === null && { isUnconfirmed: true as const }),
  };
  return { at: 'acked', tookMs, ack };
}

interface Answer {
  answer: Msg;
  /** When the reply arrived, by `performance.now()`. */
  at: number;
  sender?: Sender | undefined;
}

async function withSenders(answers: readonly Answer[], message: Outgoing, to: PublishTo): Promise<Answer[]> {
  const captures = async (stream: string) => (await to.captures?.(stream, message.subject)) ?? null;
  const replies = answers.map(({ answer }) => answer);
  const senders = await sendersOf(message, replies, captures, to.hasEdges);
  return answers.map((answer, at) => ({ ...answer, sender: senders[at] }));
}

/**
 * Sends a request, and collects replies until no new one has arrived for a short time.
 *
 * @throws if there are no responders
 */
async function answersOf(message: Outgoing, to: PublishTo) {
  const answers: Answer[] = [];
  for await (const answer of await askAll(message, to)) answers.push({ answer, at: performance.now() });
  return answers;
}

/**
 * Sends a request, and returns the first reply of a service. A stream often acks before a service answers, so an ack is
 * returned only if nothing else comes within the timeout. Returns `null` if there was no reply.
 */
async function serviceReply(message: Outgoing, to: PublishTo): Promise<Answer | null> {
  let ack: Answer | null = null;
  for await (const answer of await askAll(message, { ...to, moreRepliesMs: to.timeoutMs })) {
    const [reply = null] = await withSenders([{ answer, at: performance.now() }], message, to);
    if (reply?.sender?.is === 'service') return reply;
    ack ??= reply;
  }
  return ack;
}

/**
 * Publishes a message that several streams and services may answer. Returns the first ack of a stream that takes the
 * subject, or else the first other answer, or else the first refusal; `null` if there was no response.
 */
async function bestAck(message: Outgoing, to: PublishTo): Promise<Msg | null> {
  let refusal: Msg | null = null;
  let other: Msg | null = null;
  for await (const answer of await askAll(message, to)) {
    if (isServerError(objectOf(answer)['error'])) {
      refusal ??= answer;
      continue;
    }
    const result = await ackOf(answer, { subject: message.subject, tookMs: 0 }, to);
    if (result.at === 'acked' && !result.ack.isUnconfirmed) return answer;
    other ??= answer;
  }
  return other ?? refusal;
}

function askAll({ subject, payload, headers }: Outgoing, { connection, timeoutMs, moreRepliesMs }: PublishTo) {
  return connection.requestMany(subject, payload, {
    strategy: 'stall',
    stall: Math.max(moreRepliesMs ?? 0, MORE_ANSWERS_MS),
    maxWait: timeoutMs,
    maxMessages: MAX_ANSWERS,
    ...(headers ? { headers } : {}),
  });
}

function replied({ answer, at, sender }: Answer, startedAt: number) {
  return {
    at: 'replied' as const,
    tookMs: at - startedAt,
    subject: answer.subject,
    headers: pairsOf(answer),
    payload: Buffer.from(answer.data).toString('base64'),
    error: serviceErrorOf(answer.headers),
    ...(answer.headers?.hasError && { status: answer.headers.status }),
    ...(sender?.is === 'stream' && { ackOf: sender.stream }),
    ...(sender?.is === 'unknown' && { mayBeAck: true as const }),
  };
}

function pairsOf({ headers }: Msg): [string, string][] {
  return headers?.keys().flatMap((name) => headers.values(name).map((v): [string, string] => [name, v])) ?? [];
}

/**
 * Converts an error to the result of a publish. With no responders, or if the client itself refuses, the message is not
 * stored. After a timeout or a lost connection, the outcome is unknown.
 */
export function failure(
  error: unknown,
  about: Pick<PublishTo, 'how' | 'timeoutMs' | 'whySilent'> & { subject: string; tookMs: number },
): PublishResult {
  const { subject, how, timeoutMs, tookMs } = about;
  const known = translateClientError(error, { request: `the message on ${subject}`, timeoutMs, field: 'subject' });
  if (isJetlabError(known, 'server-timeout')) {
    const reason =
      how === 'jetstream' ? NO_ACK : how === 'request' ? NO_REPLY : 'The server did not confirm the message in time.';
    return { at: 'indeterminate', tookMs, reason };
  }
  if (isJetlabError(known, 'server-disconnected') || isJetlabError(known, 'unexpected')) {
    return { at: 'indeterminate', tookMs, reason: known.message };
  }
  // The server refuses only the inbox for the answer, and still takes the message.
  if (isJetlabError(known, 'not-permitted') && known.details.operation === 'subscription') {
    return { at: 'indeterminate', tookMs, reason: `${known.message} ${NO_INBOX}` };
  }
  if (isJetlabError(known, 'no-leader')) {
    const why =
      how === 'request'
        ? messageError('no-responders', { subject })
        : (about.whySilent(subject) ?? messageError('no-stream-listens', { subject }));
    return { at: 'refused', tookMs, error: why.toData() };
  }
  return { at: 'refused', tookMs, error: known.toData() };
}

const MORE_ANSWERS_MS = 150;
const MAX_ANSWERS = 1_000;
const MAX_REPORTED_ANSWERS = 50;
const NO_ACK =
  'No ack came in time. If a stream has this subject, the message may be stored: look at the stream. A second try is safe if both have the same message id. A plain subscriber sends no ack: publish to it with Core NATS.';
const NO_INBOX =
  'So no answer can come, but the message was sent and may have taken effect. Give the connection an inbox prefix that the login may use.';
const BATCH_ACK = 'The answer is empty, as from a stream that stores the batch only at its commit.';
const NO_SERVER = 'No answer came, and the server did not respond either. The request may not have reached a service.';
/** The failure reason for a request that was sent and timed out, as opposed to one whose connection was lost. */
export const NO_REPLY =
  'No answer came in time. A subscriber may be slow or silent, or a server on the way may be down.';

async function withDeadline(work: Promise<void>, timeoutMs: number): Promise<void> {
  const late = Promise.withResolvers<never>();
  const timer = setTimeout(() => {
    const error = new Error('timeout');
    error.name = 'TimeoutError';
    late.reject(error);
  }, timeoutMs);
  try {
    await Promise.race([work, late.promise]);
  } finally {
    clearTimeout(timer);
  }
}
