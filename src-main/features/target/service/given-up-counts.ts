import type { Advisory } from '#domain/lab/advisory.ts';

/**
 * How many message sequences are remembered per consumer, to limit memory. The cap is acceptable because the count is
 * only a lower bound anyway.
 */
const MAX_SEQUENCES = 10_000;

/**
 * Counts the messages of each consumer that have reached `max_deliver`, from advisories. The servers do not keep this
 * count. Each message counts once, even if it reaches `max_deliver` again after a reset of the consumer.
 */
export class GivenUpCounts {
  readonly #sequences = new Map<string, Set<unknown>>();

  /** The count for the consumer with this Raft group id. */
  of(group: string): number {
    return this.#sequences.get(group)?.size ?? 0;
  }

  handleAdvisory({ kind, group, facts }: Advisory): void {
    if (group === null) return;
    if (kind === 'consumer-created' || kind === 'consumer-deleted') this.#sequences.delete(group);
    if (kind !== 'max-deliveries' || this.of(group) >= MAX_SEQUENCES) return;
    this.#sequences.set(group, (this.#sequences.get(group) ?? new Set()).add(facts['stream_seq']));
  }

  clear(): void {
    this.#sequences.clear();
  }
}
