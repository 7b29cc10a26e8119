/**
 * The messages that the members of a Raft group send to each other, as nats-server writes them (`server/raft.go`). All
 * numbers are little endian. A peer id has 8 characters.
 *
 *     $NRG.AE.<group>   append entry (a heartbeat if it is empty)    leader ──> followers
 *     $NRG.V.<group>    request for votes                            candidate ──> all
 *     $NRG.R.<inbox>    vote (17 bytes), or answer to an append entry (25 bytes)
 */
export type RaftMessage =
  | {
      kind: 'append';
      leader: string;
      term: number;
      committed: number;
      /** The last entry of the leader's log before the entries of this message. */
      previous: LogEnd;
      entries: number;
    }
  | { kind: 'answer'; peer: string; term: number; index: number; accepted: boolean }
  | { kind: 'request'; candidate: string; term: number; last: LogEnd }
  | { kind: 'vote'; peer: string; term: number; granted: boolean; empty: boolean };

type MessageOf<K extends RaftMessage['kind']> = Extract<RaftMessage, { kind: K }>;

/** The last entry of a log. */
export interface LogEnd {
  index: number;
  term: number;
}

const ID_LENGTH = 8;
const LENGTH = { append: 42, answer: 25, request: 32, vote: 17 };

/**
 * Parses a Raft message; `null` if it has an unknown layout. Reads only the header of an append entry, never its data.
 */
export function readRaftMessage(subject: string, bytes: Uint8Array): RaftMessage | null {
  const read = new Reader(bytes);
  const message = subject.startsWith('$NRG.AE.')
    ? bytes.length >= LENGTH.append && readAppend(read)
    : subject.startsWith('$NRG.V.')
      ? bytes.length === LENGTH.request && readRequest(read)
      : subject.startsWith('$NRG.R.') && readReply(read, bytes.length);
  return message && read.isWhole ? message : null;
}

/** Encodes a vote request as a candidate sends it to `$NRG.V.<group>`. */
export function writeVoteRequest({ candidate, term, last }: Omit<MessageOf<'request'>, 'kind'>): Uint8Array {
  const bytes = new Uint8Array(LENGTH.request);
  const view = new DataView(bytes.buffer);
  [term, last.term, last.index].forEach((value, i) => view.setBigUint64(8 * i, BigInt(value), true));
  bytes.set(
    [...candidate].map((letter) => letter.charCodeAt(0)),
    LENGTH.request - ID_LENGTH,
  );
  return bytes;
}

function readAppend(read: Reader): RaftMessage {
  const leader = read.id();
  const [term, committed, previousTerm, previousIndex] = [read.number(), read.number(), read.number(), read.number()];
  const previous = { index: previousIndex, term: previousTerm };
  return { kind: 'append', leader, term, committed, previous, entries: read.short() };
}

function readRequest(read: Reader): RaftMessage {
  const [term, lastTerm, lastIndex] = [read.number(), read.number(), read.number()];
  return { kind: 'request', candidate: read.id(), term, last: { index: lastIndex, term: lastTerm } };
}

function readReply(read: Reader, length: number): RaftMessage | null {
  if (length === LENGTH.vote) {
    const [term, peer, flags] = [read.number(), read.id(), read.byte()];
    return { kind: 'vote', peer, term, granted: (flags & 1) !== 0, empty: (flags & 2) !== 0 };
  }
  if (length !== LENGTH.answer) return null;
  const [term, index, peer] = [read.number(), read.number(), read.id()];
  return { kind: 'answer', peer, term, index, accepted: read.byte() === 1 };
}

class Reader {
  /**
   * Becomes `false` after reading a number that JavaScript cannot hold exactly. No real term or index is that large.
   */
  isWhole = true;
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  number(): number {
    const value = Number(this.#view.getBigUint64(this.#next(8), true));
    this.isWhole &&= Number.isSafeInteger(value);
    return value;
  }

  short(): number {
    return this.#view.getUint16(this.#next(2), true);
  }

  byte(): number {
    return this.#view.getUint8(this.#next(1));
  }

  id(): string {
    const from = this.#next(ID_LENGTH);
    return String.fromCharCode(...this.#bytes.subarray(from, from + ID_LENGTH));
  }

  #next(length: number): number {
    const at = this.#at;
    this.#at += length;
    return at;
  }
}
