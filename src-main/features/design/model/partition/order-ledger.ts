import type { KeyOrder, OutOfOrder } from './trial.ts';

/** A message that a worker has finished. */
export interface Finished {
  key: string;
  /** The message's position among the messages of its key, from 1. */
  number: number;
  partition: number;
  sequence: number;
  member: number;
}

interface Row extends KeyOrder {
  seen: Set<number>;
  last: number;
}

/**
 * Simulates the workers' database in a partition trial. It records each processed message before the worker's ack, and
 * checks that the messages of each key are in order.
 * The same message twice in a row counts as in order, because a worker can die between processing and acking. An older
 * message after a newer one is out of order.
 */
export class OrderLedger {
  readonly #rows = new Map<string, Row>();
  #first: OutOfOrder | null = null;

  constructor(keys: readonly string[]) {
    for (const key of keys) {
      const empty = { published: 0, done: 0, again: 0, last: 0 };
      this.#rows.set(key, { key, partition: null, ...empty, members: [], first: null, seen: new Set() });
    }
  }

  /** Records that the stream has acked the messages of the key up to `number`. */
  published(key: string, number: number): void {
    const row = this.#rows.get(key);
    if (row) row.published = Math.max(row.published, number);
  }

  finished({ key, number, partition, sequence, member }: Finished): void {
    const row = this.#rows.get(key);
    if (row === undefined) return;
    // A worker can finish a message before the publisher gets its ack, so record it as published here too.
    this.published(key, number);
    if (number !== row.last + 1 && number !== row.last) {
      row.first ??= { key, number, expected: row.last + 1, sequence, member };
      this.#first ??= row.first;
    }
    if (row.seen.has(number)) row.again += 1;
    row.seen.add(number);
    Object.assign(row, { partition, last: number, done: row.seen.size });
    if (!row.members.includes(member)) row.members.push(member);
  }

  get keys(): KeyOrder[] {
    return [...this.#rows.values()].map(({ seen: _seen, last: _last, ...row }) => ({
      ...row,
      members: [...row.members],
    }));
  }

  /** The first message out of order. */
  get first(): OutOfOrder | null {
    return this.#first;
  }

  /** Whether the workers have finished every published message. */
  get isWhole(): boolean {
    return [...this.#rows.values()].every(({ published, done }) => done === published);
  }

  get verdict(): 'held' | 'broken' | 'unproved' {
    if (this.#first !== null) return 'broken';
    return this.isWhole && [...this.#rows.values()].some(({ done }) => done > 0) ? 'held' : 'unproved';
  }
}
