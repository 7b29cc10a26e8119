import { createInbox, headers as newHeaders, type NatsConnection } from '@nats-io/nats-core';
import { readDirectly } from '#features/message/service/direct-get.ts';
import { readFromLeader as askLeader } from '#features/message/service/leader-get.ts';
import type { MessageHeaders } from '#features/message/service/message-headers.ts';
import type { RawMessage, StoredMessage as Stored } from '#features/message/service/stored-message.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/** A stored message. */
export interface StoredMessage {
  subject: string;
  seq: number;
  /** Milliseconds since the epoch. */
  time: number;
  headers: MessageHeaders;
  data: Uint8Array;
}

/**
 * Selects one message: the newest on a subject (`last_by_subj`), the one with the sequence `seq`, or the first on a
 * subject at or after `seq` (`next_by_subj`).
 */
export type MessageQuery = { last_by_subj: string } | { seq: number; next_by_subj?: string };

const READ_MS = 3_000;
const TRACE_MS = 250;

/**
 * Reads a message from the stream's leader, so the result is current. Returns `null` if there is no such message.
 *
 * @throws JetlabError `server-timeout` if there is no leader, `stream-not-found`, `no-server`
 */
export async function readFromLeader(
  account: AccountSession,
  stream: string,
  query: MessageQuery,
): Promise<StoredMessage | null> {
  return ofBucket(await askLeader(account, stream, query));
}

/** The server that answered a direct read: the leader, or a replica, with its node if the servers report it. */
export interface AnsweredBy {
  by: 'replica' | 'leader';
  node: string | null;
}

/**
 * Reads a message with a direct get, which any replica may answer, even one that is behind the leader. The response
 * does not name the replica, so this also traces the request (2.11 and later): the connected server reports whether it
 * forwarded the request, and to which server.
 *
 * @throws JetlabError `no-leader` if nothing answers direct reads of the stream: `allow_direct` is off, or no replica
 *   is running
 */
export async function readDirect(
  account: AccountSession,
  stream: string,
  query: MessageQuery,
): Promise<AnsweredBy & { message: StoredMessage | null }> {
  const found: StoredMessage[] = [];
  const read = await readTraced(account, stream, query, (message) => void found.push(message));
  return { ...read, message: found[0] ?? null };
}

/**
 * Reads a batch of messages with one direct get: those that match `filter`, starting at `seq`. Passes on each message
 * as it arrives.
 *
 * @returns the last sequence, whether there are more messages, and which server answered
 */
export async function readDirectBatch(
  account: AccountSession,
  stream: string,
  {
    batch: count,
    max_bytes: maxBytes,
    ...query
  }: { seq: number; next_by_subj: string; batch: number; max_bytes: number },
  take: (message: StoredMessage) => void,
): Promise<AnsweredBy & { lastSeq: number; hasMore: boolean }> {
  let lastSeq = 0;
  const takeNext = (message: StoredMessage) => {
    lastSeq = message.seq;
    take(message);
  };
  const { pending, ...read } = await readTraced(account, stream, query, takeNext, { count, maxBytes });
  return { ...read, lastSeq, hasMore: pending !== 0 };
}

async function readTraced(
  account: AccountSession,
  stream: string,
  query: MessageQuery,
  take: (message: StoredMessage) => void,
  batch?: { count: number; maxBytes: number },
): Promise<AnsweredBy & { pending: number | null }> {
  const traces: RequestTrace[] = [];
  const headersFor = (connection: NatsConnection) => {
    const trace = RequestTrace.begin(connection);
    traces.push(trace);
    return trace.headers;
  };
  const takeStored = (raw: RawMessage) => {
    const message = ofBucket(raw.decode());
    if (message !== null) take(message);
  };
  try {
    const { by, pending } = await readDirectly(account, stream, query, takeStored, {
      ...(batch === undefined ? {} : { batch }),
      silenceMs: READ_MS,
      headersFor,
    });
    return { by, pending, node: by === 'leader' ? null : ((await traces.at(-1)?.answeredBy()) ?? null) };
  } finally {
    for (const trace of traces) trace.end();
  }
}

function ofBucket(stored: Stored | null): StoredMessage | null {
  if (stored === null) return null;
  const { subject, seq, time, headers, data } = stored;
  return { subject, seq, time: Date.parse(time), headers, data };
}

/** In a message trace, the connection kind that marks a hop over a route to another server (`server/client.go`). */
const ROUTER = 1;

/** Traces one request with NATS message tracing (ADR-41), to find out which server handled it. */
class RequestTrace {
  readonly headers = newHeaders();
  readonly #connection: NatsConnection;
  readonly #subscription: { unsubscribe(): void };
  readonly #reported = Promise.withResolvers<string | null>();

  private constructor(connection: NatsConnection) {
    this.#connection = connection;
    const inbox = createInbox();
    this.#subscription = connection.subscribe(inbox, {
      callback: (error, message) => {
        if (!error) this.#take(message.json());
      },
    });
    this.headers.set('Nats-Trace-Dest', inbox);
  }

  static begin(connection: NatsConnection): RequestTrace {
    return new RequestTrace(connection);
  }

  async answeredBy(): Promise<string | null> {
    const timer = setTimeout(() => this.#reported.resolve(null), TRACE_MS);
    return this.#reported.promise.finally(() => clearTimeout(timer));
  }

  end(): void {
    this.#reported.resolve(null);
    this.#subscription.unsubscribe();
  }

  #take(event: unknown): void {
    const { server, events } = (event ?? {}) as { server?: { name?: unknown }; events?: unknown };
    const own = this.#connection.info?.server_name;
    if (typeof server?.name !== 'string' || server.name !== own) return;
    const hops = Array.isArray(events) ? (events as { type?: unknown; kind?: unknown; name?: unknown }[]) : [];
    const onward = hops.find((hop) => hop.type === 'eg' && hop.kind === ROUTER);
    this.#reported.resolve(typeof onward?.name === 'string' ? onward.name : own);
  }
}
