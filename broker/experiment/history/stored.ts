import { Column, float64, uint16, uint32 } from './column.ts';

/** The value of the column `publisher` for a message that no publisher of this run has sent. */
export const NO_PUBLISHER = 0xffff;

/** What Jetlab read from one replica, sorted by sequence. */
export interface Stored {
  readonly length: number;
  readonly sequence: Float64Array;
  /**
   * The publisher's index, from the header `Jetlab-Op` or else from `Nats-Msg-Id`; `NO_PUBLISHER` if neither names one.
   */
  readonly publisher: Uint16Array;
  readonly number: Uint32Array;
  /** The number from the message's `Nats-Msg-Id`; `NO_ID` if it has none. */
  readonly idNumber: Uint32Array;
  readonly subject: Uint16Array;
  /** Hash of the body. */
  readonly hash: Float64Array;
  /** When the leader stored the message, by the server's clock: milliseconds since the start of the run. */
  readonly storedAt: Float64Array;
}

export interface StoredMessage {
  sequence: number;
  publisher: number;
  number: number;
  idNumber: number;
  subject: number;
  hash: number;
  storedAt: number;
}

/** Collects the messages that Jetlab reads from one replica into the columns of `Stored`. */
export class StoredLog {
  readonly #sequence = new Column(float64);
  readonly #publisher = new Column(uint16);
  readonly #number = new Column(uint32);
  readonly #idNumber = new Column(uint32);
  readonly #subject = new Column(uint16);
  readonly #hash = new Column(float64);
  readonly #storedAt = new Column(float64);

  get length(): number {
    return this.#sequence.length;
  }

  add(message: StoredMessage): void {
    this.#sequence.push(message.sequence);
    this.#publisher.push(message.publisher);
    this.#number.push(message.number);
    this.#idNumber.push(message.idNumber);
    this.#subject.push(message.subject);
    this.#hash.push(message.hash);
    this.#storedAt.push(message.storedAt);
  }

  view(): Stored {
    return {
      length: this.#sequence.length,
      sequence: this.#sequence.view(),
      publisher: this.#publisher.view(),
      number: this.#number.view(),
      idNumber: this.#idNumber.view(),
      subject: this.#subject.view(),
      hash: this.#hash.view(),
      storedAt: this.#storedAt.view(),
    };
  }
}
