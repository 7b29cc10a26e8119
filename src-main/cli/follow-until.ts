import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import type { FeedName, ItemOf, ParamsOf } from '#features/contracts.ts';
import type { Lab } from './lab.ts';

/**
 * Subscribes to a feed, one of the host's streams of items, and passes the items to `take` until `take` reports that it
 * is done. Rejects if `take` throws.
 */
export function followUntil<K extends FeedName>(
  lab: Lab,
  name: K,
  params: ParamsOf<K>,
  take: (item: ItemOf<K>) => boolean,
): Promise<ItemOf<K>> {
  const done = Promise.withResolvers<ItemOf<K>>();
  const stop = lab.host.follow(name, params, ({ items }) => {
    try {
      for (const item of items) if (take(item)) done.resolve(item);
    } catch (error) {
      done.reject(error);
    }
  });
  return Promise.race([done.promise, lab.lost]).finally(stop);
}

/**
 * How long a command tolerates a temporary problem while it loads a list. It must outlast an election, which takes 4 to
 * 9 s.
 */
const TIMEOUT_MS = 15_000;

/**
 * Returns a handler for the problems that a feed reports while it loads a list. The handler throws a permanent problem
 * at once, and a temporary one if it lasts too long.
 */
export function problemHandler(): (problem: { error: unknown; isFinal: boolean }) => void {
  let since: number | null = null;
  return ({ error, isFinal }) => {
    since ??= performance.now();
    if (isFinal || performance.now() - since > TIMEOUT_MS) throw JetlabError.fromData(error as ErrorData);
  };
}
