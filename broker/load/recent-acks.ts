/** The most acks that are kept. Reading their messages back should take about a second. */
const MAX_ACKS = 10_000;
const MAX_BYTES = 32 * 1024 ** 2;

/** A message of a load by its number, and the stream sequence that its ack named. */
export type Ack = [number: number, sequence: number];

/** The newest acks of a load, so that their messages can be looked up in the stream. */
export class RecentAcks {
  readonly #max: number;
  #acks: Ack[] = [];

  /** @param size the bytes of a message */
  constructor(size: number) {
    this.#max = Math.min(MAX_ACKS, Math.floor(MAX_BYTES / Math.max(1, size)));
  }

  /** The kept acks, oldest first. */
  get all(): Ack[] {
    return this.#acks.slice(-this.#max);
  }

  add(ack: Ack): void {
    if (this.#acks.push(ack) === 2 * this.#max) this.#acks = this.all;
  }
}

/** The Nats-Msg-Id of a message of a load. */
export function loadMessageId(runId: string, number: number): string {
  return `${runId}-${number}`;
}
