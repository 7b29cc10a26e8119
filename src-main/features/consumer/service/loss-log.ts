import type { AccountSession } from '#platform/nats/account-session.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import type { InterestChange, InterestLosses, KeptLoss } from '../model/retained.ts';
import { interestLosses } from './interest-losses.ts';
import { CONSUMER_LOSSES_KEY } from './store-keys.ts';

const MAX_LOSSES = 100;

/** Records which messages were deleted because of changes to consumers, since the servers do not report that. */
export class LossLog {
  readonly #store: TargetStore;
  /** The filters that Jetlab itself last set, by stream and consumer. */
  readonly #set = new Map<string, readonly string[]>();

  constructor(store: TargetStore) {
    this.#store = store;
  }

  /** Returns the recorded losses of a stream or of one of its consumers, newest first. */
  of(stream: string, consumer?: string): KeptLoss[] {
    return (this.#store.read(CONSUMER_LOSSES_KEY) ?? []).filter(
      (item) => item.stream === stream && item.consumer === (consumer ?? item.consumer),
    );
  }

  /** Call it before Jetlab changes a filter, so that `noticed` does not take the change for another tool's. */
  markOwn(stream: string, { name, filters }: InterestChange & { kind: 'filter' }): void {
    this.#set.set(`${stream}/${name}`, filters);
  }

  /** Runs the change, and records the messages that it deletes. */
  async during<T>(account: AccountSession, stream: string, change: InterestChange, run: () => Promise<T>): Promise<T> {
    // If the stream does not respond, make the change anyway, without recording losses.
    const losses = await interestLosses(account, stream, change).catch(() => null);
    if (change.kind === 'filter') this.markOwn(stream, change);
    const done = await run();
    if (losses !== null) this.#remember(stream, change, losses);
    return done;
  }

  /**
   * Records the messages that are lost because another tool has changed a consumer's filter. A work queue keeps such
   * messages for some minutes, so they can still be counted. An interest stream deletes them, so they cannot be counted
   * there.
   *
   * @param had the previous filters
   */
  async noticed(
    account: AccountSession,
    stream: string,
    change: InterestChange & { kind: 'filter' },
    had: readonly string[],
  ): Promise<void> {
    const own = this.#set.get(`${stream}/${change.name}`);
    if (own && keyOf(own) === keyOf(change.filters)) return;
    const losses = await interestLosses(account, stream, change, had).catch(() => null);
    if (losses !== null) this.#remember(stream, change, { ...losses, isCountedLater: true });
  }

  #remember(
    stream: string,
    { name: consumer, kind: change }: InterestChange,
    losses: InterestLosses & Pick<KeptLoss, 'isCountedLater'>,
  ): void {
    const all = this.#store.read(CONSUMER_LOSSES_KEY) ?? [];
    const entry = { ...losses, stream, consumer, change, at: Date.now() };
    this.#store.write(CONSUMER_LOSSES_KEY, [entry, ...all].slice(0, MAX_LOSSES));
  }
}

/** Returns a key for comparing lists of filters. No filter and the filter `>` have the same key. */
const keyOf = (filters: readonly string[]): string => filters.toSorted().join(' ') || '>';
