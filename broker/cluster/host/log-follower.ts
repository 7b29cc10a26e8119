import type { LogLine } from '../lab/model/node.ts';

/** How long to collect lines before sending them. */
const BATCH_MS = 100;
/** Maximum number of waiting lines. Older ones are dropped and counted. */
const MAX_WAITING = 5_000;

/**
 * Sends log lines to one subscriber in batches. A batch is sent only after the previous batch has been written to the
 * IPC channel. If the subscriber is slow, the oldest waiting lines are dropped and counted, so that memory stays
 * bounded.
 */
export class LogFollower {
  readonly nodes: ReadonlySet<string>;
  readonly #send: (lines: LogLine[], dropped: number) => Promise<void>;
  #waiting: LogLine[] = [];
  #dropped = 0;
  #timer: NodeJS.Timeout | null = null;
  #sending = false;

  constructor(nodes: readonly string[], send: (lines: LogLine[], dropped: number) => Promise<void>) {
    this.nodes = new Set(nodes);
    this.#send = send;
  }

  /** Sends the lines that were logged before the reader subscribed. They go out at once, without the batching delay. */
  begin(held: readonly LogLine[]): void {
    this.#enqueue(held);
    if (held.length > 0) void this.#flush();
  }

  add(lines: readonly LogLine[]): void {
    this.#enqueue(lines);
    this.#schedule();
  }

  close(): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#waiting = [];
  }

  #enqueue(lines: readonly LogLine[]): void {
    this.#waiting.push(...lines);
    const excess = this.#waiting.length - MAX_WAITING;
    if (excess > 0) {
      this.#waiting.splice(0, excess);
      this.#dropped += excess;
    }
  }

  #schedule(): void {
    if (this.#timer || this.#sending || this.#waiting.length === 0) return;
    this.#timer = setTimeout(() => void this.#flush(), BATCH_MS);
  }

  async #flush(): Promise<void> {
    this.#timer = null;
    const [lines, dropped] = [this.#waiting, this.#dropped];
    this.#waiting = [];
    this.#dropped = 0;
    this.#sending = true;
    await this.#send(lines, dropped);
    this.#sending = false;
    this.#schedule();
  }
}
