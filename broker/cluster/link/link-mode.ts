/** `up` is from the side that opened the connection to the server behind the link, `down` the opposite direction. */
export type Direction = 'up' | 'down';

export interface LinkSpec {
  /**
   * The link's id. `n1-n2` carries the connection that n1 opens to n2, whether they are in the same site or not.
   * `client-n1` carries the clients of n1.
   */
  id: string;
  kind: 'route' | 'client' | 'gateway' | 'leaf';
  /** Port on 127.0.0.1 that the link listens on; 0 lets the system choose. */
  listenPort: number;
  /** The port on 127.0.0.1 of the server behind the link. */
  targetPort: number;
}

/**
 * How a link treats the bytes of one direction. They pass at once if `held` is false and the other fields are `null`.
 */
export interface FlowShape {
  /** Whether this direction is blocked, so that nothing passes. */
  held: boolean;
  /** Delays each chunk by `ms`, plus or minus up to `jitterMs`. A chunk never overtakes an earlier one. */
  latency: { ms: number; jitterMs: number; seed: number } | null;
  /** The bandwidth limit for all connections of the link together. Links with the same `line` name share one limit. */
  bandwidth: { bytesPerSecond: number; line?: string | undefined } | null;
  /** Bytes pass in pieces of at most `maxBytes`, one every `delayMs`. */
  slice: { maxBytes: number; delayMs: number } | null;
}

/**
 * How a link treats its connections.
 *
 * - `pass`: every byte passes at once.
 * - `reset`: the link resets all connections, including new ones. It keeps listening on its port.
 * - `hold`: connections stay open, but nothing passes in the held direction. No byte is lost: the link stops reading,
 *   so the sender has to wait. With `both`, the link accepts new connections and never answers.
 * - `shape`: each direction has its own `FlowShape`, and the end of a stream (or a reset) passes `slowCloseMs` later.
 *
 * When a hold ends, or the mode changes from `shape` to `pass`, the link resets its connections. A server that
 * reconnects recovers in about half a second. Working through the backlog of its old connection would take much longer.
 * A change from one `shape` to another resets nothing: waiting data passes at once, in order.
 */
export type LinkMode =
  | { at: 'pass' }
  | { at: 'reset' }
  | { at: 'hold'; direction: Direction | 'both' }
  | { at: 'shape'; up: FlowShape; down: FlowShape; slowCloseMs: number };

export interface LinkStats {
  id: string;
  mode: LinkMode;
  /** Connections that are open now. */
  connections: number;
  /** All connections since the link was opened, including refused ones. */
  dials: number;
  /**
   * The number of connections that the link has reset, because its mode was `reset` or the server behind it did not
   * answer.
   */
  refused: number;
  /** Bytes that have passed since the link was opened. */
  bytesUp: number;
  bytesDown: number;
}

export const FREE: FlowShape = { held: false, latency: null, bandwidth: null, slice: null };
const HELD: FlowShape = { ...FREE, held: true };

/** Returns how a link in this mode treats the data of one direction: passed, held or shaped. */
export function shapeOf(mode: LinkMode, direction: Direction): FlowShape {
  if (mode.at === 'shape') return mode[direction];
  return mode.at === 'hold' && mode.direction !== (direction === 'up' ? 'down' : 'up') ? HELD : FREE;
}

export function slowCloseOf(mode: LinkMode): number {
  return mode.at === 'shape' ? mode.slowCloseMs : 0;
}

export function isHeld(mode: LinkMode, direction: Direction): boolean {
  return shapeOf(mode, direction).held;
}

/** Whether a change from one mode to the other resets the connections. */
export function isHealing(before: LinkMode, now: LinkMode): boolean {
  if (before.at === 'shape' && now.at === 'pass') return true;
  return (['up', 'down'] as const).some((direction) => isHeld(before, direction) && !isHeld(now, direction));
}

export function isSilent(mode: LinkMode): boolean {
  return isHeld(mode, 'up') && isHeld(mode, 'down');
}
