import { connect as openSocket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import {
  AckPolicy,
  jetstream,
  jetstreamManager,
  type ConsumerConfig,
  type JetStreamManager,
  type JsMsg,
  type PubAck,
  type StreamConfig,
} from '@nats-io/jetstream';
import { createInbox, type ConnectionOptions, type NatsConnection } from '@nats-io/transport-node';
import { until } from '#broker/testing/index.ts';
import type { Served } from '#platform/rpc/serve.ts';
import type { diagnosis } from '../../contract.ts';
import type { Finding, Verdict } from '../../model/finding.ts';

/** The servers of a test, and the diagnosis service for them. */
export interface Servers {
  connection: NatsConnection;
  connect(options?: ConnectionOptions): Promise<NatsConnection>;
  /** The client port, for a test that connects with a raw socket. */
  port: number;
  ask(question: Question): Promise<Verdict>;
}

export type Question = Parameters<Served<typeof diagnosis>['diagnosis.case']['handler']>[0];

/**
 * One test case of the diagnosis: its setup, and the expected finding. By default it has a stream of its own with ten
 * messages, and a consumer `c`.
 */
export interface Situation {
  /** The expected code of the first finding. */
  is: string;
  severity?: Finding['severity'];
  /** A text that the finding's cause must contain. */
  says?: string | RegExp;
  of?: Partial<StreamConfig>;
  /** The consumer's configuration; `null` for no consumer. In subjects, X is replaced by the name of the stream. */
  config?: Partial<ConsumerConfig> | null;
  messages?: number;
  arrange?: (at: SituationContext) => Promise<unknown>;
  /** For the diagnosis of a publish: the subject, size and headers of the message. */
  publish?: { subject?: string; size?: number; headers?: Record<string, string> };
  /**
   * Set if the situation needs what Jetlab has only in the lab: the list of connections, the logs, or the users and
   * mappings.
   */
  onLab?: true;
}

export const seconds = (count: number): number => count * 1e9;

/**
 * The helpers with which a test sets up one situation: its stream, and the clients that cause the problem. Disposing it
 * stops the clients.
 */
export class SituationContext implements AsyncDisposable {
  readonly stream: string;
  readonly servers: Servers;
  readonly manager: JetStreamManager;
  readonly #ends: (() => unknown)[] = [];

  private constructor(stream: string, servers: Servers, manager: JetStreamManager) {
    this.stream = stream;
    this.servers = servers;
    this.manager = manager;
  }

  static async set(servers: Servers, stream: string, situation: Situation): Promise<SituationContext> {
    const context = new SituationContext(
      stream,
      servers,
      await jetstreamManager(servers.connection, { timeout: 20_000 }),
    );
    const { of = {}, config = {}, messages = 10 } = situation;
    const subjects = of.mirror === undefined ? { subjects: [`${stream}.>`] } : {};
    await context.manager.streams.add({ name: stream, ...subjects, ...of });
    for (let at = 0; at < messages; at += 1) await context.publish(`${at}.orders`, String(at));
    if (config !== null) await context.addConsumer('c', config);
    await situation.arrange?.(context);
    return context;
  }

  addConsumer(name: string, config: Partial<ConsumerConfig>): Promise<unknown> {
    const own = JSON.parse(JSON.stringify(config).replaceAll('X.', `${this.stream}.`)) as Partial<ConsumerConfig>;
    return this.manager.consumers.add(this.stream, { ack_policy: AckPolicy.Explicit, durable_name: name, ...own });
  }

  publish(subject: string, body: string | Uint8Array = '', options: object = {}): Promise<PubAck> {
    return jetstream(this.servers.connection).publish(`${this.stream}.${subject}`, body, {
      timeout: 20_000,
      ...options,
    });
  }

  /** Pulls once, and calls `take` for each message. */
  async pull(
    count: number,
    take: (message: JsMsg) => unknown,
    name = 'c',
    by = this.servers.connection,
  ): Promise<void> {
    const consumer = await jetstream(by).consumers.get(this.stream, name);
    const messages = await consumer.fetch({ max_messages: count, expires: 1_000 });
    const got: JsMsg[] = [];
    // Ignore errors and keep the messages that have arrived: a busy machine misses the heartbeats of such a short
    // request.
    await (async () => {
      for await (const message of messages) got.push(message);
    })().catch(() => undefined);
    await Promise.all(got.map(take));
  }

  /**
   * Starts a client that consumes from the consumer `c` until the end of the test, and calls `take` for each message.
   */
  async consume(take: (message: JsMsg) => unknown, options: object = {}): Promise<void> {
    const consumer = await jetstream(this.servers.connection).consumers.get(this.stream, 'c');
    const messages = await consumer.consume({ expires: 30_000, ...options });
    this.#ends.push(() => messages.close());
    void (async () => {
      for await (const message of messages) take(message);
    })().catch(() => undefined);
  }

  /** Runs `action` every `everyMs` until the end of the test. */
  repeat(action: () => Promise<unknown>, everyMs: number): void {
    const timer = setInterval(() => void action().catch(() => undefined), everyMs);
    this.#ends.push(() => clearInterval(timer));
  }

  /** Sends the same pull request every `everyMs`, or once if that is 0, and ignores the replies. */
  async ask(request: object, everyMs = 0, connection = this.servers.connection): Promise<void> {
    const subject = `$JS.API.CONSUMER.MSG.NEXT.${this.stream}.c`;
    const inbox = createInbox();
    const subscription = connection.subscribe(inbox, { callback: () => undefined });
    const send = () => connection.publish(subject, JSON.stringify(request), { reply: inbox });
    const waiting = async () => (await this.info()).num_waiting;
    const before = await waiting();
    send();
    const timer = everyMs === 0 ? undefined : setInterval(send, everyMs);
    this.#ends.push(
      () => clearInterval(timer),
      () => subscription.unsubscribe(),
    );
    await connection.flush();
    // A flush reaches only the client's node. Another login may be one whose request is denied.
    if (connection === this.servers.connection)
      await until(
        'the leader has the request',
        async () => subscription.getReceived() > 0 || (await waiting()) > before,
      );
  }

  /** Subscribes to a subject, in which X is replaced by the name of the stream. */
  async listen(subject: string, queue?: string, connection = this.servers.connection): Promise<void> {
    const subscription = connection.subscribe(subject.replace(/\bX\./, `${this.stream}.`), {
      callback: () => undefined,
      ...(queue === undefined ? {} : { queue }),
    });
    this.#ends.push(() => subscription.unsubscribe());
    await connection.flush().catch(() => undefined);
  }

  /** Starts a client that subscribes and asks for messages, but never reads from its socket. */
  async listenDeaf(subject: string, request = ''): Promise<void> {
    const socket = openSocket(this.servers.port, '127.0.0.1');
    socket.on('error', () => undefined);
    this.#ends.push(() => socket.destroy());
    socket.write(
      `CONNECT {"verbose":false,"name":"deaf"}\r\nSUB ${subject.replace(/\bX\./, `${this.stream}.`)} 1\r\nPING\r\n`,
    );
    await until('the subscription', () => socket.bytesRead > 0 || (socket.read(), false));
    socket.pause();
    const next = `$JS.API.CONSUMER.MSG.NEXT.${this.stream}.c`;
    if (request !== '') socket.write(`PUB ${next} ${subject} ${request.length}\r\n${request}\r\n`);
    await delay(200);
  }

  async info() {
    return this.manager.consumers.info(this.stream, 'c');
  }

  diagnose({ publish }: Situation): Promise<Verdict> {
    const { stream } = this;
    if (publish === undefined) return this.servers.ask({ stream, consumer: 'c' });
    const subject = publish.subject?.replace(/^X(?=\.|$)/, stream) ?? `${stream}.new`;
    const headers = Object.entries(publish.headers ?? {});
    return this.servers.ask({ subject, size: publish.size ?? null, headers });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const end of this.#ends) await end();
  }
}
