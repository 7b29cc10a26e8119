import { applyDelta, type Delta } from './delta.ts';

/**
 * One moment of a recording: the changes of the recorded values by the name of their topic. The first frame of a chunk
 * has all complete values as `k`, so a chunk does not need the ones before it.
 */
export interface Frame {
  /** Milliseconds since the epoch. */
  t: number;
  /** The complete value of every recorded topic. Only the first frame of a chunk has it. */
  k?: Record<string, unknown> | undefined;
  /** For each topic that has changed, the delta from its previous value. */
  d?: Record<string, Delta> | undefined;
}

export type RecordedValues = ReadonlyMap<string, unknown>;

/** Applies a frame to the values. @throws Error if the frame does not fit the values */
export function applyFrame(values: RecordedValues, frame: Frame): RecordedValues {
  const next = new Map(frame.k ? Object.entries(frame.k) : values);
  for (const [name, delta] of Object.entries(frame.d ?? {})) next.set(name, applyDelta(next.get(name), delta));
  return next;
}

/**
 * Computes the topics' values at any moment of one chunk. Moving forwards applies only the frames in between; moving
 * backwards starts again from the first frame.
 */
export class FrameCursor {
  readonly #frames: readonly Frame[];
  #next = 0;
  #values: RecordedValues = new Map();

  /** @param frames of one chunk, oldest first */
  constructor(frames: readonly Frame[]) {
    this.#frames = frames;
  }

  /** The values at a moment, from the last frame at or before it. Empty before the first frame. */
  at(time: number): RecordedValues {
    const before = this.#frames[this.#next - 1];
    if (before && before.t > time) {
      this.#next = 0;
      this.#values = new Map();
    }
    for (let frame = this.#frames[this.#next]; frame && frame.t <= time; frame = this.#frames[this.#next]) {
      this.#values = applyFrame(this.#values, frame);
      this.#next += 1;
    }
    return this.#values;
  }
}
