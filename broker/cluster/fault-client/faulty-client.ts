import { ForkedProcess } from '#basics/node/forked/forked-process.ts';
import {
  FromClient,
  NOTHING_YET,
  type ClientEndpoint,
  type ClientPlan,
  type ClientReport,
  type ToClient,
} from './protocol.ts';

const START_MS = 15_000;
/**
 * The time that a client gets to nak its unacked messages and exit, which normally takes milliseconds. A client that is
 * still running after this time, for example because it cannot reach a server, is killed.
 */
const LEAVE_MS = 2_000;

/** A client with a deliberate fault, in its own process. */
export interface FaultyClient {
  readonly pid: number;
  /** The name of the client's NATS connection. */
  readonly name: string;
  /** The client's last report. */
  readonly report: ClientReport;
  /** Whether the client has fetched its whole batch. It holds these messages unacked until Jetlab kills it. */
  readonly isFull: boolean;
  readonly isGone: boolean;
  /** Why the client exited by itself; `null` if it did not. */
  readonly failure: string | null;
  /** Sends SIGKILL. Resolves when the process has ended. */
  kill(): Promise<void>;
  /** Makes the client nak its unacked messages and exit. Resolves when the process has ended. */
  leave(): Promise<void>;
}

/**
 * Starts a faulty client in its own process, and resolves once it is receiving from its consumer. If the client cannot
 * start, ends the process and rejects.
 */
export async function openFaultyClient(
  entry: string,
  endpoint: ClientEndpoint,
  plan: ClientPlan,
): Promise<FaultyClient> {
  const client = new ClientProcess(entry, plan.name);
  try {
    await client.start({ t: 'start', endpoint: endpoint, plan });
    return client;
  } catch (error) {
    await client.kill();
    throw error;
  }
}

class ClientProcess implements FaultyClient {
  readonly name: string;
  readonly #child: ForkedProcess<ToClient>;
  readonly #ready = Promise.withResolvers<void>();
  readonly #left = Promise.withResolvers<void>();
  report: ClientReport = NOTHING_YET;
  isFull = false;
  failure: string | null = null;

  constructor(entry: string, name: string) {
    this.name = name;
    this.#ready.promise.catch(() => undefined);
    this.#child = new ForkedProcess({
      entry,
      onMessage: (message) => this.#take(FromClient.parse(message)),
      onEnd: (how) => this.#lost(how),
    });
  }

  get pid(): number {
    return this.#child.pid;
  }

  get isGone(): boolean {
    return this.#child.hasEnded;
  }

  async start(message: ToClient): Promise<void> {
    const late = setTimeout(() => this.#ready.reject(new Error('its client did not connect in time')), START_MS);
    this.#child.send(message);
    await this.#ready.promise.finally(() => clearTimeout(late));
  }

  kill(): Promise<void> {
    return this.#child.kill();
  }

  async leave(): Promise<void> {
    if (!this.isGone) {
      this.#child.send({ t: 'leave' });
      const late = setTimeout(() => this.#left.resolve(), LEAVE_MS);
      await this.#left.promise.finally(() => clearTimeout(late));
    }
    await this.kill();
  }

  #take(message: FromClient): void {
    if (message.t === 'failed') {
      this.failure = message.text;
      this.#ready.reject(new Error(message.text));
      return;
    }
    this.report = message.report;
    if (message.t === 'ready') this.#ready.resolve();
    if (message.t === 'full') this.isFull = true;
    if (message.t === 'left') this.#left.resolve();
  }

  #lost(how: string): void {
    this.failure ??= `its process ended (${how})`;
    this.#ready.reject(new Error(this.failure));
    this.#left.resolve();
  }
}
