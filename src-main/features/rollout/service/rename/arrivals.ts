const ID = /^(.+)-(\d+)$/;

/**
 * Counts the test messages that one subscriber or consumer receives in a rehearsal. Each message's id consists of the
 * id of the load run that published it and a sequence number.
 */
export class Arrivals {
  readonly #runs = new Map<string, Map<number, number>>();

  /** @param id the message's header `Nats-Msg-Id` */
  add(id = ''): void {
    const [, run, number] = ID.exec(id) ?? [];
    if (run === undefined) return;
    const seen = this.#runs.get(run) ?? new Map<number, number>();
    this.#runs.set(run, seen);
    seen.set(Number(number), (seen.get(Number(number)) ?? 0) + 1);
  }

  /** How many distinct messages of one load run have arrived. */
  count(run: string): number {
    return this.#runs.get(run)?.size ?? 0;
  }

  /**
   * Compares this receiver's messages with those of `all`, a receiver that has every message of the load run. Returns
   * how many messages were expected, how many this receiver missed, and how many it got twice.
   */
  against(all: Arrivals, run: string): { expected: number; missed: number; twice: number } {
    const own = this.#runs.get(run) ?? new Map<number, number>();
    const expected = [...(all.#runs.get(run)?.keys() ?? [])];
    return {
      expected: expected.length,
      missed: expected.filter((number) => !own.has(number)).length,
      twice: [...own.values()].filter((times) => times > 1).length,
    };
  }
}
