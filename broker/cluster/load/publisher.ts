import type { Msg, MsgHdrs, NatsConnection } from '@nats-io/nats-core';
import { connect } from '@nats-io/transport-node';
import { clientOptions, withSafeClose, type Login } from '../login/index.ts';
import { readAnswer, type Answer } from './answer.ts';

/** Name of the load's connection. In /connz it shows that the connection belongs to Jetlab. */
export const LOAD_CLIENT_NAME = 'jetlab-load';

export interface PublisherOptions {
  /** The name of the connection in /connz. */
  name: string;
  /** URLs of the client links. The client tries the first one first. */
  urls: readonly string[];
  login: Login;
  /** The prefix of the reply subjects. Each publisher needs its own. */
  inbox: string;
  /** Builds the message with this number. It must return the same message for each attempt. */
  compose(seq: number): { subject: string; payload: Uint8Array; headers: MsgHdrs };
}

export interface PublisherEvents {
  onAnswer(seq: number, attempt: number, answer: Answer): void;
  /** The client is connected. `serverName` is the name of the node. */
  onUp(serverName: string): void;
  /** The connection is lost. Messages without an answer may have arrived or not. */
  onDown(reason: string): void;
  /** The NATS client has closed the connection for good, and will not reconnect. */
  onClosed(reason: string): void;
}

/**
 * Opens a connection that retries and reconnects without limit. `urls` are the client links, starting with the one to
 * try first.
 */
export async function connectWithRetry(name: string, urls: readonly string[], login: Login): Promise<NatsConnection> {
  const connection = await connect({
    ...clientOptions(login, urls),
    servers: [...urls],
    name,
    noRandomize: true,
    // The client ignores the servers that the cluster announces, because `urls` already has all client links.
    ignoreClusterUpdates: true,
    waitOnFirstConnect: true,
    maxReconnectAttempts: -1,
    // Without this option, the client closes when a server has refused its login twice.
    ignoreAuthErrorAbort: true,
    reconnectTimeWait: 100,
    reconnectJitter: 0,
    // Short timeouts and pings detect a paused node, which accepts connections and keeps them open, but never responds.
    timeout: 2_000,
    pingInterval: 1_000,
    maxPingOut: 2,
  });
  return withSafeClose(connection);
}

/**
 * Publishes through the official NATS client, with many messages in flight. This class subscribes to the replies
 * itself, on `<inbox>.<seq>-<attempt>`, because the client's `request()` would ignore an ack that comes after the
 * timeout.
 */
export class Publisher {
  readonly #connection: NatsConnection;
  readonly #options: PublisherOptions;

  private constructor(connection: NatsConnection, options: PublisherOptions) {
    this.#connection = connection;
    this.#options = options;
  }

  /** Opens a publisher. Resolves once it is connected, and waits for that without a time limit. */
  static async open(options: PublisherOptions, events: PublisherEvents): Promise<Publisher> {
    const connection = await connectWithRetry(options.name, options.urls, options.login);
    const publisher = new Publisher(connection, options);
    connection.subscribe(`${options.inbox}.*`, {
      callback: (error, message) => {
        if (!error) onReply(message, options.inbox, events);
      },
    });
    void publisher.#watch(events);
    events.onUp(connection.info?.server_name ?? '');
    return publisher;
  }

  /** Sends one attempt. @throws if the client refuses it, because it is larger than the server allows */
  publish(seq: number, attempt: number): void {
    const { subject, payload, headers } = this.#options.compose(seq);
    this.#connection.publish(subject, payload, { headers, reply: `${this.#options.inbox}.${seq}-${attempt}` });
  }

  async close(): Promise<void> {
    await this.#connection.close();
  }

  async #watch(events: PublisherEvents): Promise<void> {
    for await (const status of this.#connection.status()) {
      if (status.type === 'disconnect') events.onDown('Disconnected');
      if (status.type === 'reconnect') events.onUp(this.#connection.info?.server_name ?? '');
    }
    const error = await this.#connection.closed();
    events.onClosed(error instanceof Error ? error.message : 'the client closed the connection');
  }
}

function onReply(message: Msg, inbox: string, events: PublisherEvents): void {
  const [seq, attempt] = message.subject.slice(inbox.length + 1).split('-');
  const status = message.headers?.code ?? 0;
  events.onAnswer(Number(seq), Number(attempt), readAnswer(status, message.data));
}
