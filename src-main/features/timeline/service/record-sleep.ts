import { uptime } from 'node:os';
import { Emitter } from '#basics/emitter.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { Recorder } from './recorder.ts';

const POLL_MS = 1_000;
/** The shortest time between two polls that counts as a standstill. A busy machine delays a poll by less. */
const STANDSTILL_MS = 3 * POLL_MS;

interface SleepClocks {
  /** Milliseconds since the epoch. */
  now(): number;
  /** Milliseconds since the computer was started, its sleep included. */
  sinceBoot(): number;
  /** The milliseconds since this process started, on its monotonic clock. On Linux, this leaves out the time asleep. */
  awake(): number;
}

const CLOCKS: SleepClocks = {
  now: () => Date.now(),
  sinceBoot: () => uptime() * 1_000,
  awake: () => performance.now(),
};

/**
 * Puts each sleep of the computer on the timeline, where it explains why nothing happened for a while. On Linux, a
 * process's monotonic clock stops during sleep, while the time since boot continues. On macOS and Windows both
 * continue, so there only the desktop app knows, from the system's power events.
 *
 * Any other time in which this process did not run, as after SIGSTOP, is recorded as a standstill.
 */
export class SleepRecorder implements Disposable {
  readonly #recorder: Recorder;
  readonly #listeners = new Emitter<[from: number, to: number]>();
  readonly #clocks: SleepClocks;
  readonly #timer: NodeJS.Timeout;
  #asleep: number;
  #awake: number;
  #until = 0;

  constructor(recorder: Recorder, clocks = CLOCKS) {
    this.#recorder = recorder;
    this.#clocks = clocks;
    this.#asleep = clocks.sinceBoot() - clocks.awake();
    this.#awake = clocks.awake();
    this.#timer = setInterval(() => this.checkClocks(), POLL_MS);
    this.#timer.unref();
  }

  /** Registers a listener that gets the start and end of each sleep, in milliseconds since the epoch. */
  onSlept(notify: (from: number, to: number) => void): void {
    this.#listeners.on(notify);
  }

  /** Detects a sleep by comparing the time since boot with the time awake, and a standstill by a late poll. */
  checkClocks(): void {
    const awake = this.#clocks.awake();
    const sincePoll = awake - this.#awake;
    this.#awake = awake;
    const asleep = this.#clocks.sinceBoot() - awake;
    const slept = asleep - this.#asleep;
    this.#asleep = asleep;
    const now = this.#clocks.now();
    this.slept(now - slept, now);
    this.#stoodStill(Math.max(this.#until, Math.round(now - sincePoll)), now);
  }

  /**
   * Records a sleep of the computer. Ignores a sleep that is too short to explain anything. Also ignores one that is
   * already recorded, because both the system's power events and `checkClocks` can report it.
   */
  slept(from: number, to: number): void {
    if (to - from < 2 * POLL_MS || from < this.#until) return;
    this.#until = to;
    this.#listeners.emit(from, to);
    const length = formatUptime(to - from);
    const sleep = {
      lane: 'advisories',
      kind: 'computer.slept',
      at: from,
      endedAt: to,
      severity: 'late',
      title: `Computer slept ${length}`,
      text: `The computer slept for ${length}. No node, load or experiment could run in this time.`,
    } as const;
    // The system's report can come after the poll that took the same time for a standstill.
    const same = this.#recorder.findRecent(
      ({ kind, endedAt }) => kind === 'host.standstill' && (endedAt ?? 0) > from + POLL_MS,
    );
    if (same === null) this.#recorder.add(sleep);
    else this.#recorder.change(same.id, sleep);
  }

  #stoodStill(from: number, to: number): void {
    if (to - from < STANDSTILL_MS) return;
    const length = formatUptime(to - from);
    this.#recorder.add({
      lane: 'advisories',
      kind: 'host.standstill',
      at: from,
      endedAt: to,
      severity: 'late',
      title: `Jetlab stood still ${length}`,
      text: `Jetlab stood still for about ${length}, and saw nothing in this time. Its process was suspended, or the computer was asleep or overloaded.`,
    });
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }
}
