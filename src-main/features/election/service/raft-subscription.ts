import type { NatsConnection, Subscription } from '@nats-io/transport-node';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { Server } from '#platform/nats/dial.ts';
import { LOCAL_PACE, PinnedConnection } from '#platform/nats/pinned-connection.ts';
import { takeUpTo } from '#platform/nats/take-up-to.ts';

/** One message as a server has delivered it. */
export interface Received {
  on: NodeName;
  /** Milliseconds since the epoch, with fractions. */
  at: number;
  subject: string;
  reply: string | null;
  data: Uint8Array;
}

/** Maps each subject to how many of its messages to receive per second; `null` receives all. */
export type Wanted = ReadonlyMap<string, number | null>;

interface Observed {
  subscription: Subscription | null;
  startedAt: number;
  timer: NodeJS.Timeout | null;
}

const SECOND_MS = 1_000;

/**
 * A connection to the system account of one server, which only listens to Raft subjects. Append entries carry every
 * message of a stream, so they are only sampled: their subscription auto-unsubscribes after the number in `Wanted`, and
 * is renewed once per second. This bounds the cost at any load.
 */
export class RaftSubscription {
  readonly node: NodeName;
  readonly #connection: PinnedConnection;
  readonly #onMessage: (received: Received) => void;
  readonly #observed = new Map<string, Observed>();
  #wanted: Wanted = new Map();
  #client: NatsConnection | null = null;

  /** @param options.onUp called each time the server answers again */
  constructor(options: { server: Server; login: Login; onUp(): void; onMessage(received: Received): void }) {
    this.node = options.server.node;
    this.#onMessage = options.onMessage;
    this.#connection = new PinnedConnection({
      server: options.server,
      login: options.login,
      name: 'jetlab-raft',
      pace: LOCAL_PACE,
      onChange: (change) => change.at === 'up' && options.onUp(),
      onConnection: (client) => {
        this.#forgetAll();
        this.#client = client;
        this.listenTo(this.#wanted);
      },
    });
  }

  get isUp(): boolean {
    return this.#connection.live !== null;
  }

  listenTo(wanted: Wanted): void {
    this.#wanted = wanted;
    for (const [subject, heard] of this.#observed) {
      if (wanted.has(subject)) continue;
      this.#observed.delete(subject);
      end(heard);
    }
    for (const subject of wanted.keys()) if (!this.#observed.has(subject)) this.#subscribe(subject);
  }

  /** Whether the subject's quota of messages for this second is used up. */
  isSpent(subject: string): boolean {
    return this.#observed.get(subject)?.timer != null;
  }

  /** Subscribes to a subject again, although its quota for this second is used up. */
  resubscribe(subject: string): void {
    if (this.isSpent(subject)) this.#subscribe(subject);
  }

  async close(): Promise<void> {
    this.#forgetAll();
    this.#client = null;
    await this.#connection.close();
  }

  #subscribe(subject: string): void {
    const client = this.#client;
    if (client === null || client.isClosed()) return;
    const before = this.#observed.get(subject);
    if (before?.timer) clearTimeout(before.timer);
    const max = this.#wanted.get(subject) ?? null;
    const observed: Observed = { subscription: null, startedAt: performance.now(), timer: null };
    this.#observed.set(subject, observed);
    let count = 0;
    observed.subscription = client.subscribe(subject, {
      ...(max === null ? {} : takeUpTo(max)),
      callback: (error, message) => {
        if (error || this.#observed.get(subject) !== observed) return;
        count += 1;
        const at = performance.timeOrigin + performance.now();
        this.#onMessage({
          on: this.node,
          at,
          subject: message.subject,
          reply: message.reply || null,
          data: message.data,
        });
        if (count !== max || this.#observed.get(subject) !== observed) return;
        const wait = Math.max(0, observed.startedAt + SECOND_MS - performance.now());
        if (wait === 0) this.#subscribe(subject);
        else observed.timer = setTimeout(() => this.#subscribe(subject), wait);
      },
    });
  }

  #forgetAll(): void {
    for (const observed of this.#observed.values()) end(observed);
    this.#observed.clear();
  }
}

function end({ subscription, timer }: Observed): void {
  if (timer) clearTimeout(timer);
  if (subscription && !subscription.isClosed()) subscription.unsubscribe();
}
