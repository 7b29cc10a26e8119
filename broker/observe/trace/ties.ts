import { subjectMatches } from '#basics/subject/subject.ts';
import type { CallRecord } from '../call/record.ts';
import { Handlers } from './handlers.ts';
import { addressOf, EMPTY, headerOf, isSame, type Message } from './message.ts';
import type { StreamFacts } from './model/facts.ts';
import type { Tie } from './model/trace.ts';
import {
  LONGEST_DELAY_MS,
  mayBeStored,
  REACH,
  requestOf,
  senderOf,
  TOGETHER_MS,
  unackedPublishOf,
} from './same-message.ts';
import { isOneAccount, isPublish, isSend, type Snapshot } from './snapshot.ts';
import { CLOCKS_DIFFER_MS, originOf, Stored, StoredMessages, withoutOrigin, type Origin } from './stored.ts';

/*
 *     send ──► stored ──► delivery ──► send ──► …
 *       │        └──► stored (mirror, source), receive (republish)
 *       └──► receive ──► send, reply
 */

/** A message over core NATS that no program has published through a link. */
export class Outside {
  readonly receives: CallRecord[];
  readonly at: number;

  constructor(receives: [CallRecord, ...CallRecord[]]) {
    this.receives = receives;
    this.at = receives[0].at;
  }
}

export type Step = CallRecord | Stored | Outside;

export interface Tied {
  step: Step;
  tie: Tie;
}

const known = (by: Tie['by']): Tie => ({ by, where: null, certainty: 'known' });
const [SEQUENCE, REPLY_SUBJECT, SAME_MESSAGE] = [known('sequence'), known('reply subject'), known('same message')];
/** The search for the receivers of a message ends after so many equal messages of other publishes. */
const MAX_STRANGERS = 256;

/** Answers the two questions of a trace: what caused a step, and what did it cause? */
export class Ties {
  readonly snapshot: Snapshot;
  readonly stored: StoredMessages;
  readonly #handlers: Handlers;
  readonly #causes = new Map<Step, Tied | null>();
  readonly #outside = new Map<CallRecord, Outside>();

  constructor(snapshot: Snapshot) {
    this.snapshot = snapshot;
    this.stored = new StoredMessages(snapshot);
    this.#handlers = new Handlers(snapshot);
  }

  causeOf(step: Step): Tied | null {
    if (!this.#causes.has(step)) this.#causes.set(step, this.#findCause(step));
    return this.#causes.get(step) ?? null;
  }

  /** The steps that a step has caused. Each has it as its cause, or is the result of a batch that it is in. */
  effectsOf(step: Step): Tied[] {
    if (step instanceof Outside) return step.receives.map((receive) => ({ step: receive, tie: SAME_MESSAGE }));
    if (step instanceof Stored) {
      const deliveries = step.deliveries.map((delivery) => ({ step: delivery, tie: SEQUENCE }));
      return [...deliveries, ...this.#copiesOf(step)];
    }
    if (isSend(step)) return isPublish(step) ? this.#arrivalsOf(step) : [];
    const sends = this.#handlers
      .effectsOf(step)
      .filter((send) => !this.#isRetryOfFirstCause(send))
      .flatMap((send) => ({ step: send, tie: (this.#handlers.causeOf(send) as { tie: Tie }).tie }));
    const reply = step.isDelivery ? null : (this.snapshot.messageOf(step)?.reply ?? null);
    const replies = reply === null ? [] : this.#own(step, this.snapshot.sends.after(addressOf(reply), step.at, REACH));
    return [...sends, ...replies].sort((a, b) => a.step.at - b.step.at);
  }

  /** How many inputs a send is the result of. */
  inputsOf(send: CallRecord): number {
    return this.#handlers.causeOf(send)?.inputs.length ?? 0;
  }

  /** The streams that mirror or source a message, whether or not the log has seen the copy. */
  copiersOf({ stream, account, message }: Stored): { facts: StreamFacts; isMirror: boolean }[] {
    const takes = (filters: string[]) =>
      filters.length === 0 || message === null || filters.some((filter) => subjectMatches(message.subject, filter));
    return this.snapshot.facts.streams.flatMap((facts) => {
      const origin = facts.origins.find(({ name, filters }) => name === stream && takes(filters));
      const isOwn = isOneAccount(facts.account, account) && facts.name !== stream;
      return origin !== undefined && isOwn ? { facts, isMirror: origin.isMirrored } : [];
    });
  }

  #findCause(step: Step): Tied | null {
    if (step instanceof Outside) return null;
    if (step instanceof Stored) return this.#causeOfStored(step);
    if (step.operation === 'reply') {
      const request = requestOf(step, this.snapshot);
      return request && { step: request, tie: REPLY_SUBJECT };
    }
    if (isSend(step)) {
      const cause = this.#isRetryOfFirstCause(step) ? null : this.#handlers.causeOf(step);
      return cause?.inputs[0] === undefined ? null : { step: cause.inputs[0], tie: cause.tie };
    }
    if (step.isDelivery) {
      const stored = this.stored.of(step);
      return stored === undefined ? null : { step: stored, tie: SEQUENCE };
    }
    const sent = senderOf(step, this.snapshot);
    const origin = originOf(this.snapshot.messageOf(step));
    // A program can forward a message with the headers of its republish.
    const isForwarded = sent !== null && originOf(this.snapshot.messageOf(sent.send)) !== null;
    if (origin?.how === 'republish' && !isForwarded)
      return this.#origin(origin, step.client.account, step.at, this.snapshot.messageOf(step));
    return sent === null ? { step: this.#outsideOf(step), tie: SAME_MESSAGE } : { step: sent.send, tie: sent.tie };
  }

  /** A duplicate has the ids of all that its first attempt has caused, and none of these is its cause. */
  #isRetryOfFirstCause({ outcome, stream, sequence, client, at }: CallRecord): boolean {
    const first =
      outcome === 'duplicate' ? this.stored.latest(stream ?? '', sequence ?? 0, client.account, at)?.publish : null;
    return first?.client.label === client.label && this.causeOf(first) === null;
  }

  #causeOfStored(stored: Stored): Tied | null {
    const { stream, sequence, account, at, message, publish } = stored;
    if (publish !== null) return { step: publish, tie: SEQUENCE };
    const [first] = this.snapshot.streamNamed(stream, account)?.origins ?? [];
    // A mirror keeps the sequence and the time of each message.
    if (first?.isMirrored) return this.#origin({ stream: first.name, sequence }, account, at, message);
    const origin = originOf(message, first !== undefined);
    if (origin !== null && origin.stream !== stream) return this.#origin(origin, account, at, message);
    const sent = unackedPublishOf(stored, this.snapshot);
    return sent && { step: sent.send, tie: sent.tie };
  }

  /** @param copy stands for the message, if no call has shown that */
  #origin({ stream, sequence }: Omit<Origin, 'how'>, account: string | null, at: number, copy: Message | null): Tied {
    const isGuessed = ({ publish, deliveries }: Stored) => publish === null && deliveries.length === 0;
    const step =
      this.stored.latest(stream, sequence, account, at) ??
      this.stored.at(stream, sequence).find(isGuessed) ??
      this.stored.ensure(stream, sequence, account, at, null);
    // A copy can be much later than its origin.
    if (isGuessed(step)) step.at = Math.min(step.at, at);
    step.message ??= copy && {
      ...copy,
      subject: headerOf(copy, 'Nats-Subject') ?? copy.subject,
      headers: withoutOrigin(copy.headers),
    };
    return { step, tie: SEQUENCE };
  }

  /** Where a publish has arrived: in a stream, and in programs. */
  #arrivalsOf(send: CallRecord): Tied[] {
    const { receives, deliveries } = this.snapshot;
    const message = this.snapshot.messageOf(send);
    const acked = send.outcome === 'stored' ? this.stored.of(send) : undefined;
    const stored: Tied[] = acked ? [{ step: acked, tie: SEQUENCE }] : [];
    if (message === null) return stored;
    if (mayBeStored(send)) {
      const isRepublished = Boolean(this.snapshot.takerOf(send)?.republishes);
      const seen = [
        deliveries.after(message.digest, send.at),
        isRepublished ? receives.after(message.digest, send.at, REACH) : [],
      ];
      const originals = seen.flatMap((calls) => this.#own(send, this.#storedOf(calls)));
      stored.push(...eachOnce(originals));
    }
    if (!this.snapshot.mayBeHeard(send)) return stored;
    return [...stored, ...this.#own(send, receives.after(message.digest, send.at, REACH), LONGEST_DELAY_MS)];
  }

  /** What streams have made of a stored message: copies, and republished messages. */
  #copiesOf(stored: Stored): Tied[] {
    const { stream, sequence, account, at, message } = stored;
    const { receives, deliveries } = this.snapshot;
    const copiers = this.copiersOf(stored);
    const mirrored = copiers
      .filter(
        ({ facts, isMirror }) =>
          isMirror && (facts.lastSequence >= sequence || this.stored.at(facts.name, sequence).length > 0),
      )
      .map(({ facts }) => this.#mirrored(stored, facts));
    const republishes = this.snapshot.streamNamed(stream, account)?.republishes ?? null;
    const from = Math.min(at, this.causeOf(stored)?.step.at ?? at) - CLOCKS_DIFFER_MS;
    const digests =
      message === null ? [] : republishes === null ? [message.digest] : [...new Set([message.digest, EMPTY])];
    const isCopied = republishes !== null || copiers.some(({ isMirror }) => !isMirror);
    const all = [
      ...mirrored.map((step) => ({ step, tie: SEQUENCE })),
      ...digests.flatMap((digest) => [
        ...(isCopied ? this.#own(stored, this.#storedOf(deliveries.after(digest, from))) : []),
        ...(republishes === null ? [] : this.#own(stored, receives.after(digest, from, REACH), LONGEST_DELAY_MS)),
      ]),
    ];
    return eachOnce(all);
  }

  #mirrored(origin: Stored, { name, account }: StreamFacts): Stored {
    const seen = this.stored.at(name, origin.sequence).find((copy) => this.causeOf(copy)?.step === origin);
    return seen ?? this.stored.ensure(name, origin.sequence, account, origin.at, origin.message);
  }

  /** The stored messages that some inputs come from, with the messages that these are copies of. */
  *#storedOf(inputs: Iterable<CallRecord>): Generator<Stored> {
    const seen = new Set<Stored>();
    for (const input of inputs) {
      for (
        let step = this.causeOf(input)?.step;
        step instanceof Stored && !seen.has(step);
        step = this.causeOf(step)?.step
      ) {
        seen.add(step);
        yield step;
      }
    }
  }

  /** Those of some candidates that have a step as their cause. */
  #own(cause: Step, candidates: Iterable<Step>, withinMs = Infinity): Tied[] {
    const found: Tied[] = [];
    let strangers = 0;
    for (const step of candidates) {
      if (step.at - cause.at > withinMs) break;
      const tied = this.causeOf(step);
      if (tied?.step === cause) found.push({ step, tie: tied.tie });
      else if (++strangers > MAX_STRANGERS) break;
    }
    return found;
  }

  /** Gathers the programs that got one message from outside: each connection once, at about one time. */
  #outsideOf(receive: CallRecord): Outside {
    const { snapshot } = this;
    const message = snapshot.messageOf(receive);
    const gathered = this.#outside.get(receive);
    if (gathered !== undefined) return gathered;
    const equal: CallRecord[] = [];
    for (const other of snapshot.receives.after(message?.digest ?? 0, receive.at - TOGETHER_MS, REACH)) {
      if (other.at > receive.at + TOGETHER_MS || equal.length > REACH) break;
      const its = other.subject === receive.subject ? snapshot.messageOf(other) : null;
      if (its !== null && message !== null && its.reply === message.reply && isSame(its, message)) equal.push(other);
    }
    const isOne = equal.includes(receive) && new Set(equal.map(({ client }) => client)).size === equal.length;
    const outside = new Outside(isOne ? (equal as [CallRecord]) : [receive]);
    for (const each of outside.receives) this.#outside.set(each, outside);
    return outside;
  }
}

function eachOnce(all: readonly Tied[]): Tied[] {
  return [...new Map(all.map((tied) => [tied.step, tied])).values()];
}
