import type { ProgramGap } from './model/program.ts';

/**
 * A failure this soon after the end of a gap (a period of failed publishes or broken connections) continues that gap.
 */
const JOIN_MS = 1_000;
/**
 * If a program tries nothing for this long, its open gap counts as over. The program has given up, or has nothing to
 * send.
 */
const IDLE_MS = 15_000;
const KEPT = 20;

/**
 * Finds the gaps of one program: the periods in which its publishes got no ack or its connection was broken. Failures
 * and successes must be reported in chronological order.
 */
export class Gaps {
  readonly all: ProgramGap[] = [];
  #lastTrouble = 0;

  get isOpen(): boolean {
    return this.all.at(-1)?.endedAt === null;
  }

  /** @param refusal the subject and the reason, if a publish was refused */
  trouble(at: number, what: 'publishes' | 'broken', refusal?: string): void {
    let gap = this.all.at(-1);
    if (gap === undefined || (gap.endedAt !== null && at - gap.endedAt > JOIN_MS)) {
      gap = { startedAt: at, endedAt: null, publishes: 0, broken: 0 };
      if (this.all.push(gap) > KEPT) this.all.shift();
    }
    gap.endedAt = null;
    if (what === 'publishes' && refusal !== undefined && (gap.publishes === 0 || 'refusal' in gap))
      gap.refusal = refusal;
    else if (what === 'publishes') delete gap.refusal;
    gap[what]++;
    this.#lastTrouble = at;
  }

  /** Ends the open gap, because a publish got its response or the program has disconnected. */
  progress(at: number): void {
    const gap = this.all.at(-1);
    if (gap?.endedAt === null) gap.endedAt = Math.max(at, this.#lastTrouble);
  }

  /** Ends an open gap at its last failure, if that failure is more than `IDLE_MS` ago. */
  idle(now: number): void {
    if (now - this.#lastTrouble > IDLE_MS) this.progress(this.#lastTrouble);
  }

  /** Records a reconnect. This ends the open gap only if no publish has failed during the gap. */
  connected(at: number): void {
    if (this.all.at(-1)?.publishes === 0) this.progress(at);
  }
}
