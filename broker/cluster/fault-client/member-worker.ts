import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, type ConsumerMessages } from '@nats-io/jetstream';
import { connectWithRetry } from '../load/index.ts';
import type { FromMember, MemberPlan } from './member-protocol.ts';
import type { ClientEndpoint } from './protocol.ts';

const PULL_MS = 5_000;

/**
 * A worker that runs in its own process, which Jetlab may kill. It reads several consumers, and processes at most one
 * message per consumer at a time.
 */
export class MemberWorker {
  readonly #plan: MemberPlan;
  readonly #notify: (message: FromMember) => void;
  readonly #writes = new Map<number, () => void>();

  constructor(plan: MemberPlan, notify: (message: FromMember) => void) {
    this.#plan = plan;
    this.#notify = notify;
  }

  /** Runs until the process ends. */
  async run({ urls, login }: ClientEndpoint): Promise<void> {
    const { name, stream, group, consumers } = this.#plan;
    const connection = await connectWithRetry(name, urls, login);
    const client = jetstream(connection);
    const pulls = await Promise.all(
      consumers.map(async ({ name: consumer, priority }) =>
        (await client.consumers.get(stream, consumer)).consume({ group, priority, expires: PULL_MS }),
      ),
    );
    await connection.flush();
    this.#notify({ t: 'ready' });
    await Promise.all(pulls.map((messages, consumer) => this.#work(messages, consumer)));
  }

  written(consumer: number): void {
    this.#writes.get(consumer)?.();
  }

  async #work(messages: ConsumerMessages, consumer: number): Promise<void> {
    for await (const delivery of messages) {
      const message = { consumer, sequence: delivery.seq, text: delivery.string() };
      this.#notify({ t: 'took', message });
      await delay(this.#plan.workMs);
      await new Promise<void>((resolve) => {
        this.#writes.set(consumer, resolve);
        this.#notify({ t: 'done', message });
      });
      delivery.ack();
    }
  }
}
