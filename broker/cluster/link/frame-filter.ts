import { FrameReader } from './frame-reader.ts';
import type { Frame } from './frame.ts';
import type { Sink, Stage } from './stage.ts';

/** The most bytes that may queue up while a frame is held. Beyond this, the stage is full. */
const HELD_LIMIT = 1024 ** 2;

/**
 * What to do with a frame. A number means: hold this frame and all later ones for that many milliseconds, then call
 * `decide` for this frame again.
 */
export type FrameAction = 'pass' | 'drop' | number;

export interface FrameHandler {
  /** True while `decide` may drop or hold frames. While it is false, bytes are passed on before they are parsed. */
  isFiltering(): boolean;
  /**
   * Chooses what happens to a frame.
   *
   * @param canChange `false` if the frame, or a part of it, has passed already
   */
  decide(frame: Frame, canChange: boolean): FrameAction;
}

/**
 * A stage of a link that parses the NATS protocol, so that it can drop or insert whole operations (frames). It is the
 * only stage that changes the data. The byte stream stays valid, because changes happen only between frames.
 */
export class FrameFilter implements Stage {
  readonly #out: Sink;
  readonly #handler: FrameHandler;
  readonly #reader = new FrameReader();
  /** How many bytes of the next frame have already been passed on. */
  #passed = 0;
  #frames: Frame[] = [];
  #framesBytes = 0;
  #inserted: Buffer[] = [];
  #timer: NodeJS.Timeout | null = null;
  #hasEnded = false;

  constructor(out: Sink, handler: FrameHandler) {
    this.#out = out;
    this.#handler = handler;
  }

  get full(): boolean {
    return this.#framesBytes > HELD_LIMIT;
  }

  push(chunk: Buffer): void {
    const holds = this.#frames.length > 0 || this.#inserted.length > 0 || this.#passed < this.#reader.waiting;
    if (holds || this.#handler.isFiltering()) {
      this.#reader.read(chunk, this.#queue);
      if (this.#timer === null) this.#drain();
      return;
    }
    this.#out.push(chunk);
    this.#reader.read(chunk, this.#observe);
    this.#passed = this.#reader.waiting;
  }

  /** Inserts a whole frame, as soon as no other frame is partly written. */
  insert(frame: Buffer): void {
    this.#inserted.push(frame);
    if (this.#timer === null) this.#drain();
  }

  end(): void {
    this.#hasEnded = true;
    if (this.#timer === null) this.#drain();
  }

  takeAll(): Buffer[] {
    if (this.#timer !== null) clearTimeout(this.#timer);
    const frames = this.#frames.splice(0).map(({ bytes, start, end }) => bytes.subarray(start, end));
    return [Buffer.concat([...frames, this.#reader.rest()]).subarray(this.#passed)];
  }

  readonly #observe = (frame: Frame): void => void this.#handler.decide(frame, false);

  readonly #queue = (frame: Frame): void => {
    this.#frames.push(frame);
    this.#framesBytes += frame.end - frame.start;
  };

  #drain(): void {
    const parts: Buffer[] = [];
    let done = 0;
    this.#timer = null;
    for (const frame of this.#frames) {
      const action = this.#handler.decide(frame, this.#passed === 0);
      if (typeof action === 'number') {
        this.#timer = setTimeout(() => this.#drain(), action);
        break;
      }
      if (action === 'pass') parts.push(frame.bytes.subarray(frame.start + this.#passed, frame.end));
      this.#passed = 0;
      this.#framesBytes -= frame.end - frame.start;
      done++;
    }
    this.#frames.splice(0, done);
    if (this.#passed === 0) parts.push(...this.#inserted.splice(0));
    if (parts.length > 0) this.#out.push(Buffer.concat(parts));
    if (this.#hasEnded && this.#timer === null) this.#out.end();
    this.#out.drained();
  }
}
