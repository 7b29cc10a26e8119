import { hash } from 'node:crypto';
import type { ParamsOf } from '#features/contracts.ts';
import { holdings } from '#features/target/service/node-answers.ts';
import type { TargetPoller } from '#features/target/service/target.ts';
import type { ValueSource } from '#platform/rpc/serve.ts';

/**
 * Follows the configuration of a stream or consumer in the polls, so that an open page needs no requests of its own.
 * With `null` it follows those of all streams and consumers.
 */
export function configVersion(watch: TargetPoller, of: ParamsOf<'stream.configVersion'>): ValueSource<string> {
  const read = (): string => {
    const all = holdings(watch.answers);
    const details =
      of === null
        ? [...all.values()].flat().flatMap(({ detail }) => [detail, ...detail.consumer_detail])
        : (all.get(of.name) ?? []).map(({ detail }) =>
            of.consumer === null ? detail : detail.consumer_detail.find(({ name }) => name === of.consumer),
          );
    // Sorted, because the servers list their streams and consumers in any order.
    const configs = details.map((detail) => JSON.stringify([detail?.created, detail?.config])).toSorted();
    return hash('sha256', configs.join());
  };
  return {
    subscribe(deliver) {
      let last = read();
      deliver(last);
      return watch.onAssets(() => {
        const now = read();
        if (now !== last) deliver((last = now));
      });
    },
  };
}
