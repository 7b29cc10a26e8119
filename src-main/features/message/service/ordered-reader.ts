import { setTimeout as delay } from 'node:timers/promises';
import { createInbox, type Subscription } from '@nats-io/nats-core';
import { translateClientError } from '#basics/errors/client-errors.ts';
import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import { readAckSubject } from '#basics/nats/ack-subject.ts';
import { apiSubjects } from '#basics/nats/api-subjects.ts';
import { forEachInTurns } from '#basics/node/wait/turns.ts';
import type { Frame } from '#broker/cluster/link/frame.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { subscribeFrames } from '#platform/nats/subscribe-frames.ts';
import { createReader } from './create-reader.ts';
import { decodeStatus, Delivery } from './decode-message.ts';
import { headerValue, type MessageHeaders } from './message-headers.ts';

/** A message as a consumer delivers it. */
export interface ReadMessage {
  subject: string;
  seq: number;
  /** Milliseconds since the epoch. */
  time: number;
  /** The number of matching messages that were still undelivered when the server sent this one. */
  pending: number;
  headers: MessageHeaders;
  /** Empty if the reader asked only for headers. */
  data: Uint8Array;
}

export interface ReaderOptions {
  /**
   * Returns the current account session. A caller can override its `pick` to choose the connection that receives the
   * messages. May throw if the lab is not running.
   */
  account: () => Pick<AccountSession, 'api' | 'pick'>;
  stream: string;
  filter: string;
  from: keyof typeof POLICIES;
  headersOnly: boolean;
  onMessage(message: ReadMessage): void;
  /**
   * Called each time the consumer has been created. `pending` is the number of messages still to read, and `node` is
   * the consumer's leader. `how` is `anew` if the stream was recreated, so that the reader starts from the beginning.
   * `missed` is the range of sequences that the stream deleted before they could be read.
   */
  onOpen(open: {
    pending: number;
    node: string | null;
    how: 'first' | 'resumed' | 'anew';
    reason: string;
    missed: { from: number; to: number } | null;
  }): void;
  /**
   * Called when a problem keeps messages from arriving. The reader retries until it is closed. `isFinal` means that
   * only an outside action, such as recreating the stream, can solve the problem. Each final problem is reported only
   * once.
   */
  onProblem(error: JetlabError, isFinal: boolean): void;
}

const HEARTBEAT_NS = 2e9;
/** The consumer counts as lost after this time without a message, which is a little more than two heartbeats. */
const SILENCE_MS = 5_000;
const POLL_MS = 500;
const RETRY_MS = 500;
const REQUEST_MS = 4_000;
const CONNECTION_LOST = 'the connection was lost';
const POLICIES = { 'last-per-subject': 'last_per_subject', all: 'all', last: 'last', new: 'new' } as const;

/**
 * Reads a stream in order through its own consumer, until `close` is called. It never skips a message: after a gap in
 * the sequences, missed heartbeats or a lost connection, it creates a new consumer that starts after the last message
 * seen.
 *
 * It does not use the client library's ordered consumer. That one does not report its node, does not notice when the
 * stream is recreated, and is too slow for a list of a million keys.
 */
export class OrderedReader {
  readonly #options: ReaderOptions;
  readonly #end = new AbortController();
  /** The first sequence that the reader has not seen; `null` before the first message. */
  #next: number | null = null;
  #created: string | null = null;
  /**
   * Whether the list of the last message of each subject is still being read. A consumer that replaces a lost one then
   * begins that list again, because from a start sequence it would also deliver the older messages of each subject.
   */
  #isListing = false;

  constructor(options: ReaderOptions) {
    this.#options = options;
    void this.#run();
  }

  close(): void {
    this.#end.abort();
  }

  async #run(): Promise<void> {
    const { signal } = this.#end;
    let reason = '';
    let finalProblem = '';
    while (!signal.aborted) {
      try {
        reason = await this.#read(reason);
        finalProblem = '';
      } catch (thrown) {
        const error = translateClientError(thrown, {
          request: `reading ${this.#options.stream}`,
          stream: this.#options.stream,
        });
        if (signal.aborted) return;
        // Do not treat a missing stream as final right after a lost connection. A lab that restarts with empty storage
        // restores its streams only after its servers are back.
        const isMissing = isJetlabError(error, 'stream-not-found') && reason !== CONNECTION_LOST;
        const isFinal = isMissing || isJetlabError(error, 'invalid-config');
        if (error.message !== finalProblem) this.#options.onProblem(error, isFinal);
        finalProblem = isFinal ? error.message : '';
        reason = error.message;
      }
      await delay(RETRY_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  /** Reads with one consumer for as long as it works. Resolves with the reason why it stopped. */
  async #read(reason: string): Promise<string> {
    const { stream, filter, from, headersOnly } = this.#options;
    const account = this.#options.account();
    const { signal } = this.#end;
    const context = { request: `reading ${stream}`, stream, timeoutMs: REQUEST_MS };
    const info = await account.api.streamInfo(stream, context);
    const created = typeof info['created'] === 'string' ? info['created'] : '';
    const { first_seq: firstSeq, last_seq: lastSeq } = info.state;
    const isFirst = this.#created === null;
    const isAnew = !isFirst && this.#created !== created;
    this.#created = created;
    // With the deliver policy `new`, remember where the stream ends now. If the consumer is lost before its first
    // message, its replacement starts from there and misses nothing.
    if (isFirst && from === 'new') this.#next = lastSeq + 1;
    if (isAnew) this.#next = from === 'last-per-subject' ? null : 1;
    if (isFirst || isAnew) this.#isListing = from === 'last-per-subject';
    const missed =
      !isFirst && !isAnew && this.#next !== null && firstSeq > this.#next
        ? { from: this.#next, to: firstSeq - 1 }
        : null;

    const inbox = createInbox();
    const config = {
      deliver_subject: inbox,
      ack_policy: 'none',
      max_deliver: 1,
      filter_subject: filter,
      flow_control: true,
      idle_heartbeat: HEARTBEAT_NS,
      mem_storage: true,
      num_replicas: 1,
      inactive_threshold: 10e9,
      ...(headersOnly ? { headers_only: true } : {}),
      ...(this.#next === null || this.#isListing
        ? { deliver_policy: POLICIES[from] }
        : { deliver_policy: 'by_start_sequence', opt_start_seq: this.#next }),
    };
    const { name, node, pending } = await createReader(account, info, config, context);
    const how = isFirst ? 'first' : isAnew ? 'anew' : 'resumed';
    if (pending === 0) this.#isListing = false;
    this.#options.onOpen({ pending, node, how, reason, missed });
    if (from === 'last' && pending === 0) this.#next ??= lastSeq + 1;

    // The consumer sends nothing until its deliver subject has a subscriber. Subscribe on the node that leads the
    // consumer, which avoids a detour over a route.
    const connection = account.pick(context.request, [node]);
    const life = new ConsumerLife((subject) => connection.publish(subject));
    const onError = (error: Error): void => life.end(error.message);
    try {
      using frames = subscribeFrames(connection, inbox, { onFrame: this.#receiver(life), onError });
      return await life.over(signal, frames.subscription);
    } finally {
      if (!connection.isClosed()) connection.publish(apiSubjects.deleteConsumer(stream, name));
    }
  }

  /**
   * Returns the subscription's receiver of frames. One socket read can bring ten thousand messages, so they are queued and
   * handled over several event loop turns. Flow control requests wait in the same queue, which bounds its length.
   */
  #receiver(life: ConsumerLife): (frame: Frame) => void {
    let queue: Frame[] = [];
    let isDraining = false;
    const drain = async (): Promise<void> => {
      isDraining = true;
      while (queue.length > 0) {
        const batch = queue;
        queue = [];
        await forEachInTurns(batch, (frame) => life.isOver || this.#take(frame, life));
      }
      isDraining = false;
    };
    return (frame) => {
      life.hasReceived = true;
      queue.push(frame);
      if (!isDraining) drain().catch((thrown: unknown) => life.end(String(thrown)));
    };
  }

  #take(frame: Frame, life: ConsumerLife): void {
    const ack = readAckSubject(frame.reply ?? undefined);
    if (ack === null) {
      life.control(frame);
      return;
    }
    // A list that began again may lose messages before the first new one, because the reader has seen them.
    const next = this.#isListing ? (this.#next ?? 0) : 0;
    if (ack.consumerSeq !== life.delivered + 1 && ack.streamSeq > next) {
      life.end(`message ${life.delivered + 1} did not arrive`);
      return;
    }
    life.delivered = ack.consumerSeq;
    if (ack.pending === 0) this.#isListing = false;
    if (ack.streamSeq < next) {
      // The rest of the list was deleted. The next consumer reports that nothing is pending.
      if (ack.pending === 0) life.end('the list is complete');
      return;
    }
    this.#next = ack.streamSeq + 1;
    const { subject, seq, headers, data } = new Delivery(frame, ack).decode();
    this.#options.onMessage({ subject, seq, time: Math.floor(ack.storedAt), pending: ack.pending, headers, data });
  }
}

/** Tracks the state of the reader's current consumer, from its creation until it is lost. */
class ConsumerLife {
  delivered = 0;
  hasReceived = false;
  readonly #ended = Promise.withResolvers<string>();
  isOver = false;
  readonly #publish: (subject: string) => void;

  constructor(publish: (subject: string) => void) {
    this.#publish = publish;
  }

  /** Handles flow control requests and heartbeats, which have status 100. Any other status ends the consumer. */
  control(frame: Frame): void {
    const { code, description, headers } = decodeStatus(frame);
    if (code !== 100) return this.end(description || 'an unknown message');
    if (frame.reply !== null) return this.#publish(frame.reply);
    const stalled = headerValue(headers, 'Nats-Consumer-Stalled');
    const last = Number(headerValue(headers, 'Nats-Last-Consumer'));
    if (last > this.delivered) return this.end(`message ${this.delivered + 1} did not arrive`);
    if (stalled) this.#publish(stalled);
  }

  end(reason: string): void {
    this.isOver = true;
    this.#ended.resolve(reason);
  }

  async over(signal: AbortSignal, subscription: Subscription): Promise<string> {
    let receivedAt = performance.now();
    const timer = setInterval(() => {
      if (subscription.isClosed()) this.end(CONNECTION_LOST);
      if (this.hasReceived) [this.hasReceived, receivedAt] = [false, performance.now()];
      if (performance.now() - receivedAt > SILENCE_MS) this.end('no heartbeat came');
    }, POLL_MS);
    const stop = () => this.end('closed');
    signal.addEventListener('abort', stop, { once: true });
    if (signal.aborted) stop();
    try {
      return await this.#ended.promise;
    } finally {
      clearInterval(timer);
      signal.removeEventListener('abort', stop);
    }
  }
}
