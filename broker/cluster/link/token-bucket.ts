/**
 * Sets the burst size: after a pause, this many milliseconds' worth of bytes may pass at once. Timers are too coarse
 * for a smaller value.
 */
const BURST_MS = 20;
const PIECE_MS = 5;

interface Waiting {
  turn: () => void;
  /** How many bytes this connection waits to send. At the end of a message, that can be fewer than one turn allows. */
  bytes: number;
}

/**
 * Limits the total bytes per second of all connections that share the bucket. Waiting connections take turns, and each
 * sends one small piece of data per turn.
 */
export class TokenBucket {
  readonly bytesPerSecond: number;
  readonly #perMs: number;
  readonly #burst: number;
  readonly #piece: number;
  readonly #line: Waiting[] = [];
  #tokens: number;
  #countedAt = performance.now();
  #timer: NodeJS.Timeout | null = null;
  /** True while a connection has its turn. That connection may take bytes before the waiting ones. */
  #hasTurn = false;

  constructor(bytesPerSecond: number) {
    this.bytesPerSecond = bytesPerSecond;
    this.#perMs = bytesPerSecond / 1_000;
    this.#burst = Math.max(1, this.#perMs * BURST_MS);
    this.#piece = Math.max(1, Math.floor(this.#perMs * PIECE_MS));
    this.#tokens = this.#burst;
  }

  /**
   * Takes tokens for at most `wanted` bytes, and returns how many bytes may pass. Returns 0 if the bucket has too few,
   * or if other connections are waiting and it is not the caller's turn.
   */
  take(wanted: number): number {
    const others = this.#line.length > 0;
    if (others && !this.#hasTurn) return 0;
    this.#hasTurn = false;
    this.#refill();
    if (this.#tokens < this.#enough(wanted)) return 0;
    const max = others ? Math.min(this.#tokens, this.#piece) : this.#tokens;
    const taken = Math.min(wanted, Math.max(1, Math.floor(max)));
    this.#tokens -= taken;
    return taken;
  }

  /** Calls `turn` once, when it is the caller's turn and the bucket has enough for a piece of `bytes`. */
  wait(turn: () => void, bytes: number): void {
    this.#line.push({ turn, bytes });
    this.#arm();
  }

  /** Removes a callback that `wait` has queued. */
  leave(turn: () => void): void {
    const index = this.#line.findIndex((waiting) => waiting.turn === turn);
    if (index >= 0) this.#line.splice(index, 1);
    if (this.#line.length > 0 || this.#timer === null) return;
    clearTimeout(this.#timer);
    this.#timer = null;
  }

  #arm(): void {
    const [first] = this.#line;
    if (first === undefined || this.#timer !== null) return;
    const missing = this.#enough(first.bytes) - this.#tokens;
    this.#timer = setTimeout(() => this.#serve(), Math.max(0, missing / this.#perMs));
  }

  #serve(): void {
    this.#timer = null;
    this.#refill();
    for (;;) {
      const [first] = this.#line;
      if (first === undefined || this.#tokens < this.#enough(first.bytes)) break;
      this.#line.shift();
      this.#hasTurn = true;
      first.turn();
      this.#hasTurn = false;
    }
    this.#arm();
  }

  #enough(wanted: number): number {
    return Math.min(this.#piece, wanted);
  }

  #refill(): void {
    const now = performance.now();
    this.#tokens = Math.min(this.#burst, this.#tokens + (now - this.#countedAt) * this.#perMs);
    this.#countedAt = now;
  }
}
