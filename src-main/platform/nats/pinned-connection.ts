import { setTimeout as delay } from 'node:timers/promises';
import type { NatsConnection } from '@nats-io/transport-node';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import { dial, type Server } from './dial.ts';

export interface PinnedOptions {
  /**
   * The server to connect to. In the lab, the address is the server's own client port. That bypasses the proxy on which
   * Jetlab injects network faults.
   */
  server: Server;
  login: Login;
  /** The name of the connection in /connz. */
  name: string;
  pace: Pace;
  /**
   * Called when the server starts responding (`up`), when it stops responding (`down`), and when connecting fails
   * (`refused`, with the error).
   */
  onChange?: ((change: Change) => void) | undefined;
  /**
   * Called with each new connection before it is used, so that the caller can set up subscriptions. The subscriptions
   * survive when the client library reconnects.
   */
  onConnection: (connection: NatsConnection) => void;
}

export type Change = { at: 'up'; connection: NatsConnection } | { at: 'down' } | { at: 'refused'; error: unknown };

/** The timeouts of a connection: how soon it notices that the server is gone, and how often it tries to reconnect. */
export interface Pace {
  dialMs: number;
  pingMs: number;
  redialMs: number;
}

/**
 * The timings for servers on this machine. A paused server is noticed within 6 s; with the client's defaults that takes
 * minutes.
 */
export const LOCAL_PACE: Pace = { dialMs: 1_000, pingMs: 2_000, redialMs: 200 };

const CLOSE_TIMEOUT_MS = 500;

/**
 * A client connection to one server, which reconnects whenever the server is back.
 *
 * The client library reconnects after a lost connection. If the library closes the connection, this class opens a new
 * one. This class also retries the first connection itself, because `waitOnFirstConnect` cannot be cancelled.
 */
export class PinnedConnection {
  readonly node: NodeName;
  readonly #options: PinnedOptions;
  readonly #end = new AbortController();
  readonly #running: Promise<void>;
  #connection: NatsConnection | null = null;
  #isUp = false;

  constructor(options: PinnedOptions) {
    this.node = options.server.node;
    this.#options = options;
    this.#running = this.#run();
  }

  /** The connection while its server answers, otherwise `null`. */
  get live(): NatsConnection | null {
    return this.#isUp ? this.#connection : null;
  }

  /** Closes the connection. Takes at most half a second, whatever state the server is in. */
  async close(): Promise<void> {
    this.#end.abort();
    this.#isUp = false;
    await Promise.race([this.#running, delay(CLOSE_TIMEOUT_MS)]);
  }

  async #run(): Promise<void> {
    const { signal } = this.#end;
    while (!signal.aborted) {
      const connection = await this.#dial();
      if (connection === null) {
        await delay(this.#options.pace.redialMs, undefined, { signal }).catch(() => undefined);
        continue;
      }
      if (!signal.aborted) await this.#use(connection);
      await connection.close().catch(() => undefined);
      this.#isUp = false;
      this.#connection = null;
    }
  }

  async #dial(): Promise<NatsConnection | null> {
    const { server, login, name, pace } = this.#options;
    return dial([server], login, {
      name,
      ignoreClusterUpdates: true,
      resolve: false,
      timeout: pace.dialMs,
      pingInterval: pace.pingMs,
      maxPingOut: 2,
      maxReconnectAttempts: -1,
      reconnectTimeWait: pace.redialMs,
      reconnectJitter: 50,
    }).catch((error: unknown) => {
      this.#options.onChange?.({ at: 'refused', error });
      return null;
    });
  }

  /** Resolves when the client library gives up the connection, or when this object is closed. */
  async #use(connection: NatsConnection): Promise<void> {
    const ended = new Promise<void>((resolve) =>
      this.#end.signal.addEventListener('abort', () => resolve(), { once: true }),
    );
    this.#options.onConnection(connection);
    this.#connection = connection;
    this.#setUp(true);
    void this.#follow(connection);
    await Promise.race([connection.closed(), ended]);
  }

  async #follow(connection: NatsConnection): Promise<void> {
    for await (const status of connection.status()) {
      if (status.type === 'disconnect') this.#setUp(false);
      if (status.type === 'reconnect' && !this.#end.signal.aborted) this.#setUp(true);
    }
  }

  #setUp(isUp: boolean): void {
    this.#isUp = isUp;
    const connection = this.#connection;
    this.#options.onChange?.(isUp && connection ? { at: 'up', connection } : { at: 'down' });
  }
}
