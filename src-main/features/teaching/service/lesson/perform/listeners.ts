import type { Host } from '#features/contracts.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import type { LiveSource, LiveStatus } from '#features/message/model/live.ts';
import type { ActionOf } from '../../../model/lesson/action.ts';
import type { Waiter } from './waiter.ts';

type CoreSource = Extract<LiveSource, { kind: 'core' }>;

const PROPAGATION_TIMEOUT_MS = 15_000;
/** A subject that only the lesson publishes to. */
const PROBE = 'lab.is-listening';

interface Tail {
  id: string;
  status: LiveStatus | null;
  stop(): void;
}

/** Manages the subscriptions of a lesson, through the same live sessions that a learner opens in the window. */
export class Listeners {
  readonly #host: Host;
  #tail: Tail | null = null;

  constructor(host: Host) {
    this.#host = host;
  }

  async listen(options: Omit<ActionOf<'listen'>, 'do'>, waiter: Waiter): Promise<void> {
    const { subject, members, queue, answers } = options;
    const source = (group: CoreSource['queue']): CoreSource => ({ kind: 'core', subject, queue: group, answers });
    const sources =
      queue === undefined ? Array.from({ length: members }, () => source(null)) : [source({ group: queue, members })];
    for (const source of sources) await this.#add(source);
    await this.#waitForPropagation(waiter);
  }

  async close(): Promise<void> {
    const tail = this.#tail;
    this.#tail = null;
    tail?.stop();
    if (tail) await this.#host.call('live.close', { id: tail.id }).catch(() => undefined);
  }

  /**
   * Waits until all servers know the lesson's subscriptions. At first, a new subscription is known only to the server
   * that the subscriber is connected to. So this adds a probe subscription and publishes to it until a message arrives.
   * By then the servers know the earlier subscriptions too.
   */
  async #waitForPropagation(waiter: Waiter): Promise<void> {
    const tail = await this.#add({ kind: 'core', subject: PROBE, queue: null });
    const probe = () => tail.status?.sources.find(({ source }) => source.subject === PROBE);
    await waiter.retry(async () => {
      await this.#host.call('publish.send', { ...EMPTY_DRAFT, subject: PROBE, how: 'core' });
      await waiter.until('Telling every node about a subscription', () => (probe()?.received ?? 0) > 0, 500);
    }, PROPAGATION_TIMEOUT_MS);
    const key = probe()?.key;
    if (key !== undefined) await this.#host.call('live.removeSource', { id: tail.id, key });
  }

  async #add(source: CoreSource): Promise<Tail> {
    if (this.#tail) {
      await this.#host.call('live.addSource', { id: this.#tail.id, source });
      return this.#tail;
    }
    const { id } = await this.#host.call('live.open', { sources: [source], watchReplies: false });
    const tail: Tail = { id, status: null, stop: () => undefined };
    // Subscribe to the live session's status, because a session without a subscriber is closed after a while.
    tail.stop = this.#host.watch('live.status', { id }, (status) => {
      tail.status = status;
    });
    this.#tail = tail;
    return tail;
  }
}
