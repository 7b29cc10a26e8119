/** Limits for one client's connection to the host. Normal use by a window stays far below them. */
export const limits = {
  /**
   * The size limit of one incoming WebSocket message, in bytes. A longer frame arrives in pieces
   * (`protocol/long-frame.ts`).
   */
  maxFrameBytes: 1_000_000,
  /** The maximum number of calls that may be waiting for a response at once. */
  maxCalls: 64,
  /** The maximum number of topics and feeds that a client can watch at once. */
  maxWatches: 128,
  /** With more unsent bytes than this, topics send only their newest value, and feeds begin to drop items. */
  congestedBytes: 1_000_000,
  /**
   * With more unsent bytes than this, the host closes the connection. The limit leaves room for two responses with the
   * largest possible payload.
   */
  abandonedBytes: 200_000_000,
  /** The maximum number of items of one feed that are queued for a slow client. */
  maxWaitingItems: 5_000,
  /** Time limit for the first frame, the hello. On a busy machine, a page needs seconds to send it. */
  helloMs: 15_000,
  /** The interval of pings. The host closes a connection that does not answer two of them. */
  heartbeatMs: 15_000,
} as const;
