import type { ClientFrame, HostFrame } from '#platform/protocol/wire.ts';

/**
 * Whether the host can be reached.
 *
 * A connection starts as `connecting`. It becomes `open` when the host welcomes it, or `refused` if the host rejects
 * its token or origin. When it closes it is `lost`, and is retried.
 */
export type Connection =
  | { at: 'connecting' }
  | { at: 'open'; since: number }
  /** `since` is the time of the last message from the host. The next attempt is at `retryAt`. */
  | { at: 'lost'; since: number; retryAt: number }
  | { at: 'refused'; reason: string };

/**
 * Carries frames to and from the host. At startup, main.tsx chooses the implementation: Electron IPC or a WebSocket.
 */
export interface Transport {
  /**
   * Sends a frame. Frames are dropped while the connection is not open, so the client resends what it needs each time
   * the connection opens.
   */
  send(frame: ClientFrame): void;
  /** Called once by the client, before anything is sent. */
  open(listener: TransportListener): void;
}

export interface TransportListener {
  onFrame(frame: HostFrame): void;
  onConnection(connection: Connection): void;
}
