import { formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { NO_ID } from '../../history/operations.ts';
import type { Stored } from '../../history/stored.ts';
import type { Evidence } from '../evidence.ts';
import { holds, Offenders, unknown, type Invariant } from '../invariant.ts';

/**
 * Within the stream's duplicate window, a message id must be stored only once. After that window, the server may store
 * the same id again. A message without an id may be stored once for each attempt to publish it.
 */
export const noDuplicates: Invariant = {
  id: 'no-duplicates',
  title: 'No message is stored twice',
  kind: 'safety',
  check(evidence) {
    const { served } = evidence;
    const { stream, operations } = evidence.history;
    if (!served) return unknown('The stream was not read back.');
    const twice = new Offenders();
    const seen = new LastSeen(evidence);
    let afterWindow = 0;
    const { stored } = served;
    for (let index = 0; index < stored.length; index += 1) {
      const row = evidence.operationOf(stored, index);
      if (row < 0) continue;
      const previous = seen.replace(stored, index, row);
      if (previous < 0) continue;
      const apartMs = stored.storedAt[index]! - stored.storedAt[previous]!;
      if (stored.idNumber[index] === NO_ID) {
        if (seen.timesOf(row) <= operations.attempts[row]!) continue;
      } else if (apartMs >= stream.duplicateWindowMs) {
        afterWindow += 1;
        continue;
      }
      twice.add(
        () =>
          `${evidence.nameOf(row)} at sequence ${stored.sequence[previous]} and again at ${stored.sequence[index]}, ` +
          `${formatLength(apartMs)} later`,
      );
    }
    const window = formatLength(stream.duplicateWindowMs);
    return twice.result(
      (count) => `${formatCountOf(count, 'message')} stored twice within ${window}.`,
      () =>
        holds(
          afterWindow === 0
            ? 'Each message id is in the stream only once.'
            : `No id occurs twice within the duplicate window of ${window}. ${formatCountOf(afterWindow, 'id')} occurred again later, which is allowed.`,
        ),
    );
  },
};

/**
 * Finds repeats while a replica's messages are scanned in order, by remembering where in the replica each message last
 * occurred. A message is recognised by its `Nats-Msg-Id`, or, if it has none, by the operation that published it.
 */
class LastSeen {
  readonly #evidence: Evidence;
  readonly #indexes: Int32Array;
  readonly #times: Uint16Array;

  constructor(evidence: Evidence) {
    this.#evidence = evidence;
    this.#indexes = new Int32Array(evidence.history.operations.length).fill(-1);
    this.#times = new Uint16Array(evidence.history.operations.length);
  }

  /** Returns how many times the message that the operation in `row` published has occurred so far. */
  timesOf(row: number): number {
    return this.#times[row]!;
  }

  /**
   * Records that a message occurs at `index` in the replica. Returns the index of its previous occurrence, or -1. All
   * messages with the same id are recorded under the row of the operation that first used the id.
   */
  replace(stored: Stored, index: number, row: number): number {
    const id = stored.idNumber[index]!;
    const key = id === NO_ID ? row : this.#evidence.rowOf(stored.publisher[index]!, id);
    if (key < 0) return -1;
    const previous = this.#indexes[key]!;
    this.#indexes[key] = index;
    this.#times[key]! += 1;
    return previous;
  }
}
