// Imports the file directly, because broker/cluster/load/index.ts loads the NATS client library, which judging does not need.
import { AckGaps, type GapChange } from '#broker/cluster/load/ack-gaps.ts';
import type { History } from '../history/history.ts';
import { ACKED } from '../history/outcome.ts';

export interface PublishGap {
  /** Index of the publisher. */
  publisher: number;
  /** Milliseconds since the start of the run. */
  startedAt: number;
  endedAt: number;
  lengthMs: number;
  /** Whether an ack ended this period. If not, the period lasts until the publisher's last message had its outcome. */
  endedWithAck: boolean;
}

/**
 * The time step in which the history is replayed for `AckGaps`. `AckGaps` takes a long jump in time for a stalled
 * process, and this step is short enough to avoid that.
 */
const TICK_MS = 50;

/**
 * Finds the periods in which a publisher's messages waited and no ack came. Replays the recorded history through the
 * same rule that the load generator uses (broker/cluster/load/ack-gaps.ts). Time in which the experiment's own process stalled
 * does not count.
 *
 * @param ended the rows of the messages that have an outcome, sorted by the time of that outcome
 */
export function publishGaps(history: History, ended: Uint32Array): PublishGap[] {
  const gaps = history.publishers.flatMap((_, publisher) => gapsOf(history, ended, publisher));
  return gaps.toSorted((a, b) => a.startedAt - b.startedAt);
}

function gapsOf(history: History, ended: Uint32Array, publisher: number): PublishGap[] {
  const { operations } = history;
  const replay = new Replay(history, publisher);
  let waiting = 0;
  let nextEnd = 0;
  const playEndsUntil = (until: number): void => {
    for (; nextEnd < ended.length; nextEnd += 1) {
      const row = ended[nextEnd]!;
      const at = operations.endedAt[row]!;
      if (at > until) return;
      if (operations.publisher[row] !== publisher) continue;
      waiting -= 1;
      if (operations.outcome[row] === ACKED) replay.acked(at, waiting);
      else replay.seen(at);
    }
  };
  for (let row = 0; row < operations.length; row += 1) {
    if (operations.publisher[row] !== publisher) continue;
    const at = operations.invokedAt[row]!;
    playEndsUntil(at);
    waiting += 1;
    replay.expect(at);
  }
  playEndsUntil(Infinity);
  return replay.end();
}

class Replay {
  readonly #gaps = new AckGaps();
  readonly #found: PublishGap[] = [];
  readonly #publisher: number;
  readonly #stalls: History['stalls'];
  #now = Number.NaN;

  constructor(history: History, publisher: number) {
    this.#publisher = publisher;
    this.#stalls = history.stalls;
  }

  expect(at: number): void {
    this.seen(at);
    this.#gaps.expect(at);
  }

  acked(at: number, waiting: number): void {
    this.seen(at);
    this.#take(this.#gaps.acked(at, waiting), true);
  }

  /**
   * Moves the replay forward to `at` in small steps, and skips periods in which the experiment's own process stalled.
   */
  seen(at: number): void {
    if (Number.isNaN(this.#now)) this.#now = at;
    while (at - this.#now > TICK_MS) {
      const stall = this.#stalls.find((stall) => stall.at <= this.#now && this.#now < stall.at + stall.lengthMs);
      this.#now = stall ? Math.min(at, stall.at + stall.lengthMs) : this.#now + TICK_MS;
      this.#gaps.tick(this.#now);
    }
    this.#now = Math.max(this.#now, at);
  }

  end(): PublishGap[] {
    if (!Number.isNaN(this.#now)) this.#take(this.#gaps.rest(this.#now), false);
    return this.#found;
  }

  #take(change: GapChange | null, endedWithAck: boolean): void {
    if (change?.change !== 'closed') return;
    const { startedAt, lengthMs } = change.gap;
    this.#found.push({
      publisher: this.#publisher,
      startedAt,
      endedAt: startedAt + lengthMs,
      lengthMs,
      endedWithAck,
    });
  }
}
