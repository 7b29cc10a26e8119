import { setTimeout as delay } from 'node:timers/promises';
import type { UnusedChunks } from '#features/object/model/unused-chunks.ts';
import { countUnusedChunks } from '#features/object/service/leftovers.ts';
import { holdings, type NodeAnswer } from '#features/target/service/node-answers.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';

/**
 * The maximum number of object stores to count in one `update`, and the most subjects that a counted store may have.
 * Both are limited because counting reads every object's name.
 */
const MAX_BUCKETS = 8;
const MAX_SUBJECTS = 20_000;
const DEADLINE_MS = 2_000;

/** Counts the unused chunks of object stores for the health checks. A count is kept until its bucket changes. */
export class ChunkCounts {
  readonly #counted = new Map<string, { state: string; unused: UnusedChunks }>();

  /**
   * Returns the cached counts by stream. Leaves out the buckets that, according to `answers`, have changed since they
   * were counted.
   */
  of(answers: readonly NodeAnswer[]): Record<string, UnusedChunks> {
    return Object.fromEntries(
      storesIn(answers).flatMap(({ stream, state }) => {
        const counted = this.#counted.get(stream);
        return counted?.state === state ? [[stream, counted.unused]] : [];
      }),
    );
  }

  /**
   * Recounts the unused chunks of up to `MAX_BUCKETS` changed buckets. Waits at most `DEADLINE_MS`; a slower bucket
   * gets its count later.
   */
  async update(account: AccountSession, answers: readonly NodeAnswer[]): Promise<void> {
    const stores = storesIn(answers);
    const changed = stores.filter(({ stream, state }) => this.#counted.get(stream)?.state !== state);
    const counting = changed.slice(0, MAX_BUCKETS).map(async ({ stream, state }) => {
      this.#counted.set(stream, { state, unused: await countUnusedChunks(account, stream.slice('OBJ_'.length)) });
    });
    await Promise.race([Promise.allSettled(counting), delay(DEADLINE_MS, null, { ref: false })]);
  }
}

/**
 * The object stores to count: those that have a leader, and are neither empty nor too large. `state` is a fingerprint
 * that changes with the store's content.
 */
function storesIn(answers: readonly NodeAnswer[]): { stream: string; state: string }[] {
  return [...holdings(answers)].flatMap(([stream, held]) => {
    if (!stream.startsWith('OBJ_')) return [];
    const { detail } =
      held.find(({ node, detail, isOfLeader }) => isOfLeader || (detail.cluster ?? { leader: node }).leader === node) ??
      {};
    if (detail === undefined || detail.state.messages === 0 || detail.state.num_subjects > MAX_SUBJECTS) return [];
    return { stream, state: `${detail.created} ${detail.state.last_seq} ${detail.state.messages}` };
  });
}
