/** The typed arrays of the columns. */
export type Numbers = Float64Array | Uint32Array | Uint16Array | Uint8Array;

const INITIAL_CAPACITY = 1_024;

/** A typed array that grows by doubling. Stores one number per row without an object for each. */
export class Column<A extends Numbers> {
  readonly #make: (length: number) => A;
  #values: A;
  #length = 0;

  constructor(make: (length: number) => A) {
    this.#make = make;
    this.#values = make(INITIAL_CAPACITY);
  }

  get length(): number {
    return this.#length;
  }

  push(value: number): void {
    if (this.#length === this.#values.length) this.#grow();
    this.#values[this.#length] = value;
    this.#length += 1;
  }

  set(row: number, value: number): void {
    this.#values[row] = value;
  }

  at(row: number): number {
    return this.#values[row] ?? Number.NaN;
  }

  /**
   * Returns a view of the rows added so far, without copying them. The view does not include rows that are added later,
   * but it does reflect later changes to the rows that it has.
   */
  view(): A {
    return this.#values.subarray(0, this.#length) as A;
  }

  #grow(): void {
    const larger = this.#make(this.#values.length * 2);
    larger.set(this.#values);
    this.#values = larger;
  }
}

export const float64 = (length: number): Float64Array => new Float64Array(length);
export const uint32 = (length: number): Uint32Array => new Uint32Array(length);
export const uint16 = (length: number): Uint16Array => new Uint16Array(length);
export const uint8 = (length: number): Uint8Array => new Uint8Array(length);
