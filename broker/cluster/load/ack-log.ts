/**
 * The most `AckRange`s that are kept. If the load is the stream's only publisher, a new range begins only after a
 * retry. With other publishers, each message can need its own range.
 */
const MAX_RANGES = 100_000;

/**
 * `count` acked messages whose numbers and stream sequences are both consecutive. The first is the load's message
 * `number`, which was stored at the stream sequence `sequence`.
 */
export type AckRange = [number: number, sequence: number, count: number];

/** The acks of a load, so that their messages can be looked up in the stream. */
export interface Acks {
  /** The number of all acks of the load. It exceeds the sum of the ranges if the oldest ranges were dropped. */
  total: number;
  /** Oldest first. */
  ranges: AckRange[];
}

/** Records every ack of a load. */
export class AckLog {
  #total = 0;
  #ranges: AckRange[] = [];

  get acks(): Acks {
    return { total: this.#total, ranges: this.#ranges.slice(-MAX_RANGES) };
  }

  add(number: number, sequence: number): void {
    this.#total += 1;
    const last = this.#ranges.at(-1);
    if (last && number === last[0] + last[2] && sequence === last[1] + last[2]) last[2] += 1;
    else if (this.#ranges.push([number, sequence, 1]) === 2 * MAX_RANGES) this.#ranges = this.acks.ranges;
  }
}

/** The Nats-Msg-Id of a message of a load. */
export function loadMessageId(runId: string, number: number): string {
  return `${runId}-${number}`;
}
