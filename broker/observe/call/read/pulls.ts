import type { Frame } from '#broker/cluster/link/index.ts';
import type { CallLog } from '../call-log.ts';
import type { CallRecord, Client, Consumer } from '../record.ts';
import type { Subscription } from './subscriptions.ts';
import { batchIn, type Refusal } from './wire.ts';

/** The texts of the status 409 that end a pull in the normal way. */
const NORMAL_END = /batch completed|exceeds maxbytes|leadership change|server shutdown/i;
/** A pull that a dead leader has never answered stays open. This many are remembered. */
const MAX_REQUESTS = 1_000;

interface Pull {
  call: CallRecord;
  /** The open requests, oldest first, with the number of messages that each still wants. */
  requests: { reply: string | null; wants: number }[];
}

/**
 * The open pulls of one connection. A delivery names only the subscription, not the request, so the requests that
 * overlap on one inbox are one row. That makes one row of a consume, and one of each fetch.
 */
export class Pulls {
  readonly #log: CallLog;
  readonly #client: Client;
  readonly #open = new Map<Subscription | undefined, Pull[]>();

  constructor(log: CallLog, client: Client) {
    this.#log = log;
    this.#client = client;
  }

  request(frame: Frame, consumer: Consumer, inbox: Subscription | undefined): CallRecord {
    const pulls = this.#open.get(inbox) ?? [];
    const request = { reply: frame.reply, wants: batchIn(frame) };
    const pull = pulls.find(({ call }) => call.consumer === consumer);
    if (pull !== undefined && pull.call.page !== null) {
      if (pull.requests.push(request) > MAX_REQUESTS) pull.requests.shift();
      this.#log.add(pull.call.note({ pulls: (pull.call.rare?.pulls ?? 1) + 1 }), frame);
      return pull.call;
    }
    // A consume whose row the log has dropped goes on in a new row.
    const call = this.#log.begin(this.#client, 'pull', frame.subject, 'waiting', frame);
    call.stream = consumer.stream;
    call.consumer = consumer;
    call.isFolded = consumer.config?.isOrdered === true;
    const requests = [...(pull?.requests.slice(1 - MAX_REQUESTS) ?? []), request];
    this.#open.set(inbox, [...pulls.filter((other) => other !== pull), { call, requests }]);
    return call;
  }

  delivered(consumer: Consumer, inbox: Subscription | undefined, at: number): void {
    const pull = this.#open.get(inbox)?.find(({ call }) => call.consumer === consumer);
    const request = pull?.requests[0];
    if (pull === undefined || request === undefined) return;
    pull.call.count++;
    this.#log.touch(pull.call);
    if (--request.wants === 0) pull.requests.shift();
    if (pull.requests.length === 0) this.#end(pull, inbox, at);
  }

  /** The subscription on which a pull of this consumer is open. */
  inboxFor(consumer: Consumer): Subscription | undefined {
    return [...this.#open].findLast(([, pulls]) => pulls.some(({ call }) => call.consumer === consumer))?.[0];
  }

  /** Records a status for the pull that it belongs to. Returns whether there is one. */
  status(frame: Frame, subject: string, { code, text }: Refusal, inbox: Subscription | undefined): boolean {
    const isAsked = ({ reply }: Pull['requests'][number]) => reply === subject;
    const pull = this.#open.get(inbox)?.find(({ requests }) => requests.some(isAsked));
    if (pull === undefined) return false;
    const { call, requests } = pull;
    const at = this.#log.add(call, frame);
    if (code === 100) {
      call.note({ heartbeats: (call.rare?.heartbeats ?? 0) + 1 });
      return true;
    }
    requests.splice(requests.findIndex(isAsked), 1);
    // A limit of bytes that lets no message through is no normal end.
    const isStarved = call.count === 0 && /exceeds maxbytes/i.test(text);
    const isError = isStarved || !(code === 404 || code === 408 || (code === 409 && NORMAL_END.test(text)));
    if (isError) call.note({ code, text }).outcome = code === 503 ? 'no-responders' : 'refused';
    if (isError || requests.length === 0) this.#end(pull, inbox, at);
    return true;
  }

  /** Ends the pull on this subject, because the server has denied it. */
  deny(subject: string): CallRecord | undefined {
    for (const [inbox, pulls] of this.#open) {
      const pull = pulls.find(({ call }) => call.subject === subject);
      if (pull === undefined) continue;
      pull.call.outcome = 'denied';
      this.#end(pull, inbox, this.#log.clock.now());
      return pull.call;
    }
    return undefined;
  }

  /** Ends the pulls of an inbox that the program has left. */
  leave(inbox: Subscription | undefined): void {
    for (const pull of this.#open.get(inbox) ?? []) this.#end(pull, inbox, this.#log.clock.now());
  }

  /** Ends all pulls: `ended` when the connection has closed, `unknown` when its messages are skipped. */
  endAll(outcome: 'ended' | 'unknown'): void {
    for (const [inbox, pulls] of this.#open) {
      for (const { call } of pulls) call.outcome = outcome;
      this.leave(inbox);
    }
  }

  #end(pull: Pull, inbox: Subscription | undefined, at: number): void {
    const { call } = pull;
    const others = this.#open.get(inbox)?.filter((other) => other !== pull) ?? [];
    if (others.length === 0) this.#open.delete(inbox);
    else this.#open.set(inbox, others);
    if (call.outcome === 'waiting') call.outcome = 'ended';
    const isOver = call.outcome === 'ended' || call.outcome === 'unknown';
    call.isFolded = isOver && (call.isFolded || call.count === 0);
    call.endedAt = at;
    this.#log.touch(call);
  }
}
