/**
 * A stage is one step in the pipeline that a link's bytes pass through, such as hold, latency, bandwidth or slicing.
 * Each kind has its own file, which exports a `MakeStage`. A stage must pass on every byte exactly once and in order,
 * and must limit its buffer: while it is `full`, the link stops reading until the stage calls `out.drained()`.
 */
export interface Stage {
  /** Takes the next bytes. The stage owns the buffer and can pass on parts of it without copying. */
  push(chunk: Buffer): void;
  /** No more bytes will come. The stage calls `out.end()` after it has passed on all its data. */
  end(): void;
  /** `true` while the stage's buffer is full. The stage must still accept bytes that were read earlier. */
  readonly full: boolean;
  /**
   * Removes and returns all buffered data, oldest first, and stops the stage's timers. Called when the stage is
   * replaced or closed.
   */
  takeAll(): Buffer[];
}

/** Receives the data of a stage: the next stage, or the socket at the end. */
export interface Sink {
  push(chunk: Buffer): void;
  end(): void;
  /** The stage calls this when it is no longer full, so that reading continues. */
  drained(): void;
}

export type MakeStage = (out: Sink) => Stage;
