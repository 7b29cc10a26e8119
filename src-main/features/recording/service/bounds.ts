/** Limits for recordings. */
export interface RecordingBounds {
  /** A chunk is closed after `chunkMs`, or when it reaches `chunkBytes` before compression. */
  chunkMs: number;
  chunkBytes: number;
  /** The size limit of one recording on disk. Above it, the recording's oldest chunks are deleted. */
  sessionBytes: number;
  sessionMs: number;
  /**
   * The limit for the total size of all recordings, except those that the user has marked to keep. Above it, the oldest
   * recordings are deleted.
   */
  totalBytes: number;
  totalCount: number;
  /**
   * `logLines` is the maximum number of log lines between two frames, and `logLetters` the maximum number of characters
   * per line.
   */
  logLines: number;
  logLetters: number;
}

export const DEFAULT_BOUNDS: RecordingBounds = {
  chunkMs: 60_000,
  chunkBytes: 1_000_000,
  sessionBytes: 64_000_000,
  sessionMs: 12 * 3_600_000,
  totalBytes: 512_000_000,
  totalCount: 60,
  logLines: 400,
  logLetters: 600,
};

/** The size limit in bytes for one chunk or list of events after decompression: many times more than Jetlab writes. */
export const MAX_UNPACKED = 64_000_000;
