import { headers as createHeaders, type Msg, type NatsConnection } from '@nats-io/nats-core';
import { AckGaps, Outbox, readAnswer, type Ended } from '#broker/cluster/load/index.ts';
import type { Stop } from '#features/design/model/system/message-routes.ts';
import type { PublishError } from '../../model/explain-loss.ts';
import type { Counter } from '../../model/ledger/flow-meter.ts';
import type { Ledger } from '../../model/ledger/ledger.ts';
import type { Publication } from '../../model/plan.ts';
import type { PlayedStream } from '../../model/status.ts';
import { OpenRequests } from '../../model/timing/open-requests.ts';
import type { Origin } from '../../model/timing/origin.ts';
import type { Composed } from './compose.ts';
import { CAUSE_HEADER, ERROR_HEADER, FOLLOWED_MARK, ID_HEADER } from './protocol.ts';

/** The maximum number of unacked messages per stream. At this limit, the stream's publishers send no new messages. */
const MAX_UNACKED = 2_000;
/** Handlers wait while so much was sent since the last tick, or waits for acks. */
const ROOM = { messages: 20_000, bytes: 100_000_000 };
const MIN_GAP_MS = 1_000;
/**
 * The error codes that report a temporary condition, and so do not mean that the stream refuses the message. They stand
 * for: no responders; JetStream is not available or not enabled yet; an earlier attempt is still in process.
 */
const NO_REFUSAL = new Set([503, 10008, 10039, 10076, 10158]);
/** The token of a reply subject that tells the reply to a request from the ack of a stream. */
const REPLY = 'reply';
const TOO_LARGE = { isRefusal: true, text: 'the message is larger than max_payload of the server' };

/** What the sender needs of an instance. */
export interface Client {
  readonly connection: NatsConnection;
  readonly inbox: string;
  readonly isLeaving: boolean;
}

/** What the sender needs of a stand-in. */
interface Publisher {
  readonly sent: Counter;
  readonly isActive: boolean;
  unacked: number;
  nextInstance(): Client | undefined;
}

/** A message that a stand-in sends. */
export interface Sending {
  standIn: Publisher;
  instance: Client;
  publication: Publication;
  id: number;
  message: Composed;
  origin?: Origin | null;
  /** Called once: when the ack or the reply has come or has failed to, and at once if neither is due. */
  onEnd?: (isDone: boolean) => void;
}

interface Unacked {
  sending: Sending;
  stops: Stop[];
  /** The last error with which an attempt was answered. */
  error: PublishError | null;
  /**
   * The state of the stream's ledger when the message was first sent. It is used to detect that the stream has
   * restarted its sequences.
   */
  before: { lastSeq: number; generation: number };
}

/** The publishes to one stream that wait for their acks. */
interface Queue {
  number: number;
  stream: string;
  outbox: Outbox;
  unacked: Map<number, Unacked>;
  gaps: AckGaps;
  lastGap: PlayedStream['lastGap'];
}

type Attempt = Ended['message'];

/**
 * Publishes the messages of all stand-ins. A message for a stream gets a `Nats-Msg-Id`, and is retried if no ack
 * arrives. Any other message is sent once.
 */
export class Sender {
  readonly requests: OpenRequests;
  /** How many first messages wait for their ack. */
  unackedFirst = 0;
  /** Once set, handlers send nothing more. */
  isClosed = false;
  #sinceTick = { messages: 0, bytes: 0 };
  #unackedBytes = 0;
  readonly #ledger: Ledger;
  readonly #queues: Queue[] = [];
  readonly #byStream = new Map<string, Queue>();

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
    this.requests = new OpenRequests(ledger);
  }

  get unacked(): number {
    return this.#queues.reduce((sum, { outbox }) => sum + outbox.inFlight, 0);
  }

  /** Whether some stream still acks, but more slowly than its publishers send. */
  get isOverloaded(): boolean {
    const now = epochNow();
    return this.#queues.some(({ outbox, gaps }) => outbox.inFlight > MAX_UNACKED / 2 && gaps.openGap(now) === null);
  }

  /** Whether a handler may send its outputs now. Without this limit, a backlog would multiply all at once. */
  get hasRoom(): boolean {
    const { messages, bytes } = this.#sinceTick;
    return !this.isClosed && messages + this.unacked < ROOM.messages && bytes + this.#unackedBytes < ROOM.bytes;
  }

  isFull(stream: string | null): boolean {
    return stream !== null && (this.#byStream.get(stream)?.outbox.inFlight ?? 0) >= MAX_UNACKED;
  }

  lastGapOf(stream: string): PlayedStream['lastGap'] {
    const queue = this.#byStream.get(stream);
    const open = queue?.gaps.openGap(epochNow());
    if (!open || open.lengthMs < MIN_GAP_MS) return queue?.lastGap ?? null;
    return { startedAt: open.startedAt, ms: open.lengthMs, isOver: false };
  }

  /** Publishes a message. Returns the name of the stream that must ack it; `null` if no ack is expected. */
  send(sending: Sending, now: number): string | null {
    const { standIn, instance, publication, id, message, origin, onEnd } = sending;
    const ledger = this.#ledger;
    const stops = ledger.send(id, message.subject, now, origin);
    standIn.sent.total += 1;
    this.#sinceTick.messages += 1;
    this.#sinceTick.bytes += publication.size;

    const tracked = ledger.streams.get(stops[0]?.stream ?? '');
    if (tracked === undefined || tracked.stream.config['no_ack'] === true) {
      const reply = publication.kind === 'request' ? `${instance.inbox}.${REPLY}.${id}` : undefined;
      const isSent = this.#publish(instance, id, message, reply, false);
      ledger.published(id, stops, isSent ? 'unknown' : 'failed', now, isSent ? null : TOO_LARGE);
      if (!isSent || reply === undefined) onEnd?.(isSent);
      else this.requests.add(publication, id, { sentAt: now, isWanted: () => !instance.isLeaving, onEnd });
      return null;
    }

    const queue = this.#queueOf(tracked.stream.name);
    const attempt = queue.outbox.take(now);
    const { lastSeq, generation } = tracked;
    queue.unacked.set(attempt.seq, { sending, stops, error: null, before: { lastSeq, generation } });
    standIn.unacked += 1;
    this.#unackedBytes += publication.size;
    if (!publication.isCaused) this.unackedFirst += 1;
    queue.gaps.expect(epochNow());
    this.#attempt(queue, attempt, instance, now);
    return queue.stream;
  }

  /**
   * Handles the reply to a request, or that of a stream to a publish. The first argument has the last tokens of the reply subject: the numbers of
   * the queue, the message and the attempt.
   */
  onReply([number, seq, attempt]: string[], reply: Msg): void {
    const now = performance.now();
    if (number === REPLY) {
      const isError = reply.headers !== undefined && (reply.headers.hasError || reply.headers.has(ERROR_HEADER));
      return this.requests.replied(Number(seq), isError, now);
    }
    const queue = this.#queues[Number(number)];
    if (queue === undefined) return;
    const answer = readAnswer(reply.headers?.code ?? 0, reply.data);
    const unacked = queue.unacked.get(Number(seq));
    if (unacked && answer.kind !== 'ack' && answer.code !== undefined)
      unacked.error = { isRefusal: !NO_REFUSAL.has(answer.code), text: answer.text };
    this.#end(queue, queue.outbox.answered(Number(seq), Number(attempt), answer, now), now);
  }

  /** Resends the messages whose retry is due, and gives up those that have waited too long for an ack. */
  tick(now: number): void {
    this.#sinceTick = { messages: 0, bytes: 0 };
    for (const queue of this.#queues) {
      queue.gaps.tick(epochNow());
      if (queue.outbox.inFlight === 0) continue;
      for (const ended of queue.outbox.expire(now)) this.#end(queue, ended, now);
      for (const attempt of queue.outbox.due(now)) {
        const { standIn, message } = queue.unacked.get(attempt.seq)?.sending ?? {};
        const instance = standIn?.nextInstance();
        const subject = message && this.#ledger.routes.mapped(message.subject);
        const isStillStored = subject && this.#ledger.routes.stops(subject)[0]?.stream === queue.stream;
        if (instance && isStillStored) this.#attempt(queue, attempt, instance, now);
        else if (!standIn?.isActive || !isStillStored) this.#abandon(queue, attempt, now);
      }
    }
  }

  giveUp(now: number): void {
    for (const queue of this.#queues) for (const ended of queue.outbox.giveUp(now)) this.#end(queue, ended, now);
  }

  #attempt(queue: Queue, attempt: Attempt, instance: Client, now: number): void {
    const unacked = queue.unacked.get(attempt.seq);
    if (unacked === undefined) return;
    const reply = `${instance.inbox}.${queue.number}.${attempt.seq}.${attempt.attempts + 1}`;
    if (this.#publish(instance, unacked.sending.id, unacked.sending.message, reply, true))
      queue.outbox.attempted(attempt, now);
    else {
      unacked.error = TOO_LARGE;
      this.#abandon(queue, attempt, now);
    }
  }

  /** Gives up a message as if the server had permanently refused it. */
  #abandon(queue: Queue, attempt: Attempt, now: number): void {
    queue.outbox.attempted(attempt, now);
    const answer = { kind: 'not-stored', retry: false, code: 0, text: '' } as const;
    this.#end(queue, queue.outbox.answered(attempt.seq, attempt.attempts, answer, now), now);
  }

  /** Publishes a message. Returns false if the client library refuses it as larger than the server allows. */
  #publish(
    { connection }: Client,
    id: number,
    message: Composed,
    reply: string | undefined,
    isAcked: boolean,
  ): boolean {
    const headers = createHeaders();
    try {
      if (message.chunk) {
        headers.set('Nats-Rollup', 'sub');
        connection.publish(message.chunk.subject, message.chunk.payload, { headers });
      }
      headers.set(ID_HEADER, message.traceparent ? `${id}${FOLLOWED_MARK}` : String(id));
      if (message.traceparent) headers.set('traceparent', message.traceparent);
      if (message.cause) headers.set(CAUSE_HEADER, message.cause);
      if (isAcked) headers.set('Nats-Msg-Id', String(id));
      connection.publish(message.subject, message.payload, { headers, ...(reply && { reply }) });
      return true;
    } catch {
      return false;
    }
  }

  #end(queue: Queue, ended: Ended | null, now: number): void {
    const unacked = ended && queue.unacked.get(ended.message.seq);
    if (!ended || !unacked) return;
    const { sending, stops, error, before } = unacked;
    const { id, standIn, publication, onEnd } = sending;
    queue.unacked.delete(ended.message.seq);
    standIn.unacked -= 1;
    this.#unackedBytes -= publication.size;
    if (!publication.isCaused) this.unackedFirst -= 1;
    const { ack, outcome } = ended;
    if (ack !== null || error?.isRefusal || queue.outbox.inFlight === 0) {
      const { gap } = queue.gaps.acked(epochNow(), queue.outbox.inFlight) ?? {};
      if (gap && gap.lengthMs >= MIN_GAP_MS)
        queue.lastGap = { startedAt: gap.startedAt, ms: gap.lengthMs, isOver: true };
    }
    const tracked = this.#ledger.streams.get(queue.stream);
    // If the ack has a sequence that was already in use before the publish, the stream has lost its messages and
    // restarted its numbering.
    if (ack && ack.sequence <= before.lastSeq && tracked?.generation === before.generation) tracked.restart(now);
    if (ack) this.#ledger.published(id, stops, ack.sequence, now);
    else this.#ledger.published(id, stops, outcome === 'indeterminate' ? 'unknown' : 'failed', now, error);
    onEnd?.(ack !== null);
  }

  #queueOf(stream: string): Queue {
    const known = this.#byStream.get(stream);
    if (known !== undefined) return known;
    const number = this.#queues.length;
    const queue = { number, stream, outbox: new Outbox(), unacked: new Map(), gaps: new AckGaps(), lastGap: null };
    this.#queues.push(queue);
    this.#byStream.set(stream, queue);
    return queue;
  }
}

function epochNow(): number {
  return performance.timeOrigin + performance.now();
}
