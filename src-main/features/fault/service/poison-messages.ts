import { setTimeout as delay } from 'node:timers/promises';
import type { ClusterContext, MarkedMessage } from '#broker/cluster/fault/index.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import { untilApiAnswers } from '#features/cluster/service/api-answers.ts';
import type { LabRun } from '#features/cluster/service/lab-run.ts';
import type { AppLog } from '#platform/workspace/app-log.ts';
import type { LabStore } from '#platform/workspace/lab-store.ts';
import { POISON_MESSAGES_KEY } from './store-keys.ts';

const TIMEOUT_MS = 60_000;
const AGAIN_MS = 500;

/**
 * Records which poison messages are in streams, across restarts of the host and the lab. If a message could not be
 * deleted at the end of its fault, Jetlab deletes it when the lab is ready again.
 */
export class PoisonMessages {
  readonly #store: LabStore;
  readonly #log: AppLog;

  constructor({ store, log }: { store: LabStore; log: AppLog }) {
    this.#store = store;
    this.#log = log;
  }

  /**
   * Records the message of a `consumer.poison` fault while the fault is active, and forgets it once it is deleted. Call
   * this after each change of an injection.
   */
  changed({ id, recipe, facts, endedAt, healed }: Injection): void {
    if (recipe.kind !== 'consumer.poison') return;
    // Forget the message only when its deletion is proved. If the stream has no leader, the fault can end without
    // deleting the message.
    if (healed?.state === 'proved') return this.#forget(id);
    const { sequence } = facts;
    if (endedAt !== null || typeof sequence !== 'number' || this.#known.some(({ mark }) => mark === id)) return;
    this.#store.write(POISON_MESSAGES_KEY, [...this.#known, { stream: recipe.stream, sequence, mark: id }]);
  }

  /**
   * Deletes the poison messages that were left in streams when the lab last stopped. Never rejects: if the servers do
   * not respond, it tries again at the next start.
   */
  async removeLeft(run: LabRun, context: Pick<ClusterContext, 'removeMarked'>): Promise<void> {
    const left = this.#known;
    if (left.length === 0 || !(await untilApiAnswers(run.account, run.over.signal))) return;
    await Promise.all(left.map((message) => this.#removeOne(message, context, run.over.signal)));
  }

  /**
   * Deletes one poison message, with retries: the stream may get its leader much later than the account's API responds.
   */
  async #removeOne(
    { stream, sequence, mark }: MarkedMessage,
    context: Pick<ClusterContext, 'removeMarked'>,
    over: AbortSignal,
  ): Promise<void> {
    const deadline = performance.now() + TIMEOUT_MS;
    for (;;) {
      try {
        await context.removeMarked(stream, sequence, mark);
        return this.#forget(mark);
      } catch (error) {
        if (over.aborted || performance.now() > deadline) {
          this.#log.write('warn', `the message of fault ${mark} could not be removed`, { text: String(error) });
          return;
        }
        await delay(AGAIN_MS);
      }
    }
  }

  get #known(): MarkedMessage[] {
    return this.#store.read(POISON_MESSAGES_KEY) ?? [];
  }

  #forget(id: string): void {
    const left = this.#known.filter(({ mark }) => mark !== id);
    this.#store.write(POISON_MESSAGES_KEY, left);
  }
}
