import type { History, Replica } from '../history/history.ts';
import { ACKED, OPEN } from '../history/outcome.ts';
import { NO_PUBLISHER, type Stored } from '../history/stored.ts';
import { publishGaps, type PublishGap } from './publish-gaps.ts';

/**
 * Wraps the recorded history of an experiment with the look-ups that several invariants need, each computed once. An
 * operation is the publishing of one message, and a row is its index in `history.operations`. -1 means not found.
 */
export class Evidence {
  readonly history: History;
  readonly #rows: Int32Array[];
  #ended: Uint32Array | null = null;
  #gaps: readonly PublishGap[] | null = null;
  readonly #indexes = new Map<Replica, Int32Array>();

  constructor(history: History) {
    this.history = history;
    this.#rows = rowsByNumber(history);
  }

  /** The stream's contents as read from the node that was the stream's leader when the experiment ended. */
  get served(): Replica | null {
    return this.history.replicas[0] ?? null;
  }

  isAcked(row: number): boolean {
    return this.history.operations.outcome[row] === ACKED;
  }

  isDuplicateAck(row: number): boolean {
    return this.history.operations.duplicate[row] === 1;
  }

  /** Returns the row of the operation in which this publisher published its message with this number. */
  rowOf(publisher: number, number: number): number {
    return this.#rows[publisher]?.[number] ?? -1;
  }

  /** Returns the row of the operation that published the stored message at `index`. */
  operationOf(stored: Stored, index: number): number {
    const publisher = stored.publisher[index] ?? NO_PUBLISHER;
    return publisher === NO_PUBLISHER ? -1 : this.rowOf(publisher, stored.number[index]!);
  }

  /**
   * Returns an array that maps the row of each published message to the index at which that message first occurs in the
   * replica.
   */
  indexesIn(replica: Replica): Int32Array {
    const known = this.#indexes.get(replica);
    if (known) return known;
    const indexes = new Int32Array(this.history.operations.length).fill(-1);
    for (let index = replica.stored.length - 1; index >= 0; index -= 1) {
      const row = this.operationOf(replica.stored, index);
      if (row >= 0) indexes[row] = index;
    }
    this.#indexes.set(replica, indexes);
    return indexes;
  }

  /**
   * Returns the index of an acked message in the leader's replica, even if it is not at the sequence that its ack
   * named. If the message is not there and its ack reported a duplicate, returns the index of the first message with
   * the same id.
   */
  indexElsewhere(row: number): number {
    if (!this.served) return -1;
    const indexes = this.indexesIn(this.served);
    const own = indexes[row] ?? -1;
    if (own >= 0 || !this.isDuplicateAck(row)) return own;
    const { publisher, idNumber } = this.history.operations;
    return indexes[this.rowOf(publisher[row]!, idNumber[row]!)] ?? -1;
  }

  /**
   * Whether the stored message at `index` is the message that the ack of the operation in `row` refers to. The ack of a
   * duplicate refers to the earlier message with the same id.
   */
  isAckedBy(stored: Stored, index: number, row: number): boolean {
    const { operations } = this.history;
    if (stored.publisher[index] !== operations.publisher[row]) return false;
    if (stored.number[index] === operations.number[row]) return true;
    return this.isDuplicateAck(row) && stored.idNumber[index] === operations.idNumber[row];
  }

  /** The rows of the operations that have an outcome, sorted by the time at which they ended. */
  get ended(): Uint32Array {
    if (this.#ended) return this.#ended;
    const { outcome, endedAt, length } = this.history.operations;
    const rows = new Uint32Array(length);
    let count = 0;
    let isSorted = true;
    for (let row = 0; row < length; row += 1) {
      if (outcome[row] === OPEN) continue;
      if (count > 0 && endedAt[row]! < endedAt[rows[count - 1]!]!) isSorted = false;
      rows[count] = row;
      count += 1;
    }
    const ended = rows.subarray(0, count);
    if (!isSorted) ended.sort((a, b) => endedAt[a]! - endedAt[b]!);
    return (this.#ended = ended);
  }

  /** Periods in which a publisher's messages waited and no ack came, sorted by their start. */
  get gaps(): readonly PublishGap[] {
    return (this.#gaps ??= publishGaps(this.history, this.ended));
  }

  /** Names an operation by its publisher and number: "p1 #42". */
  nameOf(row: number): string {
    const { publisher, number } = this.history.operations;
    return this.nameOfMessage(publisher[row] ?? NO_PUBLISHER, number[row] ?? 0);
  }

  nameOfMessage(publisher: number, number: number): string {
    return `${this.history.publishers[publisher]?.name ?? 'unknown'} #${number}`;
  }
}

/** Returns the index in `stored` of the message with this stream sequence, or -1. */
export function indexOf(stored: Stored, sequence: number): number {
  const { sequence: sequences, length } = stored;
  if (length === 0) return -1;
  // Usually there are no deleted messages. Then the index follows from the distance to the first sequence.
  const direct = sequence - sequences[0]!;
  if (direct >= 0 && direct < length && sequences[direct] === sequence) return direct;
  let low = 0;
  let high = length - 1;
  while (low <= high) {
    const middle = (low + high) >> 1;
    const found = sequences[middle]!;
    if (found === sequence) return middle;
    if (found < sequence) low = middle + 1;
    else high = middle - 1;
  }
  return -1;
}

function rowsByNumber({ publishers, operations }: History): Int32Array[] {
  const greatest = publishers.map(() => -1);
  for (let row = 0; row < operations.length; row += 1) {
    const publisher = operations.publisher[row]!;
    greatest[publisher] = Math.max(greatest[publisher] ?? -1, operations.number[row]!);
  }
  const rows = greatest.map((number) => new Int32Array(number + 1).fill(-1));
  for (let row = 0; row < operations.length; row += 1) {
    rows[operations.publisher[row]!]![operations.number[row]!] = row;
  }
  return rows;
}
