import type { Answer, Delivery, PlaygroundState } from '#features/consumer/model/playground.ts';
import type { Host } from '#features/contracts.ts';
import { teachingError } from '../../../model/errors.ts';
import type { Waiter } from './waiter.ts';

const PULL_MS = 10_000;
/** The timeout of a pull if the `pull` action has `fewer` set, and so accepts fewer messages than it requested. */
const FEWER_MS = 1_500;

interface Playground {
  id: string;
  state: PlaygroundState | null;
  stop(): void;
}

/** Pulls and acks messages for a lesson, through the same commands that a learner uses. */
export class AckOps {
  readonly #host: Host;
  readonly #open = new Map<string, Playground>();

  constructor(host: Host) {
    this.#host = host;
  }

  async pull(
    context: { stream: string; consumer: string; count: number; fewer: boolean },
    waiter: Waiter,
  ): Promise<Delivery[]> {
    const playground = await this.#playground(context.stream, context.consumer);
    const before = playground.state?.deliveries[0]?.id ?? 0;
    const expiresMs = context.fewer ? FEWER_MS : PULL_MS;
    await this.#host.call('playground.pull', { id: playground.id, count: context.count, expiresMs, group: null });
    const came = (): Delivery[] => (playground.state?.deliveries ?? []).filter(({ id }) => id > before).toReversed();
    await waiter.until(
      `${context.count} messages of ${context.stream} / ${context.consumer}`,
      () => came().length >= context.count || playground.state?.lastEnd != null,
      expiresMs + 3_000,
    );
    if (came().length < context.count && !context.fewer) {
      const reason = `${came().length} of ${context.count} messages came: ${playground.state?.lastEnd ?? 'no answer'}`;
      throw teachingError('lesson-action', { action: `Pull from ${context.consumer}`, reason });
    }
    return came();
  }

  /** The delivered messages that have no ack, nak or other reply yet. */
  async unanswered(stream: string, consumer: string): Promise<Delivery[]> {
    const playground = await this.#playground(stream, consumer);
    return (playground.state?.deliveries ?? [])
      .filter(({ state }) => state.at === 'open' || state.at === 'late')
      .toReversed();
  }

  async answer(stream: string, consumer: string, deliveries: readonly Delivery[], answer: Answer): Promise<void> {
    const playground = await this.#playground(stream, consumer);
    for (const { id: delivery } of deliveries) {
      await this.#host.call('playground.answer', { id: playground.id, delivery, answer });
    }
  }

  async close(): Promise<void> {
    const playgrounds = [...this.#open.values()];
    this.#open.clear();
    for (const { stop } of playgrounds) stop();
    await Promise.allSettled(playgrounds.map(({ id }) => this.#host.call('playground.close', { id })));
  }

  async #playground(stream: string, consumer: string): Promise<Playground> {
    const key = `${stream}/${consumer}`;
    const known = this.#open.get(key);
    if (known) return known;
    const { id } = await this.#host.call('playground.open', { stream, consumer });
    const playground: Playground = { id, state: null, stop: () => undefined };
    playground.stop = this.#host.watch('playground.state', { id }, (state) => {
      playground.state = state;
    });
    this.#open.set(key, playground);
    return playground;
  }
}
