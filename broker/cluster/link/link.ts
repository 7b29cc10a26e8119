import type { Socket } from 'node:net';
import { readConnectInfo, type ConnectInfo } from './connect-info.ts';
import { Connection } from './connection.ts';
import { CLIENT_TIMEOUTS, ROUTE_TIMEOUTS, type DialTimeouts } from './dial-target.ts';
import { filtersFor } from './handshake/filters.ts';
import type { Admission, Refused } from './handshake/handshake.ts';
import { isHealing, type Direction, type LinkMode, type LinkSpec, type LinkStats } from './link-mode.ts';
import { LinkPorts, type LinkPort } from './link-ports.ts';
import { ALL_ADDRESSES, type ClientProtocol, type Refusal } from './model/listeners.ts';
import { Buckets, type LinkBuckets } from './stages-for.ts';

const LOOPBACK = '127.0.0.1';
/**
 * How long a client from the network may take to log in. In a lab without authentication, the servers themselves would
 * wait for minutes.
 */
const LOGIN_TIMEOUT_MS = 30_000;
/**
 * The most half-closed connections that a link keeps while it holds back data. Beyond this number the link resets the
 * oldest, so that a client's retries cannot pile up.
 */
const HALF_OVER_LIMIT = 64;

export interface LinkOptions {
  /** Overrides how long the link keeps trying to connect while the server behind it is down. */
  timeouts?: DialTimeouts;
  /** The bandwidth limits that this link shares with other links. */
  lines?: Buckets;
  /** Called for a new connection, which reaches the server only when the promise has resolved. Only for client links. */
  onAccept?: (connection: Connection) => Promise<void> | null;
  /**
   * Called when a client has sent CONNECT, before its first byte passes; for an MQTT client, when the server has
   * answered. Only for client links.
   */
  onClient?: (connection: Connection, connectInfo: ConnectInfo) => void;
  /** Called when a client is refused, or speaks the wrong protocol. Only for client links. */
  onRefusal?: (refusal: Refusal) => void;
}

/** The ports of a client link, and who may connect through them. */
export interface ClientListeners extends Admission {
  ports: readonly LinkPort[];
}

/** How a connection has reached the link. */
interface Entry {
  protocol: ClientProtocol;
  /** The address of this computer that a client from the network has connected to; `null` on loopback. */
  address: string | null;
}

/**
 * A TCP proxy: everything between two servers, or between applications and a server, goes through one.
 *
 *                  ┌────────────── Link ───────────────┐
 *     dialer ────► │ listenPort   Connection   ────────┼──► 127.0.0.1:targetPort
 *     dialer ────► │              Connection   ────────┼──► 127.0.0.1:targetPort
 *                  └───────────────────────────────────┘
 *
 * A link listens on one port of 127.0.0.1. A client link can have more ports: for WebSocket, for MQTT, and for clients
 * from the network. A fault affects all ports of the link. Closing the link closes all its ports and connections.
 */
export class Link {
  readonly #spec: LinkSpec;
  readonly #ports = new LinkPorts({
    connection: (dialer, port) => this.#accept(dialer, port),
    lost: () => this.#refused++,
  });
  readonly #options: Required<LinkOptions>;
  readonly #connections = new Map<Connection, Entry>();
  readonly #buckets: LinkBuckets;
  #port = 0;
  #admission: Admission = { origins: [], logins: [] };
  #halfOver: Connection[] = [];
  #mode: LinkMode = { at: 'pass' };
  #isBlocked = false;
  #bytes: Record<Direction, number> = { up: 0, down: 0 };
  #dials = 0;
  #refused = 0;
  #whenEmpty: (() => void) | null = null;

  private constructor(spec: LinkSpec, options: Required<LinkOptions>) {
    this.#spec = spec;
    this.#options = options;
    this.#buckets = { own: new Buckets(), lines: options.lines };
  }

  /**
   * Opens a link, which starts to listen in mode `pass`.
   *
   * @throws JetlabError `port-in-use`, which names the program that uses the port
   */
  static async open(spec: LinkSpec, options: LinkOptions = {}): Promise<Link> {
    const timeouts = spec.kind === 'client' ? CLIENT_TIMEOUTS : ROUTE_TIMEOUTS;
    const unobserved = { onAccept: () => null, onClient() {}, onRefusal() {} };
    const link = new Link(spec, { timeouts, lines: new Buckets(), ...unobserved, ...options });
    await link.#ports.set([{ protocol: 'nats', host: LOOPBACK, port: spec.listenPort, targetPort: spec.targetPort }]);
    link.#port = link.#ports.numbers[0] ?? 0;
    return link;
  }

  /** The port on which it listens for NATS connections. */
  get port(): number {
    return this.#port;
  }

  /**
   * Replaces the ports of a client link. Resets the connections whose port is no longer open.
   *
   * @throws JetlabError `port-in-use`, `address-not-local`
   */
  async setListeners({ ports, ...admission }: ClientListeners): Promise<void> {
    this.#admission = admission;
    for (const [connection, { protocol, address }] of this.#connections) {
      const hosts = ports.flatMap((port) => (port.protocol === protocol ? [port.host] : []));
      if (!hosts.includes(address ?? LOOPBACK) && !hosts.includes(ALL_ADDRESSES)) connection.reset();
    }
    await this.#ports.set(ports);
  }

  setMode(mode: LinkMode): void {
    const before = this.#mode;
    this.#mode = mode;
    this.#halfOver = [];
    const resets = mode.at === 'reset' || isHealing(before, mode);
    for (const connection of this.#connections.keys()) {
      if (resets) connection.reset();
      else connection.setMode(mode);
    }
  }

  /**
   * While blocked, the link resets all connections, also new ones. Blocking is separate from the link's mode, so that
   * healing a fault does not unblock it.
   */
  setBlocked(isBlocked: boolean): void {
    this.#isBlocked = isBlocked;
    if (isBlocked) this.resetConnections();
  }

  /** Resets the open connections, and goes on listening. */
  resetConnections(): void {
    for (const connection of this.#connections.keys()) connection.reset();
  }

  stats(): LinkStats {
    return {
      id: this.#spec.id,
      mode: this.#mode,
      connections: this.#connections.size,
      dials: this.#dials,
      refused: this.#refused,
      bytesUp: this.#bytes.up,
      bytesDown: this.#bytes.down,
    };
  }

  /** Resets every connection and frees the port. Resolves when both are done. */
  async close(): Promise<void> {
    const unbound = this.#ports.close();
    const empty = new Promise<void>((resolve) => {
      if (this.#connections.size === 0) resolve();
      else this.#whenEmpty = resolve;
    });
    this.resetConnections();
    await Promise.all([unbound, empty]);
  }

  #accept(dialer: Socket, { protocol, targetPort }: LinkPort): void {
    this.#dials++;
    if (this.#isBlocked || this.#mode.at === 'reset') {
      this.#refused++;
      dialer.on('error', () => undefined).resetAndDestroy();
      return;
    }
    // A socket that has already closed has no addresses, and is treated as a client from the network.
    const { remoteAddress: from = '', localAddress = '' } = dialer;
    const entry: Entry = { protocol, address: from.startsWith('127.') ? null : localAddress };
    const isPlain = protocol === 'nats' && entry.address === null;
    const timeout = entry.address === null ? undefined : setTimeout(() => connection.reset(), LOGIN_TIMEOUT_MS);
    // A server leaves an MQTT client without an answer while the stream of its sessions has no leader.
    let unanswered: ConnectInfo | null = null;
    const admitted = (client: ConnectInfo): void => {
      clearTimeout(timeout);
      if (protocol === 'mqtt') unanswered = client;
      else this.#options.onClient(connection, client);
    };
    const report = (reason: string): void => this.#options.onRefusal({ protocol, from, reason });
    const refused = ({ reason, answer }: Refused): void => {
      report(reason);
      connection.end(answer);
    };
    const connection: Connection = new Connection({
      dialer,
      targetPort,
      timeouts: this.#options.timeouts,
      mode: this.#mode,
      buckets: this.#buckets,
      filters: isPlain ? {} : filtersFor(entry, this.#admission, { admitted, refused }),
      events: {
        bytes: (direction, count) => {
          this.#bytes[direction] += count;
          if (unanswered === null || direction === 'up') return;
          this.#options.onClient(connection, unanswered);
          unanswered = null;
        },
        refused: () => {
          this.#refused++;
        },
        halfOver: () => this.#keepHalfOver(connection),
        closed: () => {
          clearTimeout(timeout);
          this.#connections.delete(connection);
          if (this.#connections.size === 0) this.#whenEmpty?.();
        },
      },
    });
    this.#connections.set(connection, entry);
    const isClient = this.#spec.kind === 'client';
    const start = (): void => {
      connection.start();
      if (isPlain && isClient) readConnectInfo(dialer, { client: admitted, wrongProtocol: report });
    };
    const prepared = isClient ? this.#options.onAccept(connection) : null;
    if (prepared === null) start();
    else void prepared.then(start);
  }

  #keepHalfOver(connection: Connection): void {
    this.#halfOver.push(connection);
    if (this.#halfOver.length > HALF_OVER_LIMIT) this.#halfOver.shift()?.reset();
  }
}
