import { setTimeout as delay } from 'node:timers/promises';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { Turns } from '#basics/node/wait/turns.ts';
import { Pacer, sliceOf } from '#broker/cluster/load/index.ts';
import type { Cell } from '#platform/rpc/cell.ts';
import { judgeReply } from '../../model/judge-reply.ts';
import type { PublishPlan, PublishResult, PublishRunStatus } from '../../model/publish.ts';
import { SERVICE_ERROR_CODE } from '../service-error.ts';
import { outgoingOf, type Outgoing } from './outgoing.ts';
import { publishCore, publishOne, type PublishTo } from './publish-one.ts';
import { watchDenials } from './watch-denials.ts';

/** Maximum number of messages that wait for their ack. */
const WINDOW = 256;
/**
 * For Core NATS, which has no acks: the number of messages after which the run waits until the server confirms that it
 * has received them.
 */
const CORE_WINDOW = 4_000;
/**
 * The maximum number of unacked bytes. Large messages reach this limit before the limit on the message count. A
 * message's timeout already runs while the message waits behind the others, so a higher limit causes timeouts on a busy
 * machine.
 */
const MAX_BYTES_IN_FLIGHT = 8_000_000;
const MAX_ERRORS = 20;
/**
 * The longest body that the run's status includes. Windows receive the status with every update, so a longer body is
 * left out.
 */
const MAX_SHOWN_CHARACTERS = 1_000_000;

const COUNTED_AS = {
  answer: 'acked',
  refusal: 'refused',
  ack: 'indeterminate',
  'possible-ack': 'indeterminate',
} as const;

type Running = Exclude<PublishRunStatus, { at: 'idle' }>;

/** Publishes a draft many times, and counts each message under exactly one outcome: acked, refused or indeterminate. */
export class PublishRun {
  readonly status: Cell<PublishRunStatus>;
  readonly #plan: PublishPlan;
  readonly #stop = new AbortController();
  readonly #errors = new Map<string, number>();
  #state: Running;
  #before = { at: performance.now(), acked: 0 };

  constructor(plan: PublishPlan, status: Cell<PublishRunStatus>) {
    this.#plan = plan;
    this.status = status;
    const isShown = plan.draft.body.length <= MAX_SHOWN_CHARACTERS;
    this.#state = {
      at: 'running',
      plan: isShown ? plan : { ...plan, draft: { ...plan.draft, body: '' } },
      startedAt: Date.now(),
      endedAt: null,
      sent: 0,
      acked: 0,
      duplicates: 0,
      refused: 0,
      indeterminate: 0,
      inFlight: 0,
      perSecond: 0,
      lastAck: null,
      errors: [],
    };
    status.set(this.#state);
  }

  get isOver(): boolean {
    return this.#state.at === 'ended';
  }

  stop(): void {
    if (this.#state.at !== 'running') return;
    this.#stop.abort();
    this.#set({ at: 'stopping' });
  }

  /** Publishes the messages of the plan. Resolves once every sent message has an outcome. */
  async play(to: PublishTo): Promise<void> {
    const timer = setInterval(() => this.#measure(), 500);
    try {
      await this.#send(to);
    } finally {
      clearInterval(timer);
      const seconds = (Date.now() - this.#state.startedAt) / 1_000;
      this.#set({ at: 'ended', endedAt: Date.now(), perSecond: this.#state.acked / Math.max(0.001, seconds) });
    }
  }

  async #send(to: PublishTo): Promise<void> {
    const { draft, count, rate } = this.#plan;
    const { signal } = this.#stop;
    const message = outgoingOf(draft);
    const pacer = rate === null ? null : new Pacer(rate, performance.now());
    const max = count ?? Infinity;
    const { payload } = message({ index: 0, now: Date.now(), random: Math.random });
    const fits = Math.max(1, Math.floor(MAX_BYTES_IN_FLIGHT / Math.max(1, payload.length)));
    const window = Math.min(to.how === 'core' ? CORE_WINDOW : WINDOW, fits);
    const open = new Set<Promise<void>>();
    using denials = watchDenials(to.connection);
    const follow = (work: Promise<void>, messages: number): void => {
      this.#state.sent += messages;
      this.#state.inFlight += messages;
      const counted: Promise<void> = work.then(() => void open.delete(counted));
      open.add(counted);
    };
    const sendOne = async (one: Outgoing) => this.#count(await publishOne(one, to), 1);
    const sendCore = async (all: readonly Outgoing[]) => {
      try {
        const { sent, denied } = await publishCore(all, to, denials);
        for (const refusal of denied) this.#count(refusal, 1);
        if (denied.length < all.length) this.#count(sent, all.length - denied.length);
      } catch (error) {
        // The client has refused one message, but may have sent those before it.
        this.#count({ at: 'indeterminate', tookMs: 0, reason: toErrorData(error, 'publish').message }, all.length);
      }
    };
    const turns = new Turns();
    let index = 0;
    while (index < max && !signal.aborted) {
      const freeSlots = Math.min(window - this.#state.inFlight, max - index);
      const due = pacer === null ? freeSlots : pacer.take(performance.now(), freeSlots);
      const unsent: Outgoing[] = [];
      for (let i = 0; i < due && !signal.aborted; i++) {
        const next = message({ index: index++, now: Date.now(), random: Math.random });
        if (to.how === 'core') unsent.push(next);
        else follow(sendOne(next), 1);
        if (turns.isDue) await turns.give();
      }
      if (unsent.length > 0) follow(sendCore(unsent), unsent.length);
      this.#set({});
      if (pacer !== null && due < freeSlots)
        await delay(sliceOf(rate ?? 1), undefined, { signal }).catch(() => undefined);
      else if (this.#state.inFlight >= window) await Promise.race(open);
      else await new Promise((resolve) => void setImmediate(resolve));
    }
    await Promise.all(open);
  }

  #count(result: PublishResult, messages: number): void {
    const state = this.#state;
    state.inFlight -= messages;
    if (result.at === 'refused') {
      state.refused += messages;
      this.#note(result.error.message, messages);
    } else if (result.at === 'replied') {
      const verdict = judgeReply(result);
      state[COUNTED_AS[verdict.is]] += messages;
      const [, code] = result.headers.find(([name]) => name === SERVICE_ERROR_CODE) ?? [];
      if (verdict.is !== 'answer') this.#note(code ? `${verdict.text} (${code})` : verdict.text, messages);
    } else if (result.at === 'indeterminate') {
      state.indeterminate += messages;
      this.#note(result.reason, messages);
    } else {
      state.acked += messages;
      if (result.at !== 'acked') return;
      state.lastAck = result.ack;
      if (result.ack.duplicate) state.duplicates++;
      if (result.ack.isUnconfirmed) state.unconfirmed = (state.unconfirmed ?? 0) + 1;
    }
  }

  /**
   * Counts an error by its text. Sequences and other numbers in the text are masked, so that errors of one kind are
   * counted together. Error codes and statuses are not masked.
   */
  #note(text: string, messages: number): void {
    const masked = text.replaceAll(/(?<![(\w]|the status )\d+/g, '…');
    const key = this.#errors.has(masked) || this.#errors.size < MAX_ERRORS ? masked : 'Other reasons';
    this.#errors.set(key, (this.#errors.get(key) ?? 0) + messages);
  }

  #measure(): void {
    const now = performance.now();
    const perSecond = ((this.#state.acked - this.#before.acked) * 1_000) / Math.max(1, now - this.#before.at);
    this.#before = { at: now, acked: this.#state.acked };
    this.#set({ perSecond });
  }

  #set(change: Partial<Running>): void {
    const errors = [...this.#errors].map(([text, count]) => ({ text, count }));
    this.#state = Object.assign(this.#state, change, { errors });
    this.status.set({ ...this.#state }, change.at === undefined ? 'measure' : 'now');
  }
}
