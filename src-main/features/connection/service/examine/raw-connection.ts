import type { Duplex } from 'node:stream';

/** The most bytes to read from a connection. No server sends this much before a login. */
const MAX_BYTES = 1_000_000;

/** One connection of the connection test, with the data received on it. */
export class RawConnection {
  readonly stream: Duplex;
  hasEnded: boolean;
  error: Error | null;
  readonly #chunks: Buffer[] = [];
  #length = 0;
  #poll: () => void = () => undefined;

  constructor(stream: Duplex) {
    this.stream = stream;
    this.hasEnded = stream.destroyed;
    this.error = stream.errored;
    stream.on('data', this.#onData);
    stream.on('error', (error) => {
      this.error ??= error;
      this.#ends();
    });
    stream.on('close', () => this.#ends());
    stream.on('end', () => this.#ends());
  }

  get received(): string {
    return Buffer.concat(this.#chunks).toString();
  }

  write(data: string | Uint8Array): void {
    this.stream.write(data);
  }

  /** Waits for data that matches the pattern. `null` on timeout, or if the peer closed the connection first. */
  waitFor(pattern: RegExp, withinMs: number): Promise<RegExpExecArray | null> {
    return new Promise((resolve) => {
      const done = (found: RegExpExecArray | null): void => {
        clearTimeout(timer);
        this.#poll = () => undefined;
        resolve(found);
      };
      const timer = setTimeout(done, withinMs, null);
      this.#poll = () => {
        const found = pattern.exec(this.received);
        if (found || this.hasEnded) done(found);
      };
      this.#poll();
    });
  }

  /** Stops reading, and returns the stream so that TLS or a WebSocket can take it over. */
  release(): Duplex {
    this.stream.off('data', this.#onData);
    return this.stream;
  }

  readonly #onData = (chunk: Buffer): void => {
    this.#chunks.push(chunk);
    this.#length += chunk.length;
    if (this.#length > MAX_BYTES) this.stream.destroy();
    this.#poll();
  };

  #ends(): void {
    this.hasEnded = true;
    this.#poll();
  }
}
