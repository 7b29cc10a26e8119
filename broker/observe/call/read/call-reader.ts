import { isAckSubject, readAckSubject } from '#basics/nats/ack-subject.ts';
import { FrameReader, type Frame } from '#broker/cluster/link/index.ts';
import type { CallLog } from '../call-log.ts';
import { remember } from '../open-calls.ts';
import type { CallRecord, Client, Consumer } from '../record.ts';
import { recordAck, recordDelivery } from './deliveries.ts';
import { Pulls } from './pulls.ts';
import { Requests } from './requests.ts';
import { readApiSubject } from './subjects.ts';
import { Subscriptions, type Subscription } from './subscriptions.ts';
import { ackIn, serverErrorIn, statusIn, type Refusal } from './wire.ts';

const [MAX_CONSUMERS, MAX_PUSHES] = [20, 1_000];

/**
 * Turns the frames of one connection into calls. It is the only place that gives frames a meaning.
 *
 *     program ──► sent:     SUB, UNSUB, and PUB: a publish, request, reply, pull, ack or API call ──► server
 *             ◄── received: -ERR, and MSG: a delivery, an answer, a status or a message           ◄──
 */
export class CallReader {
  readonly subscriptions: Subscriptions;
  readonly #log: CallLog;
  readonly #client: Client;
  readonly #requests: Requests;
  readonly #pulls: Pulls;
  /** The push consumers that answers of the API have described, by their deliver subject. */
  readonly #pushes = new Map<string, Consumer>();
  readonly #consumers = new Map<Consumer, true>();
  #connect: CallRecord | null = null;
  /** Whether the connection has been read from its start. */
  #isWhole = false;
  /** The subscription of the last answer, if that was made before the connection was read. */
  #answerSid: string | undefined;
  /** Whether a subscription was made since the last request, and so may be the inbox of the next. */
  #hasNewSubscription = false;

  constructor(log: CallLog, client: Client) {
    this.#log = log;
    this.#client = client;
    this.#pulls = new Pulls(log, client);
    this.subscriptions = new Subscriptions(log, client, (inbox) => this.#pulls.leave(inbox));
    this.#requests = new Requests(log, client);
    this.#requests.onConsumer = ({ consumer }, deliversTo) => {
      if (consumer === null || deliversTo === null) return;
      remember(this.#pushes, deliversTo, consumer, MAX_PUSHES);
      this.#pushed(this.subscriptions.withSubject(deliversTo));
    };
  }

  /** The latest consumers that the connection reads. */
  get consumers(): Iterable<Consumer> {
    return this.#consumers.keys();
  }

  /** The stream that has acked a publish last. */
  get lastStream(): string {
    return this.#requests.lastStream;
  }

  /** The id of the subscription that gets the answers on a reply subject. */
  sidFor(reply: string): string | undefined {
    return this.subscriptions.forReply(reply)?.sid ?? this.#answerSid;
  }

  /** The subscription on which the connection would take a delivery of this consumer now. */
  inboxFor(consumer: Consumer): Subscription | undefined {
    return this.#pulls.inboxFor(consumer) ?? [...this.subscriptions.all].find(({ call }) => call.consumer === consumer);
  }

  /** Records the start of the connection. Its CONNECT is written anew, from the fields that are no credentials. */
  connected(name: string | null): void {
    const { lang, version, unreadable } = this.#client;
    const line = Buffer.from(`CONNECT ${JSON.stringify({ name, lang, version })}\r\n`);
    const frame = unreadable === null ? frameOf(line) : null;
    const call = this.#log.begin(this.#client, 'connect', '', unreadable === null ? 'waiting' : 'unknown', frame);
    this.#isWhole = true;
    if (unreadable === null) this.#connect = call;
    else call.note({ text: unreadable });
  }

  closed(): void {
    const { isBroken } = this.#client;
    this.#pulls.endAll('ended');
    if (this.#connect?.outcome === 'refused') return;
    if (this.#connect !== null) this.#connect.outcome = isBroken ? 'unanswered' : 'connected';
    if (this.#connect !== null) this.#log.touch(this.#connect);
    this.#log.begin(this.#client, 'disconnect', '', isBroken ? 'broken' : 'closed', null);
  }

  /** Notes that messages of the connection will not be read for a while, and with them the answers to open calls. */
  skip(): void {
    this.#pulls.endAll('unknown');
    this.#log.open.forget((call) => {
      if (call.client !== this.#client) return false;
      if (call.outcome === 'waiting') call.outcome = 'unknown';
      this.#log.touch(call);
      return true;
    });
  }

  /** Reads a frame of the program. Returns the call that it begins or ends. */
  sent(frame: Frame): CallRecord | null {
    if (frame.isMessage) return this.#published(frame, frame.subject, frame.reply);
    if (frame.verb === 'UNSUB') this.subscriptions.unsubscribe(frame);
    const subscription = frame.verb === 'SUB' ? this.subscriptions.subscribe(frame) : null;
    if (subscription === null) return null;
    this.#hasNewSubscription = true;
    this.#pushed(subscription);
    return subscription.call;
  }

  /** Reads a frame of the server. Returns the call that it begins or ends. */
  received(frame: Frame): CallRecord | null {
    if (frame.verb === '-ERR') return this.#error(frame);
    if (frame.verb === 'INFO')
      this.#client.account ??= /"remote_account":"([^"]{1,200})"/.exec(frame.arguments)?.[1] ?? null;
    if (this.#connect !== null && (frame.verb === 'PONG' || frame.isMessage)) {
      if (frame.isMessage) this.#connect.outcome = 'connected';
      else this.#log.end(this.#connect, 'connected', frame);
      this.#log.touch(this.#connect);
      this.#connect = null;
    }
    return frame.isMessage ? this.#message(frame, frame.reply) : null;
  }

  #published(frame: Frame, subject: string, reply: string | null): CallRecord | null {
    if (reply !== null && this.#hasNewSubscription) {
      this.#hasNewSubscription = false;
      this.subscriptions.useAsInbox(this.subscriptions.forReply(reply));
    }
    if (subject.startsWith('$JS.')) {
      if (isAckSubject(subject)) return this.#acked(frame, subject, reply);
      if (subject.startsWith('$JS.FC.')) return this.#folded('flow control', subject, frame);
      const request = readApiSubject(subject);
      if (request?.operation === 'pull' && request.stream !== null && request.consumer !== null)
        return this.#pull(frame, this.#log.open.consumer(request.stream, request.consumer), reply);
      if (request !== null) return this.#requests.ask(frame, subject, request);
    }
    if (this.#requests.isReply(subject, reply)) return this.#requests.reply(frame, subject);
    // A reply subject can be meant for another program. A connection that was read late may have an unknown inbox.
    const isAnswered = reply !== null && (!this.#isWhole || this.subscriptions.listensOn(reply));
    return this.#requests.publish(frame, subject, isAnswered ? reply : null);
  }

  #acked(frame: Frame, subject: string, reply: string | null): CallRecord | null {
    const [info, ack] = [readAckSubject(subject), ackIn(frame)];
    if (info === null || ack === null) return this.#folded('ack', subject, frame);
    const call = recordAck(this.#log, this.#client, frame, info, ack);
    if (ack.is === 'next' && call.consumer !== null) this.#pull(frame, call.consumer, reply);
    else if (reply !== null) this.#requests.expectMore(reply, call);
    return ack.is === 'progress' ? null : call;
  }

  #pull(frame: Frame, consumer: Consumer, reply: string | null): CallRecord {
    const inbox = reply === null ? undefined : this.subscriptions.forReply(reply);
    this.subscriptions.useAsInbox(inbox);
    this.#reads(consumer);
    return this.#pulls.request(frame, consumer, inbox);
  }

  #message(frame: Frame, reply: string | null): CallRecord | null {
    const subscription = this.subscriptions.receive(frame);
    const info = reply === null ? null : readAckSubject(reply);
    if (info !== null) {
      const call = recordDelivery(this.#log, this.#client, frame, info);
      const consumer = this.#log.open.consumer(info.stream, info.consumer);
      this.#pulls.delivered(consumer, subscription, call.at);
      this.#reads(consumer);
      return call;
    }
    const { subject } = frame;
    const asked = this.#requests.waitingOn(subject);
    if (asked !== undefined && subscription === undefined) this.#answerSid = frame.sid;
    if (asked !== undefined) return this.#requests.answer(asked, frame, subject) ? asked : null;
    const status = statusIn(frame);
    if (status !== null && this.#pulls.status(frame, subject, status, subscription)) return null;
    if (subscription?.isInbox !== false && this.#requests.answerAgain(frame, subject)) return null;
    if (status !== null) return this.#status(frame, status, subscription);

    const call = this.#log.begin(this.#client, 'receive', subject, 'received', frame);
    // After skipped messages, an answer without a request says nothing about the program.
    const isStray = subscription?.isInbox === true && (this.#log.programOf(this.#client)?.skippedUntil ?? 0) > 0;
    call.isFolded = isStray || subject.startsWith('$SRV.');
    if (reply !== null) this.#requests.received(reply, call);
    return call;
  }

  /** A status that answers no open call: a heartbeat or an error of a push consumer, or the end of a pull that was left. */
  #status(frame: Frame, status: Refusal, subscription: Subscription | undefined): null {
    const call = subscription?.call;
    if (call !== undefined && this.#pushes.has(call.subject) && /consumer deleted/i.test(status.text))
      this.#log.begin(this.#client, 'server error', call.subject, 'refused', frame).note(status);
    else if (call !== undefined) this.#log.add(call.note({ heartbeats: (call.rare?.heartbeats ?? 0) + 1 }), frame);
    return null;
  }

  #error(frame: Frame): CallRecord | null {
    const { text, denies } = serverErrorIn(frame);
    if (denies === null && this.#connect !== null) return this.#log.end(this.#connect, 'refused', frame).note({ text });
    const { to, subject = '' } = denies ?? {};
    if (to === 'subscription' && this.subscriptions.deny(subject, frame, text)) return null;
    const call = to === 'publish' ? (this.#requests.deny(subject) ?? this.#pulls.deny(subject)) : undefined;
    if (call === undefined) {
      const outcome = denies === null ? 'refused' : 'denied';
      return this.#log.begin(this.#client, 'server error', subject, outcome, frame).note({ text });
    }
    call.isFolded = false;
    return this.#log.end(call, 'denied', frame).note({ text });
  }

  #folded(operation: 'ack' | 'flow control', subject: string, frame: Frame): null {
    this.#log.begin(this.#client, operation, subject, 'sent', frame).isFolded = true;
    return null;
  }

  /** Notes a subscription as that of a push consumer, if an answer of the API has named its subject. */
  #pushed(subscription: Subscription | undefined): void {
    const consumer = this.#pushes.get(subscription?.call.subject ?? '');
    if (subscription === undefined || consumer === undefined) return;
    const { call } = subscription;
    this.subscriptions.useAsInbox(subscription);
    Object.assign(call, { consumer, stream: consumer.stream, isFolded: consumer.config?.isOrdered === true });
    this.#log.touch(call);
    this.#reads(consumer);
  }

  #reads(consumer: Consumer): void {
    remember(this.#consumers, consumer, true, MAX_CONSUMERS);
  }
}

/** Parses one whole frame that Jetlab has written itself. */
export function frameOf(bytes: Buffer): Frame | null {
  let found: Frame | null = null;
  new FrameReader().read(bytes, (frame) => (found = frame));
  return found;
}
