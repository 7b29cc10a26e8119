import { setTimeout as delay } from 'node:timers/promises';
import type { Frame } from '#broker/cluster/link/index.ts';
import { framesOf, replyOf } from '../call/call-buffer.ts';
import type { CallRecord } from '../call/record.ts';
import { DEBUG_BUFFER_BYTES, DEBUG_LIMIT_MS, type DebugMode } from './model/debug.ts';
import type { TapParts } from './tap-parts.ts';

const TICK_MS = 40;
/** A client that runs answers a ping within 15 ms. Under `backoff`, the time for an ack can be a few tenths of a second. */
const SILENT_AFTER_MS = 100;
/** Progress is reported three times in an `ack_wait`, and so often if that is unknown or long. */
const [UNKNOWN_EVERY_MS, LONGEST_EVERY_MS] = [250, 1_000];
/** Long enough for a frame to take effect at the leader of a consumer. */
const STEP_MS = 60;
const [PING, PONG] = [Buffer.from('PING\r\n'), Buffer.from('PONG\r\n')];

/**
 * Stands in for one connection of a program while a debugger has stopped it.
 *
 *     program ◄── PING ── link ── PONG ──────────► server     while the program is silent
 *                              ── +WPI ──────────►            for each delivery that it holds
 *                              ── UNSUB, -NAK ───►            when it has ended
 *
 * Progress is not reported for ever: a client can discard messages when it wakes, and these must come again.
 */
export class DebugStage {
  mode: DebugMode | null = null;
  keptAlive = 0;
  readonly #parts: TapParts;
  #timer: NodeJS.Timeout | undefined;
  /** When the link sent the ping that the program has yet to answer. */
  #pingedAt: number | null = null;
  /** Some clients take a ping before the first pong for an error. */
  #isConnected: boolean;

  constructor(parts: TapParts) {
    this.#parts = parts;
    this.#isConnected = Date.now() - parts.client.connectedAt > 1_000;
    parts.connection.onLeaving = () => this.mode !== null && this.#release();
  }

  /** Whether it may drop frames. */
  get isActive(): boolean {
    return this.mode !== null || this.#pingedAt !== null;
  }

  /** Since when the program has not answered; `null` if it does. */
  get silentSince(): number | null {
    return this.#pingedAt !== null && Date.now() - this.#pingedAt > SILENT_AFTER_MS ? this.#pingedAt : null;
  }

  set(mode: DebugMode | null): void {
    if (mode === this.mode) return;
    this.mode = mode;
    this.keptAlive = 0;
    clearInterval(this.#timer);
    this.#parts.connection.setReadAhead(mode === null ? 0 : DEBUG_BUFFER_BYTES);
    if (mode !== null) this.#timer = setInterval(() => this.#tick(), TICK_MS).unref();
  }

  /** Whether a ping or a pong is the link's own business, and must not pass. */
  takes({ verb }: Frame, isFromServer: boolean): boolean {
    if (verb === 'PONG' && isFromServer) this.#isConnected = true;
    if (verb === 'PING' && isFromServer && this.#standsIn) {
      this.#parts.send(PONG);
      return true;
    }
    if (verb !== 'PONG' || isFromServer || this.#pingedAt === null) return false;
    // The program gets a whole `ack_wait` for what it holds.
    if (this.#standsIn) queueMicrotask(() => this.#keepAlive(true));
    this.#pingedAt = null;
    return true;
  }

  delivered(call: CallRecord, { reply }: Frame): void {
    if (call.page === null && reply !== null) call.note({ ackSubject: reply });
  }

  get #standsIn(): boolean {
    return this.mode !== null && Date.now() - (this.silentSince ?? -Infinity) < DEBUG_LIMIT_MS;
  }

  #tick(): void {
    if (this.#parts.client.closedAt !== null) return this.set(null);
    if (this.#pingedAt === null && this.#isConnected) {
      this.#pingedAt = Date.now();
      this.#parts.insert(PING);
    }
    this.keptAlive = this.#standsIn || this.mode === 'until-answered' ? this.#keepAlive(false) : 0;
  }

  /** Reports progress for the deliveries for which that is due, or for all. Returns how many it keeps alive. */
  #keepAlive(isForAll: boolean): number {
    const { log, send } = this.#parts;
    const now = log.clock.now();
    const held = this.#held().filter(({ at }) => now - at < DEBUG_LIMIT_MS);
    const due = held.filter(({ at, rare, ackWaitMs }) => {
      const everyMs = Math.min(ackWaitMs / 3 || UNKNOWN_EVERY_MS, LONGEST_EVERY_MS);
      return isForAll || now - (rare?.progressAt ?? at) >= everyMs;
    });
    for (const call of due) {
      if (!call.rare?.wasKeptAlive) log.touch(call);
      call.note({ progressAt: now, wasKeptAlive: true });
    }
    if (due.length > 0) send(Buffer.from(due.map((call) => answerTo(call, '+WPI')).join('')));
    return held.length;
  }

  /** Gives back what the connection holds, and returns whether it holds anything. */
  #release(): boolean {
    if (this.#held().length === 0) return false;
    clearInterval(this.#timer);
    void this.#giveBack();
    return true;
  }

  /**
   * It unsubscribes first, or it would get the messages itself. The server offers the first nak to the dead pull all the
   * same, and then queues that message anew. So that nak goes alone: behind the others, their acks could cover it.
   */
  async #giveBack(): Promise<void> {
    const { connection, reader } = this.#parts;
    const naks = (calls: CallRecord[]) => Buffer.from(calls.map((call) => answerTo(call, '-NAK')).join(''));
    connection.writeToServer(Buffer.from([...reader.subscriptions.all].map(({ sid }) => `UNSUB ${sid}\r\n`).join('')));
    await delay(STEP_MS);
    const held = this.#held().toSorted((a, b) => Number(a.sequence) - Number(b.sequence));
    const byConsumer = [...Map.groupBy(held, ({ consumer }) => consumer).values()];
    connection.writeToServer(naks(byConsumer.flatMap((calls) => calls.slice(0, 1))));
    await delay(STEP_MS);
    connection.writeToServer(naks(byConsumer.flatMap((calls) => calls.slice(1))), { isLast: true });
  }

  #held(): CallRecord[] {
    const { reader, client } = this.#parts;
    return [...reader.consumers].flatMap(({ open }) =>
      [...open.values()].filter(
        (call) => call.client === client && (call.outcome === 'waiting' || call.outcome === 'unanswered'),
      ),
    );
  }
}

/** The frame that answers a delivery. Empty for one that the server does not know. */
function answerTo(call: CallRecord, answer: string): string {
  const [first] = call.rare?.ackSubject === undefined ? framesOf(call) : [];
  const subject = call.rare?.ackSubject ?? (first && replyOf(first));
  if (!subject || call.rare?.isRepeat) return '';
  call.note({ ackSubject: subject });
  return `PUB ${subject} ${answer.length}\r\n${answer}\r\n`;
}
