import { setTimeout as delay } from 'node:timers/promises';
import { RECEIVED_WITHIN_MS } from '#broker/observe/call/model/call.ts';
import type { Trace, TraceStart } from '#broker/observe/trace/model/trace.ts';
import { pathOf } from '../model/canvas-path.ts';
import type { PlayPlan } from '../model/plan.ts';
import type { MessageTrace } from '../model/status.ts';

/** How often the trace is read: at first, and once it has waited. */
const [SOON_MS, LATER_MS] = [40, 500];
/** A message has arrived or waits after this time. */
const SETTLES_MS = 2 * RECEIVED_WITHIN_MS;

interface Parts {
  read(start: TraceStart): Promise<Trace>;
  plan(): PlayPlan;
  onChange(): void;
}

/** The message that the user has sent, and the lines of the canvas that its trace lies on. */
export class FollowedMessage {
  value: MessageTrace;
  /** Resolves when a program has the message, or when it waits or is lost. */
  readonly settled: Promise<void>;
  #isOver = false;

  constructor(sent: Omit<MessageTrace, 'steps'>, parts: Parts) {
    this.value = { ...sent, steps: [] };
    const settled = Promise.withResolvers<void>();
    this.settled = settled.promise;
    void this.#follow(parts, settled.resolve).finally(settled.resolve);
  }

  /** Stops following, as soon as the message has settled. */
  end(): void {
    this.#isOver = true;
  }

  async #follow({ read, plan, onChange }: Parts, settle: () => void): Promise<void> {
    const { start, planned } = this.value;
    const sentAt = performance.now();
    for (let isYoung = true; isYoung || !this.#isOver;) {
      await delay(isYoung ? SOON_MS : LATER_MS, null, { ref: false });
      isYoung = performance.now() - sentAt < SETTLES_MS;
      // Until its publish has passed the link, the log has nothing of it.
      const trace = await read(start).catch(() => null);
      if (trace !== null) this.value = { ...this.value, steps: pathOf(trace, plan(), planned) };
      onChange();
      const isDone = trace?.isOpen === false && this.value.steps.every(({ outcome }) => outcome !== 'waiting');
      if (!isYoung || (isDone && trace.spans.some(({ kind }) => kind === 'input'))) settle();
      if (!isYoung && isDone) return;
    }
  }
}
