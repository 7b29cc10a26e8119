import type { Advisory } from '#broker/cluster/raft/model/advisory.ts';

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
  /** For each consumer: when each of its sequences was last given up, by the clock of the servers. */
  readonly #sequences = new Map<string, Map<unknown, number>>();

  /**
   * The count for the consumer with this Raft group id.
   *
   * @param created the consumer's creation time. Only that time distinguishes it from an earlier consumer of the same
   *   name, because a cluster also sends the "created" advisory after each update
   */
  of(group: string, created: string): number {
    const since = Date.parse(created) || 0;
    return [...(this.#sequences.get(group)?.values() ?? [])].filter((at) => at >= since).length;
  }

  handleAdvisory({ kind, group, facts, at }: Advisory): void {
    if (group === null) return;
    if (kind === 'consumer-deleted') this.#sequences.delete(group);
    if (kind !== 'max-deliveries') return;
    const times = this.#sequences.get(group) ?? new Map<unknown, number>();
    if (times.size < MAX_SEQUENCES) this.#sequences.set(group, times.set(facts['stream_seq'], at));
  }

  clear(): void {
    this.#sequences.clear();
  }
}
