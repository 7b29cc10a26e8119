import type { Socket } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import type { Dialed } from '#basics/node/process/socket.ts';
import { dialTarget, type Dial, type DialTimeouts } from './dial-target.ts';
import { readEarly, type EarlyBytes } from './early-bytes.ts';
import { Flow, type Tap } from './flow.ts';
import { isHeld, isSilent, shapeOf, slowCloseOf, type Direction, type LinkMode } from './link-mode.ts';
import type { MakeStage } from './stage.ts';
import { stagesFor, type LinkBuckets } from './stages-for.ts';

/** What a connection reports to its link. */
export interface ConnectionEvents {
  bytes(direction: Direction, count: number): void;
  /** Called when the link has reset the client's connection because the server behind the link did not respond. */
  refused(): void;
  /** Called when one side has closed its half of the connection while the link holds the other direction. */
  halfOver(): void;
  /** Both sockets are closed. Called once. */
  closed(): void;
}

/**
 * One proxied TCP connection, between the side that opened it (the dialer) and the server behind the link (the target).
 *
 *     dialer ═══ up flow ══════► target
 *            ◄══ down flow ════
 *
 * The connection reads from the dialer even before the target is connected, to notice when the dialer gives up. If the
 * link holds both directions, the target is never connected. An error on one side resets the other side, with a delay
 * if the link has a slow-close fault.
 */
export class Connection {
  /** Called once. `isBroken` is true if the connection was closed by anything other than the side that opened it. */
  onClosed: (isBroken: boolean) => void = () => undefined;
  /**
   * Called when the side that opened the connection has ended it. If it returns `true`, the server's side stays open
   * for `writeToServer`, until that is called with `isLast`.
   */
  onLeaving: () => boolean = () => false;
  /** The program's own socket, if the dialer is a login port that relays it. */
  relayed: Dialed | null = null;
  readonly #targetPort: number;
  readonly #timeouts: DialTimeouts;
  readonly #dialer: Socket;
  readonly #events: ConnectionEvents;
  readonly #buckets: LinkBuckets;
  readonly #filters: Partial<Record<Direction, MakeStage>>;
  #mode: LinkMode;
  #target: Socket | null = null;
  #flows: { up: Flow; down: Flow } | null = null;
  #waiting: { early: EarlyBytes; dial: Dial | null } | null = null;
  #lateReset: NodeJS.Timeout | null = null;
  #taps: Record<Direction, MakeStage> | null = null;
  #firstEnded: 'dialer' | 'other' | null = null;
  #readAhead = 0;
  #open = 1;

  constructor(options: {
    dialer: Socket;
    targetPort: number;
    timeouts: DialTimeouts;
    mode: LinkMode;
    buckets: LinkBuckets;
    /**
     * An optional filter for each direction. A filter is the stage closest to the side that opened the connection.
     * Unlike the other stages, it stays until the connection closes.
     */
    filters: Partial<Record<Direction, MakeStage>>;
    events: ConnectionEvents;
  }) {
    this.#dialer = options.dialer;
    this.#targetPort = options.targetPort;
    this.#timeouts = options.timeouts;
    this.#mode = options.mode;
    this.#events = options.events;
    this.#buckets = options.buckets;
    this.#filters = options.filters;
    this.#watch(options.dialer);
  }

  /** Begins to read from the dialer, and connects to the target. */
  start(): void {
    if (this.#firstEnded !== null) return this.reset();
    this.#waiting = { early: readEarly(this.#dialer, () => this.reset()), dial: null };
    if (isSilent(this.#mode)) return;
    this.#waiting.dial = dialTarget(this.#targetPort, this.#timeouts, (target) => {
      const early = this.#waiting?.early.stop() ?? [];
      this.#waiting = null;
      if (target !== null) return this.#join(target, early);
      this.#events.refused();
      this.reset();
    });
  }

  /**
   * Applies the link's new mode to this connection. When a hold ends, the link resets its connections instead of
   * calling this.
   */
  setMode(mode: LinkMode): void {
    const before = this.#mode;
    this.#mode = mode;
    if (isSilent(mode)) this.#waiting?.dial?.cancel();
    if (slowCloseOf(mode) === 0 && this.#lateReset) return this.reset();
    for (const direction of ['up', 'down'] as const) {
      // Leaves a direction alone if its settings are unchanged, so that its waiting data is not delayed a second time.
      const isSame = slowCloseOf(before) === slowCloseOf(mode);
      if (isSame && isDeepStrictEqual(shapeOf(before, direction), shapeOf(mode, direction))) continue;
      this.#flows?.[direction].setStages(stagesFor(mode, direction, this.#buckets));
    }
  }

  /** The port that the server behind the link sees as this connection's remote port; `null` before it is connected. */
  get port(): number | null {
    return this.#target?.localPort ?? null;
  }

  /** The ports at both ends of the socket that the dialer has opened; `null` once that is closed. */
  get dialed(): Dialed | null {
    const { remotePort: from, localPort: to } = this.#dialer;
    return from === undefined || to === undefined ? null : (this.relayed ?? { from, to });
  }

  /** Writes to the server in place of a dialer that has left. */
  writeToServer(frames: Buffer, { isLast = false } = {}): void {
    if (!this.#target?.writable) return;
    this.#target.write(frames);
    if (!isLast) return;
    this.#flows?.down.close();
    this.#target.resume().end();
  }

  /** Goes on reading from the server until so many bytes wait for the dialer. */
  setReadAhead(bytes: number): void {
    this.#readAhead = bytes;
    this.#flows?.down.setReadAhead(bytes);
  }

  /**
   * Installs a tap in each direction: a stage that sees, and can change, what the connecting client sends and receives.
   * `null` removes the taps.
   */
  setTaps(taps: Record<Direction, MakeStage> | null): void {
    this.#taps = taps;
    for (const direction of ['up', 'down'] as const) this.#flows?.[direction].setTap(this.#tapOf(direction));
  }

  /**
   * Closes the connection gracefully, as a server does. The side that opened it still receives the data that was
   * already written, followed by the bytes in `last`.
   */
  end(last: Buffer = Buffer.alloc(0)): void {
    this.#firstEnded ??= 'other';
    this.#flows?.up.close();
    this.#flows?.down.close();
    this.#target?.destroy();
    this.#dialer.resume().end(last);
  }

  /** Ends both sides with RST. */
  reset(): void {
    this.#firstEnded ??= 'other';
    if (this.#lateReset) clearTimeout(this.#lateReset);
    this.#waiting?.dial?.cancel();
    this.#waiting?.early.stop();
    this.#flows?.up.close();
    this.#flows?.down.close();
    resetNow(this.#dialer);
    if (this.#target) resetNow(this.#target);
  }

  #tapOf(direction: Direction): Tap | null {
    return nextToDialer(this.#taps?.[direction], direction);
  }

  #join(target: Socket, early: Buffer[]): void {
    this.#open++;
    this.#target = target;
    this.#watch(target);
    const flow = (direction: Direction, source: Socket, sink: Socket) =>
      new Flow({
        source,
        sink,
        stages: stagesFor(this.#mode, direction, this.#buckets),
        tap: this.#tapOf(direction),
        filter: nextToDialer(this.#filters[direction], direction),
        onBytes: (count) => this.#events.bytes(direction, count),
        onEnd: () => {
          if (isHeld(this.#mode, 'up') || isHeld(this.#mode, 'down')) this.#events.halfOver();
        },
      });
    const flows = { up: flow('up', this.#dialer, target), down: flow('down', target, this.#dialer) };
    // Set the flows before the first bytes pass, because reading those bytes can install a tap or end the connection.
    this.#flows = flows;
    flows.down.setReadAhead(this.#readAhead);
    for (const chunk of early) flows.up.push(chunk);
  }

  #watch(socket: Socket): void {
    /** Returns whether the server's side stays open. */
    const ended = (): boolean => {
      const isLeaving = this.#firstEnded === null && socket === this.#dialer;
      this.#firstEnded ??= isLeaving ? 'dialer' : 'other';
      if (!isLeaving || isHeld(this.#mode, 'up') || !this.onLeaving()) return false;
      this.#flows?.up.close();
      this.#dialer.destroy();
      return true;
    };
    socket.on('end', ended);
    socket.on('error', () => {
      if (ended()) return;
      const lateMs = slowCloseOf(this.#mode);
      if (lateMs === 0) this.reset();
      else this.#lateReset ??= setTimeout(() => this.reset(), lateMs);
    });
    socket.on('close', () => {
      this.#open--;
      if (this.#open > 0) return;
      this.#events.closed();
      this.onClosed(this.#firstEnded !== 'dialer');
    });
  }
}

function nextToDialer(make: MakeStage | undefined, direction: Direction): Tap | null {
  return make ? { make, at: direction === 'up' ? 'source' : 'sink' } : null;
}

/**
 * Resets a socket, or destroys it if its FIN is about to be sent. At that moment libuv refuses a reset (EINVAL from
 * uv_tcp_close_reset), and Node then never closes the socket. All bytes are already written by then, so a normal close
 * loses nothing.
 */
function resetNow(socket: Socket): void {
  const isEnding = socket.writableEnded && socket.writableLength === 0 && !socket.writableFinished;
  if (isEnding) socket.destroy();
  else socket.resetAndDestroy();
}
