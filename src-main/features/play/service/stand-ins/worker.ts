import { headers, type Msg } from '@nats-io/transport-node';
import type { Ledger } from '#features/play/model/ledger/ledger.ts';
import type { LineLedger } from '#features/play/model/ledger/line-ledger.ts';
import type { PlanHandler, PlanOutput } from '#features/play/model/plan.ts';
import type { Knobs } from '#features/play/model/status.ts';
import type { Attempt, Timings } from '#features/play/model/timing/timings.ts';
import { causeOf, type Cause, type Handlers, type Match } from './handlers.ts';
import { ERROR_HEADER, STAND_IN_ACK_HEADER } from './protocol.ts';
import type { Client, Sender, Sending } from './sender.ts';

/*
 *     waits ──► requests ──► work ──► outputs ──► their acks ──► ack, or reply
 *                  └──────────┴──────────────────────┴─────────► nak, or error
 *               └─ takes a slot ─┘
 */

const NAK = `-NAK ${JSON.stringify({ delay: 500e6 })}`;
/** A worker begins nothing new while so many of its messages wait for the acks of their outputs. */
const MAX_UNCONFIRMED = 1_000;
/** Timers are late. A worker makes up for this much, so that it handles as many messages as its work time allows. */
const CATCH_UP_MS = 100;

const ACK_HEADERS = headers();
ACK_HEADERS.set(STAND_IN_ACK_HEADER, 'true');
const ERROR_HEADERS = headers();
ERROR_HEADERS.set(ERROR_HEADER, 'the stand-in failed');
ERROR_HEADERS.set(`${ERROR_HEADER}-Code`, '500');

/** What an instance and its worker need of their stand-in. */
export interface Owner {
  readonly name: string;
  readonly knobs: Knobs;
  /** The knobs that the user has set. */
  readonly set: Partial<Knobs>;
  readonly handlers: Handlers;
  readonly ledger: Ledger;
  readonly timings: Timings;
  readonly sender: Sender;
  onHandled(): void;
  sendOutput(
    handler: PlanHandler,
    output: PlanOutput,
    cause: Cause,
    sending: Pick<Sending, 'instance' | 'origin' | 'onEnd'>,
    now: number,
  ): void;
}

type Instance = Client & { work(now: number): void };

/** A message that an instance has received. */
export interface Delivery {
  line: LineLedger;
  id: number | null;
  message: Msg;
  arrivedAt: number;
  /** The consumer's delivery count for the message; 0 for core NATS. */
  delivery: number;
}

interface Job extends Delivery, Attempt {
  match: Match | null;
  /** Whether the ledger still waits for the message. If not, it is a repeat, or no stand-in has sent it. */
  isNew: boolean;
  /** When its work began; `null` while it waits for a reply. */
  workFrom: number | null;
}

/** Handles the messages of one instance. Its lines take turns, so that a busy one does not starve the others. */
export class Worker {
  /** While frozen, it keeps its messages, but begins and finishes none. */
  isFrozen = false;
  /** How many messages it has that it has not finished working on. */
  held = 0;
  /** How long a message has lately taken a slot; `null` before the first. */
  usualMs: number | null = null;
  readonly #standIn: Owner;
  readonly #instance: Instance;
  /** The line whose turn it is comes first. */
  readonly #queues = new Map<LineLedger, Delivery[]>();
  readonly #heldOn = new Map<LineLedger, number>();
  readonly #running = new Set<Job>();
  readonly #unconfirmed = new Set<Job>();
  /** When each free slot finished its last job. */
  readonly #freedAt: number[] = [];
  #dueAt = Infinity;
  #timer: NodeJS.Timeout | undefined;

  constructor(standIn: Owner, instance: Instance) {
    this.#standIn = standIn;
    this.#instance = instance;
  }

  /** Whether all outputs that it has sent have their acks. */
  get isSettled(): boolean {
    return this.#unconfirmed.size === 0;
  }

  heldOn(line: LineLedger): number {
    return this.#heldOn.get(line) ?? 0;
  }

  add(delivery: Delivery): void {
    const queue = this.#queues.get(delivery.line);
    if (queue === undefined) this.#queues.set(delivery.line, [delivery]);
    else queue.push(delivery);
    this.#count(delivery.line, 1);
    if (!this.isFrozen) this.#begin(delivery.arrivedAt);
  }

  /** Finishes the jobs whose work time has passed, and begins the next. */
  work(now: number): void {
    if (this.isFrozen) return;
    clearTimeout(this.#timer);
    this.#dueAt = Infinity;
    // Jobs that begin meanwhile are visited too.
    for (const job of this.#running) if (this.#finishIfDue(job, now)) this.#begin(now);
    this.#begin(now);
  }

  /** Gives up the messages that it has not finished working on. */
  drop(): void {
    const { ledger, timings } = this.#standIn;
    this.isFrozen = true;
    for (const job of this.#running) if (job.isNew) timings.stageOf(job.line).inWork -= 1;
    for (const { line, id, delivery } of [...this.#running, ...[...this.#queues.values()].flat()]) {
      if (id !== null) ledger.dropped(line, id, delivery === 0 ? 'not-subscribed' : null);
    }
    this.#running.clear();
    this.#queues.clear();
  }

  #begin(now: number): void {
    const { knobs, ledger, timings, handlers } = this.#standIn;
    while (this.#running.size < knobs.concurrency && this.#unconfirmed.size < MAX_UNCONFIRMED) {
      const next = this.#next();
      if (next === undefined) return;
      const { line, id, message, arrivedAt, delivery } = next;
      const waiting = id === null ? undefined : line.waiting.get(id);
      const match = handlers.match(
        line.line,
        message.subject,
        id === null ? undefined : ledger.publicationOf(id)?.name,
      );
      const startedAt = Math.max(arrivedAt, this.#freedAt.shift() ?? now, now - CATCH_UP_MS);
      const job: Job = {
        line,
        id,
        message,
        arrivedAt,
        delivery,
        match,
        hasHandler: match !== null,
        startedAt,
        sentAt: waiting?.expectedAt ?? arrivedAt,
        origin: id === null || waiting === undefined ? null : timings.originOf(id, waiting),
        isNew: waiting !== undefined,
        workFrom: null,
      };
      this.#running.add(job);
      if (job.isNew) timings.stageOf(line).inWork += 1;
      this.#ask(job, handlers.due(match?.handler.requests ?? []), startedAt, now);
    }
  }

  #next(): Delivery | undefined {
    for (const [line, queue] of this.#queues) {
      if (this.#queues.size > 1 || queue.length === 1) this.#queues.delete(line);
      if (queue.length > 1) this.#queues.set(line, queue);
      return queue.shift();
    }
    return undefined;
  }

  /** Sends the requests of a job one after the other, and then begins its work. */
  #ask(job: Job, [request, ...others]: readonly PlanOutput[], from: number, now: number): void {
    if (request === undefined) {
      job.workFrom = from;
      if (!this.isFrozen) this.#finishIfDue(job, now);
      return;
    }
    const onEnd = (isAnswered: boolean): void => {
      if (!this.#running.has(job)) return;
      const at = performance.now();
      if (isAnswered) this.#ask(job, others, at, at);
      else {
        this.#free(job, at, false);
        this.#settle(job, false, at);
      }
      if (!this.isFrozen) this.#begin(at);
    };
    // A request that cannot be sent ends at once, and must not begin the next job from within this one.
    this.#send(job, request, true, now, (isAnswered) => queueMicrotask(() => onEnd(isAnswered)));
  }

  #finishIfDue(job: Job, now: number): boolean {
    if (job.workFrom === null) return false;
    const { knobs, handlers, timings, name } = this.#standIn;
    const { handler } = job.match ?? {};
    const dueAt = job.workFrom + handlers.scaled(handler, 'workMs', knobs.handleMs);
    if (dueAt > now) return this.#wakeAt(dueAt, now);
    if (handler?.results.length && !this.#standIn.sender.hasRoom) return false;

    const hasFailed = Math.random() < handlers.scaled(handler, 'failShare', knobs.failShare);
    this.#free(job, Math.max(dueAt, now - CATCH_UP_MS), !hasFailed);
    const results = hasFailed || handler === undefined ? [] : handlers.due(handler.results);
    if (job.isNew && !hasFailed) timings.worked(job, name, !results.some(({ isRead }) => isRead), now);

    let [open, isDone] = [results.length, !hasFailed];
    if (open === 0) this.#settle(job, isDone, now);
    else this.#unconfirmed.add(job);
    for (const output of results) {
      this.#send(job, output, false, now, (isStored) => {
        isDone &&= isStored;
        if ((open -= 1) > 0) return;
        this.#unconfirmed.delete(job);
        this.#settle(job, isDone, performance.now());
      });
    }
    return true;
  }

  #wakeAt(dueAt: number, now: number): false {
    if (dueAt >= this.#dueAt) return false;
    clearTimeout(this.#timer);
    this.#dueAt = dueAt;
    // The instance is woken regularly anyway, so a long wait needs no timer of its length.
    this.#timer = setTimeout(() => this.#instance.work(performance.now()), Math.min(dueAt - now, CATCH_UP_MS));
    return false;
  }

  #send(job: Job, output: PlanOutput, isAwaited: boolean, now: number, onEnd: (isDone: boolean) => void): void {
    const { message, id, match } = job;
    if (match === null) return;
    const origin = this.#standIn.timings.originAfter(job, now, isAwaited);
    const sent = { instance: this.#instance, origin, onEnd };
    this.#standIn.sendOutput(match.handler, output, causeOf(message, id, match), sent, now);
  }

  /** Frees the slot of a job. */
  #free(job: Job, at: number, hasWorked: boolean): void {
    const stage = this.#standIn.timings.stageOf(job.line);
    const ms = at - job.startedAt;
    this.#running.delete(job);
    this.#freedAt.push(at);
    this.#count(job.line, -1);
    this.usualMs = this.usualMs === null ? ms : 0.8 * this.usualMs + 0.2 * ms;
    stage.busyMs += ms;
    if (hasWorked || job.delivery === 0) stage.finished += 1;
    if (job.isNew) stage.inWork -= 1;
  }

  /** Tells the ledger and the sender of a message how its attempt has ended. */
  #settle({ line, id, message, delivery }: Job, isDone: boolean, now: number): void {
    const { ledger, name } = this.#standIn;
    if (isDone) {
      ledger.handled(line, id, name, now);
      this.#standIn.onHandled();
    } else if (id !== null) ledger.failed(line, id, delivery);

    if (this.#instance.connection.isClosed()) return;
    if (delivery > 0) {
      if (line.line.consumer?.config['ack_policy'] === 'none') return;
      if (isDone) message.respond('+ACK', { headers: ACK_HEADERS });
      else message.respond(NAK);
    }
    // A message with `Nats-Msg-Id` was published to a stream, and its reply subject is meant for the stream's ack.
    else if (message.reply && !message.headers?.has('Nats-Msg-Id')) {
      if (isDone) message.respond(JSON.stringify({ handledBy: name }));
      else message.respond('{}', { headers: ERROR_HEADERS });
    }
  }

  #count(line: LineLedger, change: number): void {
    this.held += change;
    this.#heldOn.set(line, this.heldOn(line) + change);
  }
}
