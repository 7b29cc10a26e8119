import { hash } from 'node:crypto';
import { holdings } from '#features/target/service/node-answers.ts';
import type { TargetPoller } from '#features/target/service/target.ts';
import type { ValueSource } from '#platform/rpc/serve.ts';

/** Follows the configuration of a stream or consumer in the polls, so that an open page needs no requests of its own. */
export function configVersion(watch: TargetPoller, stream: string, consumer: string | null): ValueSource<string> {
  const read = (): string => {
    const details = (holdings(watch.answers).get(stream) ?? []).map(({ detail }) =>
      consumer === null ? detail : detail.consumer_detail.find(({ name }) => name === consumer),
    );
    return hash('sha256', JSON.stringify(details.map((detail) => [detail?.created, detail?.config])));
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
