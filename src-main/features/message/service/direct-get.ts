import { createInbox, type MsgHdrs, type NatsConnection } from '@nats-io/transport-node';
import { translateClientError } from '#basics/errors/client-errors.ts';
import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { apiSubjects } from '#basics/nats/api-subjects.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Frame } from '#broker/cluster/link/frame.ts';
import { isTransient } from '#platform/nats/retry-during-election.ts';
import { subscribeFrames } from '#platform/nats/subscribe-frames.ts';
import { messageError } from '../model/errors.ts';
import { asRaw, decodeStatus, DirectAnswer } from './decode-message.ts';
import { readFromLeader } from './leader-get.ts';
import { headerValue } from './message-headers.ts';
import type { DirectQuery, RawMessage, Servers, StoredMessage } from './stored-message.ts';

export interface DirectRead {
  /**
   * The number of matching messages after this batch. If it is `null`, the number is unknown, and the caller must read
   * again after the batch's last message.
   */
  pending: number | null;
  by: 'replica' | 'leader';
  /** The server that received the request. It responds itself if it has a replica. */
  server: string | null;
  /**
   * Whether the result is certain. It is uncertain only if a server answered "not found" and no leader could confirm
   * that.
   */
  isSure: boolean;
}

interface DirectOptions {
  /** Reads several messages with one request. Servers before 2.11 send only one. */
  batch?: { count: number; maxBytes?: number | undefined };
  /** How long to wait for the server's next response. */
  silenceMs?: number;
  signal?: AbortSignal;
  headersFor?: (connection: NatsConnection) => MsgHdrs;
}

const SILENCE_MS = 5_000;
/**
 * The number of attempts on each connection. If a server has both a replica of the stream and a mirror of it, either
 * may respond, and a response from the mirror is discarded.
 */
const TRIES = 3;
/** How often in a row a batch may lose its first message. */
const MAX_HOLES = 5;

/**
 * Reads messages with a direct get (ADR-31, DIRECT.GET). Send all direct reads through this function, because it checks
 * who responded. It accepts a response from a replica of the stream. If a mirror responds, it asks another server,
 * because a mirror may be filtered or behind. A "not found" response does not name its sender, so the leader is asked
 * to confirm it.
 *
 * `take` gets each message once, in order, and without a hole. If an answer of a batch is lost or late, or the server
 * fails in the middle of it, the rest is requested again.
 *
 * @param first the nodes to ask first
 * @throws JetlabError `no-leader` if nobody responds, because `allow_direct` is off or no replica is running;
 * `server-timeout`, `server-refused`, `no-server`, `read-incomplete`
 */
export async function readDirectly(
  servers: Servers,
  stream: string,
  query: DirectQuery,
  take: (message: RawMessage) => void,
  options: DirectOptions & { first?: readonly (NodeName | null)[] } = {},
): Promise<DirectRead> {
  let [rest, { batch }] = [query, options];
  for (let holes = 1; holes <= MAX_HOLES; holes += 1) {
    const read = await readOnce(servers, stream, rest, take, { ...options, ...(batch && { batch }) });
    if (!('at' in read)) return read;
    if (batch === undefined || read.count === 0) continue;
    // Only the end marker is missing.
    if (read.count >= batch.count) return { pending: null, by: 'replica', server: read.server, isSure: true };
    rest = { seq: read.lastSeq + 1, ...(query.next_by_subj !== undefined && { next_by_subj: query.next_by_subj }) };
    batch = { ...batch, count: batch.count - read.count };
    holes = 0;
  }
  throw messageError('read-incomplete', { stream });
}

async function readOnce(
  servers: Servers,
  stream: string,
  query: DirectQuery,
  take: (message: RawMessage) => void,
  options: DirectOptions & { first?: readonly (NodeName | null)[] },
): Promise<DirectRead | (Cut & { server: string })> {
  let connections: NatsConnection[] = servers.all(`messages of ${stream}`, options.first);
  let isEmpty = false;
  // With no other server to ask, a batch that gets no answer is requested once more.
  let mayRepeat = connections.length === 1 && (options.batch?.count ?? 1) > 1;
  for (let tries = TRIES * connections.length; tries > 0 && !isEmpty; tries -= 1) {
    const [connection, ...others] = connections;
    if (connection === undefined) break;
    const server = connection.info?.server_name ?? '';
    const isLive = () => servers.isLive(connection);
    try {
      const answer = await ask({ connection, isLive }, stream, query, take, options);
      if (answer.at === 'read') return { pending: answer.pending, by: 'replica', server, isSure: true };
      if (answer.at === 'cut') return { ...answer, server };
      isEmpty = answer.at === 'nothing';
      connections = [...others, connection];
    } catch (error) {
      const isLost = isJetlabError(error, 'server-timeout') || isJetlabError(error, 'server-disconnected');
      if (!isLost || (others.length === 0 && !mayRepeat)) throw error;
      if (others.length > 0) connections = others;
      mayRepeat = false;
    }
  }
  // Fall back to the leader. If the caller asked for a batch, add `next_by_subj`, so that this single read skips
  // deleted messages as a batch read would.
  const next = options.batch === undefined ? query : { next_by_subj: '>', ...query };
  const found = await readFromLeader(servers, stream, next).catch((error: unknown) => {
    if (!isEmpty || !(error instanceof JetlabError) || !isTransient(error)) throw error;
    return undefined;
  });
  if (found) take(asRaw(found));
  if (found === undefined) return { pending: 0, by: 'replica', server: null, isSure: false };
  return { pending: found === null ? 0 : null, by: 'leader', server: null, isSure: true };
}

/** A batch that is whole only up to `lastSeq`, its message number `count`. */
type Cut = { at: 'cut'; count: number; lastSeq: number };
type Answered = Cut | { at: 'read'; pending: number | null } | { at: 'mirror' | 'nothing' };

function ask(
  { connection, isLive }: { connection: NatsConnection; isLive: () => boolean },
  stream: string,
  query: DirectQuery,
  take: (message: RawMessage) => void,
  { batch, silenceMs = SILENCE_MS, signal, headersFor }: DirectOptions,
): Promise<Answered> {
  const context = { request: `a read of ${stream}`, stream, timeoutMs: silenceMs };
  // The caller tries several connections in turn, and this one may have closed meanwhile.
  if (connection.isClosed() || connection.isDraining())
    return Promise.reject(natsError('server-disconnected', context));
  const { promise, resolve: settle, reject } = Promise.withResolvers<Answered>();
  let [count, lastSeq, isOver] = [0, 0, false];
  const resolve = (answered: Answered): void => {
    isOver = true;
    settle(answered);
  };
  const cut = (): void => resolve({ at: 'cut', count, lastSeq });
  let [hasReceived, lastReceivedAt] = [false, performance.now()];
  const fail = (error: unknown): void => {
    if (count > 0) return cut();
    isOver = true;
    reject(translateClientError(error, context));
  };
  const inbox = createInbox();
  const onFrame = (frame: Frame): void => {
    if (isOver) return;
    hasReceived = true;
    const answer = DirectAnswer.of(frame);
    if (answer !== null) {
      if (count === 0 && answer.stream !== stream) return resolve({ at: 'mirror' });
      const isBatch = batch !== undefined && answer.previous !== null;
      if (isBatch && answer.previous !== lastSeq) return cut();
      count += 1;
      lastSeq = answer.seq;
      take(answer);
      if (!isBatch) resolve({ at: 'read', pending: null });
      return;
    }
    const { code, description, headers } = decodeStatus(frame);
    // The end marker too names the sequence of the message before it.
    if (code === 204 && Number(headerValue(headers, 'Nats-Last-Sequence') ?? 0) !== lastSeq) cut();
    else if (code === 204 && count > 0)
      resolve({ at: 'read', pending: Number(headerValue(headers, 'Nats-Num-Pending') ?? 0) });
    else if (code === 204 || code === 404) resolve({ at: 'nothing' });
    else if (code === 503) fail(natsError('no-leader', { asset: stream }));
    else {
      const status = { description: description || 'an unknown status', serverCode: code, httpCode: code };
      fail(natsError('server-refused', { ...context, ...status }));
    }
  };
  const frames = subscribeFrames(connection, inbox, { onFrame, onError: fail });
  // Start the timer only after subscribing. If the timer were already running when subscribing throws, it would reject
  // a promise that nobody awaits, and that would crash the process.
  const timer = setInterval(() => {
    if (hasReceived) [hasReceived, lastReceivedAt] = [false, performance.now()];
    if (!isLive()) fail(natsError('server-disconnected', context));
    if (performance.now() - lastReceivedAt > silenceMs)
      fail(natsError('server-timeout', { request: context.request, ms: silenceMs, isRead: true }));
  }, POLL_MS);
  // Set `requestSubject`, so that the client library passes a permission error for the request on to this subscription,
  // as it does for its own requests.
  Object.assign(frames.subscription, { requestSubject: apiSubjects.directGet(stream) });
  const stop = (): void => resolve({ at: 'read', pending: null });
  signal?.addEventListener('abort', stop, { once: true });
  try {
    const body = batch === undefined ? query : { ...query, batch: batch.count, max_bytes: batch.maxBytes };
    const headers = headersFor?.(connection);
    connection.publish(apiSubjects.directGet(stream), JSON.stringify(body), {
      reply: inbox,
      ...(headers === undefined ? {} : { headers }),
    });
  } catch (error) {
    fail(error);
  }
  return promise.finally(() => {
    clearInterval(timer);
    signal?.removeEventListener('abort', stop);
    frames[Symbol.dispose]();
  });
}

const POLL_MS = 250;

export interface Batch extends DirectRead {
  messages: StoredMessage[];
}

/**
 * Reads a batch of consecutive messages with a direct get. An empty batch means that no message matches. Throws the
 * same errors as `readDirectly`.
 */
export async function readBatch(
  servers: Servers,
  stream: string,
  from: DirectQuery,
  limits: { count: number; maxBytes?: number; silenceMs?: number; first?: readonly (NodeName | null)[] },
): Promise<Batch> {
  const messages: StoredMessage[] = [];
  const take = (message: RawMessage): void => void messages.push(message.decode());
  return { ...(await readDirectly(servers, stream, from, take, { ...limits, batch: limits })), messages };
}
