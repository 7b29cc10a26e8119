import { createInbox, type NatsConnection } from '@nats-io/transport-node';
import { readAckSubject } from '#basics/nats/ack-subject.ts';
import { apiSubjects } from '#basics/nats/api-subjects.ts';
import { subscribeFrames } from '#platform/nats/subscribe-frames.ts';
import { createReader } from '../create-reader.ts';
import { Delivery } from '../decode-message.ts';
import type { BatchLimits, RawMessage, Servers } from '../stored-message.ts';
import type { Range } from './require-whole.ts';

/** The leader answers for fewer messages sooner than a consumer is made. */
const MIN_MESSAGES = 1_000;
/** How many consumers in a row may deliver nothing, before no further one is made. */
const MAX_FAILURES = 3;
const SILENCE_MS = 3_000;
const CONFIG = {
  ack_policy: 'none',
  deliver_policy: 'by_start_sequence',
  mem_storage: true,
  num_replicas: 1,
  inactive_threshold: 30e9,
};

interface Reader {
  name: string;
  connection: NatsConnection;
  delivered: number;
  /** Whether it has lost a message or its connection, so that its position is not known. */
  isBroken: boolean;
}

/**
 * Reads a range through a temporary pull consumer, where direct gets give no batches. It serves only streams with
 * retention by limits, because on the others a consumer removes messages. Nor does it take one of `max_consumers`.
 */
export class RangeConsumer implements Disposable {
  readonly #servers: Servers;
  readonly #range: Range;
  readonly #limits: BatchLimits;
  #reader: Reader | null = null;
  #failures = 0;
  #isClosed = false;

  constructor(servers: Servers, range: Range, limits: BatchLimits) {
    this.#servers = servers;
    this.#range = range;
    this.#limits = limits;
  }

  get isInUse(): boolean {
    return this.#reader !== null;
  }

  /**
   * Reads the next messages without a hole. `from` must follow the last message that this has returned. Returns `null`
   * if the leader must be asked: the stream or the login allows no consumer, it has failed, or it has no more messages.
   */
  async read(from: number): Promise<RawMessage[] | null> {
    if (this.#isClosed || this.#failures >= MAX_FAILURES) return null;
    let messages: RawMessage[] = [];
    try {
      this.#reader ??= await this.#create(from);
      if (this.#reader !== null) messages = await this.#pull(this.#reader);
    } catch {
      // The leader's answer will name the cause, if that concerns it too.
    }
    this.#failures = messages.length === 0 ? this.#failures + 1 : 0;
    if (messages.length === 0 || this.#reader?.isBroken || this.#isClosed) this.#drop();
    return messages.length === 0 ? null : messages;
  }

  [Symbol.dispose](): void {
    this.#isClosed = true;
    this.#drop();
  }

  async #create(from: number): Promise<Reader | null> {
    const { stream, subject, to } = this.#range;
    if (to - from < MIN_MESSAGES) return null;
    const context = { request: `reading ${stream}`, stream, timeoutMs: SILENCE_MS };
    const info = await this.#servers.api.streamInfo(stream, context);
    if (info.config['retention'] !== 'limits' || Number(info.config['max_consumers']) > 0) return null;
    const config = { ...CONFIG, opt_start_seq: Math.max(1, from), filter_subject: subject ?? '' };
    const { name, node } = await createReader(this.#servers, info, config, context);
    return { name, connection: this.#servers.pick(context.request, [node]), delivered: 0, isBroken: false };
  }

  async #pull(reader: Reader): Promise<RawMessage[]> {
    const { count, maxBytes } = this.#limits;
    const messages: RawMessage[] = [];
    const { promise, resolve } = Promise.withResolvers<void>();
    const inbox = createInbox();
    using _frames = subscribeFrames(reader.connection, inbox, {
      onFrame(frame) {
        const ack = readAckSubject(frame.reply ?? undefined);
        // A status ends a pull that is not full. If a message before it was lost, the next pull shows that.
        if (ack === null) return resolve();
        reader.isBroken ||= ack.consumerSeq !== reader.delivered + 1;
        if (reader.isBroken) return resolve();
        reader.delivered = ack.consumerSeq;
        if (messages.push(new Delivery(frame, ack)) === count) resolve();
      },
      onError() {
        reader.isBroken = true;
        resolve();
      },
    });
    let received = 0;
    const watchdog = setInterval(() => {
      if (received === messages.length) {
        reader.isBroken = true;
        resolve();
      }
      received = messages.length;
    }, SILENCE_MS);
    try {
      const request = JSON.stringify({ batch: count, max_bytes: maxBytes, no_wait: true });
      reader.connection.publish(apiSubjects.nextMessage(this.#range.stream, reader.name), request, { reply: inbox });
      await promise;
      return messages;
    } finally {
      clearInterval(watchdog);
    }
  }

  #drop(): void {
    const reader = this.#reader;
    this.#reader = null;
    if (reader === null || reader.connection.isClosed() || reader.connection.isDraining()) return;
    reader.connection.publish(apiSubjects.deleteConsumer(this.#range.stream, reader.name));
  }
}
