import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { FeedName, ItemOf, ParamsOf } from '#features/contracts.ts';
import type { Cli } from './cli.ts';
import { EXIT } from './exit-codes.ts';
import type { Lab } from './lab.ts';

const HELD_MS = 10_000;
/**
 * How long to wait for a feed's second batch if `comesLater` is set. If no second batch comes, the feed has no existing
 * items.
 */
const LATER_MS = 1_000;

export interface Following<K extends FeedName> {
  feed: K;
  params: ParamsOf<K>;
  /** Whether to keep printing new items. With `false`, only the existing items are printed. */
  goesOn: boolean;
  /** Whether the feed's existing items, if there are any, arrive in its second batch instead of its first. */
  comesLater?: boolean;
  /** Chooses which of the existing items to print. */
  held(items: ItemOf<K>[]): ItemOf<K>[];
  write(item: ItemOf<K>): void;
}

/** Prints the existing items of a feed. With `goesOn`, then prints new items until Ctrl C. */
export async function follow<K extends FeedName>(lab: Lab, cli: Cli, options: Following<K>): Promise<void> {
  cli.interrupt.endWithReader();
  const interrupted = options.goesOn ? cli.interrupt.requested() : null;
  const begun = Promise.withResolvers<void>();
  const stop = lab.host.follow(options.feed, options.params, (batch, restarted) => {
    if (batch.dropped > 0) cli.out.remark(`${batch.dropped} came too fast and are not shown.`);
    for (const item of restarted ? options.held(batch.items) : batch.items) options.write(item);
    if (!options.comesLater || batch.items.length > 0) begun.resolve();
    else setTimeout(() => begun.resolve(), LATER_MS);
  });
  const deadline = setTimeout(() => {
    const what = `The answer to ${options.feed}`;
    begun.reject(labError('not-ready-in-time', { what, seconds: HELD_MS / 1_000, lastSeen: 'nothing' }));
  }, HELD_MS);
  try {
    await Promise.race([begun.promise, lab.lost]);
    clearTimeout(deadline);
    if (!interrupted) return;
    await Promise.race([interrupted, lab.lost]);
    process.exitCode = EXIT.interrupted;
  } finally {
    clearTimeout(deadline);
    stop();
  }
}
