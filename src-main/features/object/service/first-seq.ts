import { holdings } from '#features/target/service/node-answers.ts';
import type { TargetPoller } from '#features/target/service/target.ts';

/** Tells of each poll in which the first sequence of a stream has risen. Returns the function that ends this. */
export function onFirstSeq(watch: TargetPoller, stream: string, notify: (first: number) => void): () => void {
  const read = () =>
    Math.max(0, ...(holdings(watch.answers).get(stream) ?? []).map(({ detail }) => detail.state.first_seq));
  let last = read();
  return watch.onAssets(() => {
    const before = last;
    last = read();
    if (last > before) notify(last);
  });
}
