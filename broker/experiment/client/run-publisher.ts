import { headers } from '@nats-io/nats-core';
import { seededRandom } from '#basics/seeded-random.ts';
import { isNodeName } from '#broker/cluster/lab/model/node-name.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import {
  Outbox,
  Pacer,
  Publisher,
  sliceOf,
  type Answer,
  type Ended,
  type PublisherOptions,
} from '#broker/cluster/load/index.ts';
import { hashOf } from '../history/hash.ts';
import { NO_ID, type OperationLog } from '../history/operations.ts';
import type { PublishResult } from '../history/outcome.ts';
import { ID_HEADER, OPERATION_HEADER, type Identities } from './identity.ts';
import type { PublisherFigures, PublisherJob } from './protocol.ts';
import type { RunClock } from './run-clock.ts';

const LETTERS = 'abcdefghijklmnopqrstuvwxyz0123456789';

/**
 * Returns a function that creates the payloads of one publisher. Each payload is different: it has the publisher's name
 * and the message number as text, and is padded to `size` bytes with random letters and digits. The same seed and
 * number give the same bytes.
 */
function bodiesOf(publisher: string, seed: number, size: number): (number: number) => Uint8Array {
  const random = seededRandom(seed);
  const filler = Buffer.from(
    Array.from({ length: size + LETTERS.length }, () => LETTERS[Math.floor(random() * LETTERS.length)]).join(''),
  );
  return (number) => {
    const body = Buffer.allocUnsafe(size);
    const written = body.write(`${publisher} #${number} `, 'latin1');
    filler.copy(body, written, number % LETTERS.length, (number % LETTERS.length) + size - written);
    return body;
  };
}

export interface RunPublisherOptions {
  job: PublisherJob;
  urls: readonly string[];
  runId: string;
  identities: Identities;
  log: OperationLog;
  clock: RunClock;
  onTaken(at: number): void;
  /**
   * Called when an ack arrives, `latencyMs` after the publisher created the message. `waiting` is how many messages
   * still wait for their ack.
   */
  onAck(latencyMs: number, at: number, waiting: number, isDuplicate: boolean): void;
  /** Called when the publisher connects to a node, and with `null` when it has no connection. */
  onNode(node: NodeName | null): void;
  onRepeated(ended: number, duplicates: number): void;
}

/**
 * One publisher of an experiment. Each message is recorded in the `OperationLog` when it is created, and gets exactly
 * one outcome there. The `Pacer` decides when a message is due, the `Publisher` sends it, and the `Outbox` tracks it
 * until it has its outcome.
 */
export class RunPublisher {
  readonly #options: RunPublisherOptions;
  readonly #outbox: Outbox;
  readonly #bodyOf: (number: number) => Uint8Array;
  readonly #pacer: Pacer;
  /** Maps the number of a message to its row in the operation log. */
  readonly #rows: number[] = [];
  /** For each message that deliberately reuses a Nats-Msg-Id: maps its number to the number in that id. */
  readonly #borrowed = new Map<number, number>();
  readonly #ackedNumbers: number[] = [];
  readonly #headers = headers();
  readonly #drained = Promise.withResolvers<void>();
  #connection: Publisher | null = null;
  #connections = 0;
  #node: NodeName | null = null;
  #timer: NodeJS.Timeout | undefined;
  #at: 'running' | 'draining' | 'ended' = 'running';
  #lastAckAt: number | null = null;
  #ackedSentAt: number | null = null;
  #retriedThenAcked = 0;
  #repeated = { ended: 0, duplicates: 0 };

  constructor(options: RunPublisherOptions) {
    const { job, clock } = options;
    this.#options = options;
    this.#outbox = new Outbox({ attemptMs: job.attempt, timeoutMs: job.patience, retries: job.retries });
    this.#bodyOf = bodiesOf(job.name, job.seed, job.size);
    this.#pacer = new Pacer(job.rate, clock());
  }

  get figures(): PublisherFigures {
    const { acked, inFlight } = this.#outbox.counts;
    return {
      node: this.#node,
      acked,
      waiting: inFlight,
      retriedThenAcked: this.#retriedThenAcked,
      lastAckAt: this.#lastAckAt,
      ackedSentAt: this.#ackedSentAt,
    };
  }

  /** Connects, and then starts publishing. */
  async start(): Promise<void> {
    this.#connection = await Publisher.open(this.#connectionOptions(), {
      onAnswer: (seq, attempt, answer) => this.#onAnswer(seq, attempt, answer),
      onUp: (serverName) => this.#up(serverName),
      onDown: () => this.#down(),
      onClosed: () => this.#down(),
    });
    if (this.#at === 'ended') return this.#connection.close();
    this.#pacer.restart(this.#options.clock());
    this.#timer = setInterval(() => this.#tick(), sliceOf(this.#options.job.rate));
  }

  /**
   * Stops creating messages. Resolves when every message has its outcome, which takes at most the publisher's
   * `patience`, the time for which it retries a message.
   */
  async stop(): Promise<void> {
    if (this.#at === 'running') this.#at = 'draining';
    if (this.#timer === undefined) this.#end();
    this.#endIfDrained();
    await this.#drained.promise;
    await this.#connection?.close();
  }

  /** Publishes up to `count` new messages that reuse the Nats-Msg-Ids of acked messages, beginning with the oldest. */
  repeat(count: number): void {
    this.#repeated = { ended: 0, duplicates: 0 };
    for (const idNumber of this.#ackedNumbers.slice(0, count)) {
      this.#borrowed.set(this.#rows.length, idNumber);
      this.#take(this.#options.clock());
    }
  }

  #connectionOptions(): PublisherOptions {
    const { job, runId, urls } = this.#options;
    return {
      name: `jetlab-experiment-${job.name}`,
      inbox: `_INBOX.jetlab.${runId}.${job.index}`,
      urls,
      login: job.login,
      compose: (seq) => this.#compose(seq - 1),
    };
  }

  #tick(): void {
    const now = this.#options.clock();
    for (const ended of this.#outbox.expire(now)) this.#ended(ended, now);
    if (this.#at === 'running') {
      const due = this.#pacer.take(now, this.#options.job.window - this.#outbox.inFlight);
      for (let i = 0; i < due; i += 1) this.#take(now);
    }
    this.#sendDue(now);
    this.#endIfDrained();
  }

  #take(now: number): void {
    const { job, log } = this.#options;
    const { seq } = this.#outbox.take(now);
    const number = seq - 1;
    const taken = {
      publisher: job.index,
      number,
      idNumber: this.#idNumberOf(number),
      subject: job.subjects[number % job.subjects.length] ?? 0,
      hash: hashOf(this.#bodyOf(number)),
    };
    this.#rows.push(log.begin(taken, now));
    this.#options.onTaken(now);
  }

  #sendDue(now: number): void {
    if (this.#node === null || !this.#connection) return;
    for (const message of this.#outbox.due(now)) {
      this.#outbox.attempted(message, now);
      this.#options.log.attempted(this.#rowOf(message.seq), this.#connections);
      try {
        this.#connection.publish(message.seq, message.attempts);
      } catch (error) {
        const text = error instanceof Error ? error.message : String(error);
        this.#onAnswer(message.seq, message.attempts, { kind: 'not-stored', retry: false, code: 0, text });
      }
    }
  }

  #compose(number: number): ReturnType<PublisherOptions['compose']> {
    const { job, identities } = this.#options;
    const idNumber = this.#idNumberOf(number);
    if (idNumber !== NO_ID) this.#headers.set(ID_HEADER, identities.idOf(job.index, idNumber));
    if (idNumber === number) this.#headers.delete(OPERATION_HEADER);
    else this.#headers.set(OPERATION_HEADER, identities.operationOf(job.index, number));
    const subject = job.subjectTexts[number % job.subjectTexts.length] ?? '';
    return { subject, payload: this.#bodyOf(number), headers: this.#headers };
  }

  #idNumberOf(number: number): number {
    return this.#borrowed.get(number) ?? (this.#options.job.ids === 'none' ? NO_ID : number);
  }

  #onAnswer(seq: number, attempt: number, answer: Answer): void {
    const now = this.#options.clock();
    const ended = this.#outbox.answered(seq, attempt, answer, now);
    if (ended) this.#ended(ended, now);
    if (ended && this.#at === 'running' && this.#options.job.window === 1) this.#tick();
  }

  #ended(ended: Ended, now: number): void {
    const number = ended.message.seq - 1;
    this.#options.log.end(this.#rowOf(ended.message.seq), outcomeOf(ended), now);
    if (this.#borrowed.has(number)) {
      this.#repeated.ended += ended.ack ? 1 : 0;
      this.#repeated.duplicates += ended.ack?.duplicate ? 1 : 0;
      this.#options.onRepeated(this.#repeated.ended, this.#repeated.duplicates);
    }
    if (!ended.ack) return;
    if (this.#ackedNumbers.length < MAX_REPEATED) this.#ackedNumbers.push(number);
    this.#lastAckAt = now;
    this.#ackedSentAt = Math.max(this.#ackedSentAt ?? 0, ended.message.sentAt ?? 0);
    if (ended.message.attempts > 1) this.#retriedThenAcked += 1;
    this.#options.onAck(now - ended.message.takenAt, now, this.#outbox.inFlight, ended.ack.duplicate);
  }

  #up(serverName: string): void {
    this.#connections += 1;
    this.#node = isNodeName(serverName) ? serverName : null;
    this.#options.onNode(this.#node);
  }

  #down(): void {
    // A disconnect after the publisher has finished is not recorded, because the publisher closed the connection
    // itself.
    if (this.#node === null || this.#at === 'ended') return;
    this.#node = null;
    this.#outbox.disconnected(this.#options.clock());
    this.#options.onNode(null);
  }

  #endIfDrained(): void {
    if (this.#at === 'draining' && this.#outbox.inFlight === 0) this.#end();
  }

  #end(): void {
    this.#at = 'ended';
    clearInterval(this.#timer);
    this.#drained.resolve();
  }

  #rowOf(seq: number): number {
    return this.#rows[seq - 1] ?? -1;
  }
}

/** The largest `count` of a `publisher.repeat` fault. */
const MAX_REPEATED = 1_000;

function outcomeOf({ outcome, ack, message: { trouble } }: Ended): PublishResult {
  if (ack) return { kind: 'acked', stream: ack.stream, sequence: ack.sequence, duplicate: ack.duplicate };
  const reason = trouble?.text ?? 'No connection to send it on';
  if (outcome === 'failed') return { kind: 'refused', code: trouble?.code ?? 0, reason };
  return { kind: 'indeterminate', reason };
}
