import { Column, float64, uint8, uint16, uint32 } from './column.ts';
import { Words } from './format.ts';
import { ACKED, INDETERMINATE, OPEN, REFUSED, type PublishResult } from './outcome.ts';

/** The value of the column `idNumber` for a message without a `Nats-Msg-Id`. */
export const NO_ID = 0xffff_ffff;

/**
 * Every message that a run tried to publish, one row each, in the order of their creation. Times are milliseconds since
 * the start of the run on one monotonic clock. `publisher` and `number` identify a message. A message's `Nats-Msg-Id`
 * consists of `publisher` and `idNumber`. `idNumber` equals `number`, unless the experiment uses an id twice on
 * purpose.
 */
export interface Operations {
  readonly length: number;
  /** Index into the history's publishers. */
  readonly publisher: Uint16Array;
  /** The number of the message. Each publisher counts from 0. */
  readonly number: Uint32Array;
  readonly idNumber: Uint32Array;
  /** The subject, as an index into the history's subjects. */
  readonly subject: Uint16Array;
  /** Hash of the published body; see `hashOf`. */
  readonly hash: Float64Array;
  readonly invokedAt: Float64Array;
  /** When the publish got its outcome; NaN until then. */
  readonly endedAt: Float64Array;
  readonly outcome: Uint8Array;
  /** The sequence from the ack; 0 without one. */
  readonly sequence: Float64Array;
  /** 1 if the ack reported a duplicate. */
  readonly duplicate: Uint8Array;
  /** Error code of a refusal; 0 without one. */
  readonly code: Uint16Array;
  /**
   * An index into `words`. The text there is the name of the stream that acked the message, or the reason why the
   * publish failed.
   */
  readonly word: Uint16Array;
  readonly attempts: Uint16Array;
  /** Number of the publisher's connection that sent the last attempt. */
  readonly connection: Uint16Array;
  readonly words: readonly string[];
}

/** What the publisher knows when it creates a message. */
export interface Taken {
  publisher: number;
  number: number;
  idNumber: number;
  subject: number;
  hash: number;
}

/**
 * Records each published message (an operation) and its outcome. Throws if a message gets a second outcome, which would
 * be a bug.
 */
export class OperationLog {
  readonly #publisher = new Column(uint16);
  readonly #number = new Column(uint32);
  readonly #idNumber = new Column(uint32);
  readonly #subject = new Column(uint16);
  readonly #hash = new Column(float64);
  readonly #invokedAt = new Column(float64);
  readonly #endedAt = new Column(float64);
  readonly #outcome = new Column(uint8);
  readonly #sequence = new Column(float64);
  readonly #duplicate = new Column(uint8);
  readonly #code = new Column(uint16);
  readonly #word = new Column(uint16);
  readonly #attempts = new Column(uint16);
  readonly #connection = new Column(uint16);
  readonly #words = new Words();

  /** Records a new operation and returns its row. */
  begin(taken: Taken, at: number): number {
    this.#publisher.push(taken.publisher);
    this.#number.push(taken.number);
    this.#idNumber.push(taken.idNumber);
    this.#subject.push(taken.subject);
    this.#hash.push(taken.hash);
    this.#invokedAt.push(at);
    this.#endedAt.push(Number.NaN);
    this.#outcome.push(OPEN);
    this.#sequence.push(0);
    this.#duplicate.push(0);
    this.#code.push(0);
    this.#word.push(0);
    this.#attempts.push(0);
    this.#connection.push(0);
    return this.#publisher.length - 1;
  }

  /** Records that the publisher has sent an attempt. `connection` is the number of the connection that it used. */
  attempted(row: number, connection: number): void {
    this.#attempts.set(row, this.#attempts.at(row) + 1);
    this.#connection.set(row, connection);
  }

  end(row: number, outcome: PublishResult, at: number): void {
    if (this.#outcome.at(row) !== OPEN) throw new Error(`operation ${row} has an outcome already`);
    this.#endedAt.set(row, at);
    switch (outcome.kind) {
      case 'acked':
        this.#outcome.set(row, ACKED);
        this.#sequence.set(row, outcome.sequence);
        this.#duplicate.set(row, outcome.duplicate ? 1 : 0);
        return this.#word.set(row, this.#words.numberOf(outcome.stream));
      case 'refused':
        this.#outcome.set(row, REFUSED);
        this.#code.set(row, outcome.code);
        return this.#word.set(row, this.#words.numberOf(outcome.reason));
      case 'indeterminate':
        this.#outcome.set(row, INDETERMINATE);
        return this.#word.set(row, this.#words.numberOf(outcome.reason));
    }
  }

  view(): Operations {
    return {
      length: this.#publisher.length,
      publisher: this.#publisher.view(),
      number: this.#number.view(),
      idNumber: this.#idNumber.view(),
      subject: this.#subject.view(),
      hash: this.#hash.view(),
      invokedAt: this.#invokedAt.view(),
      endedAt: this.#endedAt.view(),
      outcome: this.#outcome.view(),
      sequence: this.#sequence.view(),
      duplicate: this.#duplicate.view(),
      code: this.#code.view(),
      word: this.#word.view(),
      attempts: this.#attempts.view(),
      connection: this.#connection.view(),
      words: this.#words.texts,
    };
  }
}
