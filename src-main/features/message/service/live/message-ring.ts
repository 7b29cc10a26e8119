import type { MessageHeaders } from '../message-headers.ts';
import { ByteSlabs } from './byte-slabs.ts';

export interface Arrival {
  /** Number of the message among all received ones, from 1. */
  n: number;
  at: number;
  source: number;
  member: number;
  subject: string;
  reply: string | null;
  headers: MessageHeaders;
  payload: Uint8Array;
  /** 0 if the message does not come from a stream. */
  seq: number;
}

export interface RingBounds {
  messages: number;
  bytes: number;
}

/**
 * A ring buffer for the newest messages of a live session, limited in number and bytes. Each message gets an ordinal, a
 * running number that is never reused. The buffer holds the ordinals from `first` to just before `end`.
 */
export class MessageRing {
  readonly bounds: RingBounds;
  readonly #arrivals: (Omit<Arrival, 'payload'> & { slab: number; offset: number; size: number })[];
  readonly #slabs = new ByteSlabs();
  #first = 0;
  #end = 0;
  #bytes = 0;

  constructor(bounds: RingBounds) {
    this.bounds = bounds;
    this.#arrivals = [];
  }

  get first(): number {
    return this.#first;
  }

  get end(): number {
    return this.#end;
  }

  get kept(): number {
    return this.#end - this.#first;
  }

  /** The total size of the payloads in the buffer, in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  hasCapacityFor(size: number): boolean {
    return this.kept < this.bounds.messages && (this.kept === 0 || this.#bytes + size <= this.bounds.bytes);
  }

  /** Adds a message to the buffer. Returns how many old ones it removed to make space. */
  push({ payload, ...rest }: Arrival): number {
    let gone = 0;
    for (; !this.hasCapacityFor(payload.length); gone++) this.#dropOldest();
    const kept = { ...rest, ...this.#slabs.add(payload), size: payload.length };
    const at = this.#end % this.bounds.messages;
    const replaced = this.#arrivals[at];
    // Reuse the object of the overwritten message. Discarded objects would pile up, because the garbage collector frees
    // long-lived objects only when the heap has grown a lot.
    if (replaced === undefined) this.#arrivals[at] = kept;
    else Object.assign(replaced, kept);
    this.#end++;
    this.#bytes += payload.length;
    return gone;
  }

  /**
   * Returns the message with this ordinal; `null` if it has left the buffer. The payload is a view that is valid until
   * the next push.
   */
  at(ordinal: number): Arrival | null {
    if (ordinal < this.#first || ordinal >= this.#end) return null;
    const found = this.#arrivals[ordinal % this.bounds.messages];
    if (found === undefined) return null;
    return { ...found, payload: this.#slabs.read(found, found.size) };
  }

  /** Removes all messages. Returns how many there were. */
  clear(): number {
    const { kept } = this;
    this.#first = this.#end;
    this.#bytes = 0;
    this.#arrivals.length = 0;
    this.#slabs.clear();
    return kept;
  }

  #dropOldest(): void {
    const oldest = this.#arrivals[this.#first % this.bounds.messages];
    this.#first++;
    if (oldest) this.#bytes -= oldest.size;
    const next = this.#arrivals[this.#first % this.bounds.messages];
    if (this.#first < this.#end && next) this.#slabs.release(next.slab);
  }
}
