import { setTimeout as delay } from 'node:timers/promises';
import type { Msg, NatsConnection } from '@nats-io/nats-core';
import { isServerError } from '#basics/errors/client-errors.ts';
import { apiSubjects } from '#basics/nats/api-subjects.ts';
import { JetStreamApi } from '#broker/cluster/jetstream/api.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { hashOf } from '../history/hash.ts';
import type { Replica } from '../history/history.ts';
import { StoredLog, type StoredMessage } from '../history/stored.ts';
import { ID_HEADER, OPERATION_HEADER, type Identities } from './identity.ts';

export interface ReadBackOptions {
  connection: NatsConnection;
  stream: string;
  subjects: readonly string[];
  identities: Identities;
  inbox: string;
  /** Milliseconds since the epoch at which the run began. */
  startedAt: number;
}

/** How many requests may wait for a response at the same time. */
const WINDOW = 256;
const ANSWER_MS = 3_000;
/**
 * Reading a replica fails after this long without any response. Until then, unanswered requests are sent again, because
 * a busy server responds late or not at all.
 */
const SILENCE_MS = 12_000;
const LEADER_MS = 20_000;
/**
 * The time limit for reading one replica, including retries. Retries are needed because the API refuses requests while
 * there is no meta leader.
 */
const TIMEOUT_MS = 40_000;
const AGAIN_MS = 500;
const BAD_REQUEST = 10_003;

/**
 * Reads all messages of the replica on `node`. Only the stream's leader answers from its own data, so this first makes
 * the node the leader, and then requests each sequence. If the node is no longer the leader at the end, the whole
 * replica is read again.
 */
export async function readReplica(options: ReadBackOptions, node: NodeName): Promise<Omit<Replica, 'own'>> {
  let reason = '';
  const deadline = performance.now() + TIMEOUT_MS;
  for (let attempt = 1; performance.now() < deadline; attempt += 1) {
    const log = new StoredLog();
    // Late responses to an earlier attempt can come from another leader, so each attempt has its own inbox.
    const sequences = new Sequences({ ...options, inbox: `${options.inbox}-${attempt}` }, log);
    try {
      let { first, last } = await lead(options, node);
      while (performance.now() < deadline) {
        await sequences.read(first, last);
        const now = await infoOf(options);
        reason =
          now.leader === node ? 'the stream was still growing' : `${now.leader ?? 'nobody'} led when the reading ended`;
        if (now.leader !== node) break;
        if (now.last === last) return { node, read: { state: 'complete' }, stored: log.view() };
        // The stream has grown, because another client publishes to it. The next round reads the new messages.
        [first, last] = [last + 1, now.last];
      }
    } catch (error) {
      reason = error instanceof Error ? error.message : String(error);
    }
    await delay(AGAIN_MS);
  }
  return { node, read: { state: 'partial', reason }, stored: new StoredLog().view() };
}

interface Info {
  leader: NodeName | null;
  first: number;
  last: number;
}

/** The node that leads the stream now. */
export async function leaderOf(options: ReadBackOptions): Promise<NodeName | null> {
  return (await infoOf(options)).leader;
}

async function infoOf({ connection, stream }: ReadBackOptions): Promise<Info> {
  const { cluster, state } = await api.streamInfo(stream, connection);
  return { leader: cluster?.leader ?? null, first: state.first_seq, last: state.last_seq };
}

/** Makes the node the stream's leader, and returns the stream's first and last sequence at that time. */
async function lead(options: ReadBackOptions, node: NodeName): Promise<Info> {
  const deadline = performance.now() + LEADER_MS;
  let seen = 'no leader was seen';
  let asked: NodeName | null = null;
  for (let polls = 0; performance.now() < deadline; polls += 1) {
    try {
      const info = await infoOf(options);
      if (info.leader === node) return info;
      seen = `${info.leader ?? 'nobody'} leads`;
      // Ask each wrong leader to step down as soon as it is seen. Ask the same leader again every tenth poll, in case
      // it refused. The next leader takes over after about 30 ms.
      if (info.leader !== null && (info.leader !== asked || polls % 10 === 0)) {
        asked = info.leader;
        await stepDown(options, node);
      }
    } catch (error) {
      seen = error instanceof Error ? error.message : String(error);
    }
    await delay(100);
  }
  throw new Error(`${node} did not become leader: ${seen}`);
}

/**
 * Asks the leader to step down in favour of `node`. A server before 2.11 refuses a preferred node, so the request is
 * then repeated without one.
 */
async function stepDown({ connection, stream }: ReadBackOptions, node: NodeName): Promise<void> {
  try {
    await api.streamStepDown(stream, connection, { placement: { preferred: node } });
  } catch (error) {
    const isBadRequest = error instanceof Error && isServerError(error.cause) && error.cause.err_code === BAD_REQUEST;
    if (!isBadRequest) throw error;
    await api.streamStepDown(stream, connection);
  }
}

const api = new JetStreamApi(request);

async function request(subject: string, body: object, connection: NatsConnection): Promise<Record<string, unknown>> {
  const answer = await connection.request(subject, JSON.stringify(body), { timeout: ANSWER_MS });
  const value: unknown = answer.json();
  if (typeof value !== 'object' || value === null) throw new Error('the answer was not an object');
  if ('error' in value) throw new Error(JSON.stringify(value.error), { cause: value.error });
  return { ...value };
}

/**
 * Reads stored messages with one request per sequence. Many requests run in parallel, but the messages are recorded in
 * sequence order.
 */
class Sequences {
  readonly #options: ReadBackOptions;
  readonly #log: StoredLog;
  readonly #subjects: ReadonlyMap<string, number>;
  readonly #found = new Map<number, StoredMessage | null>();
  readonly #asked = new Map<number, number>();
  #next = 0;
  #written = 0;

  constructor(options: ReadBackOptions, log: StoredLog) {
    this.#options = options;
    this.#log = log;
    this.#subjects = new Map(options.subjects.map((subject, index) => [subject, index]));
  }

  async read(first: number, last: number): Promise<void> {
    if (last < first || last === 0) return;
    const { connection, inbox } = this.#options;
    this.#next = Math.max(1, first);
    this.#written = this.#next - 1;
    const over = Promise.withResolvers<void>();
    let lastReplyAt = performance.now();
    const subscription = connection.subscribe(`${inbox}.*`, {
      callback: (error, message) => {
        try {
          if (error) throw error;
          lastReplyAt = performance.now();
          this.#take(Number(message.subject.slice(inbox.length + 1)), message);
          this.#askUpTo(last);
          if (this.#written >= last) over.resolve();
        } catch (problem) {
          over.reject(problem);
        }
      },
    });
    const watch = setInterval(() => {
      const now = performance.now();
      const late = [...this.#asked].filter(([, at]) => now - at > ANSWER_MS).map(([sequence]) => sequence);
      if (now - lastReplyAt > SILENCE_MS) over.reject(new Error(`no answer for sequence ${late[0]}`));
      else for (const sequence of late) this.#ask(sequence);
    }, 500);
    this.#askUpTo(last);
    try {
      await over.promise;
    } finally {
      clearInterval(watch);
      subscription.unsubscribe();
    }
  }

  #askUpTo(last: number): void {
    for (; this.#next <= last && this.#asked.size < WINDOW; this.#next += 1) this.#ask(this.#next);
  }

  #ask(sequence: number): void {
    const { connection, inbox, stream } = this.#options;
    this.#asked.set(sequence, performance.now());
    const options = { reply: `${inbox}.${sequence}` };
    connection.publish(apiSubjects.getMessage(stream), `{"seq":${sequence}}`, options);
  }

  #take(sequence: number, message: Msg): void {
    // Ignores the second response to a request that was sent twice.
    if (!this.#asked.delete(sequence)) return;
    this.#found.set(sequence, this.#parse(message));
    for (;;) {
      const found = this.#found.get(this.#written + 1);
      if (found === undefined) return;
      this.#found.delete(this.#written + 1);
      this.#written += 1;
      if (found) this.#log.add(found);
    }
  }

  /**
   * Parses a stored message from a response. Returns `null` if there is no message at this sequence.
   *
   * @throws if the response is any other error
   */
  #parse(answer: Msg): StoredMessage | null {
    if (answer.headers?.code) throw new Error('the stream has no leader');
    const { message, error } = answer.json<{
      message?: { subject: string; seq: number; hdrs?: string; data?: string; time: string };
      error?: { err_code?: number; description?: string };
    }>();
    // 10037: no message found.
    if (error?.err_code === 10_037) return null;
    if (!message) throw new Error(error?.description ?? 'an answer without a message');
    const headers = message.hdrs === undefined ? '' : Buffer.from(message.hdrs, 'base64').toString('latin1');
    return {
      ...this.#options.identities.read(headerOf(headers, ID_HEADER), headerOf(headers, OPERATION_HEADER)),
      sequence: message.seq,
      subject: this.#subjects.get(message.subject) ?? 0xffff,
      hash: hashOf(Buffer.from(message.data ?? '', 'base64')),
      storedAt: Date.parse(message.time) - this.#options.startedAt,
    };
  }
}

function headerOf(headers: string, name: string): string {
  const at = headers.indexOf(`\r\n${name}: `);
  if (at < 0) return '';
  const from = at + name.length + 4;
  return headers.slice(from, headers.indexOf('\r\n', from));
}
