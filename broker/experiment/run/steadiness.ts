import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { ClientStatus } from '../client/protocol.ts';

/** Tracks how long the load has been steady, which means that every publisher has had acks without interruption. */
export class Steadiness {
  /** The leader when the load first became steady. */
  leader: NodeName | null = null;
  readonly #timeoutMs: readonly number[];
  #since: number | null = null;
  #at = 0;

  constructor(publishers: readonly { rate: number }[]) {
    // A publisher may go without an ack for three times the interval between its messages, and at least for 500 ms,
    // because its status is reported only periodically.
    this.#timeoutMs = publishers.map(({ rate }) => Math.max(500, 3_000 / rate));
  }

  get forMs(): number {
    return this.#since === null ? 0 : this.#at - this.#since;
  }

  take(status: ClientStatus): void {
    const isFlowing = status.publishers.every(({ lastAckAt }, index) => {
      return lastAckAt !== null && status.at - lastAckAt < (this.#timeoutMs[index] ?? 0);
    });
    this.#at = status.at;
    this.#since = isFlowing ? (this.#since ?? status.at) : null;
  }
}
