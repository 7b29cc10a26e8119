import { expect, test } from 'vitest';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatLoadVerdict } from '#broker/cluster/member/model/format.ts';
import type { MemberChange } from '#broker/cluster/member/model/member-change.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { onLab, pinnedTo } from './testing/member-lab.ts';

const lab = forAllTests(() => TestCore.ready({ elections: 'quick' }));

/** Creates a stream, and puts a load on it until it has this many acks. */
async function underLoad(stream: string, config: Partial<StreamConfig>, acks: number, rate = 200) {
  await lab.call('load.stop', null);
  await lab.call('stream.create', { name: stream, subjects: [stream], ...config });
  await lab.call('load.start', { stream, subjects: [stream], rate, size: 16, node: 'n1' });
  const load = lab.topic('load.status', null);
  const run = () => (load.value.at === 'idle' ? null : load.value);
  await until('acks', () => (run()?.figures.acked ?? 0) >= acks, { withinMs: 60_000 });
  return run;
}

/** Makes a change, and calls `meanwhile` as soon as it runs. */
async function changeWhile(change: MemberChange, meanwhile: () => Promise<unknown>) {
  const on = onLab(lab);
  const done = on.change(change);
  await until('the change runs', () => on.operation.value?.state === 'running', { everyMs: 5 });
  await meanwhile();
  return done;
}

test('the verdict is about every ack, also of a load that ends during the change', async () => {
  const run = await underLoad('MANY', { allow_direct: true, ...pinnedTo('n1') }, 10_500, 10_000);
  await lab.call('load.pause', null);
  await until('the last ack', () => run()?.figures.inFlight === 0);

  const { load } = await changeWhile({ kind: 'replace', node: 'n2' }, () => lab.call('load.stop', null));

  expect(load).toMatchObject({ acked: run()?.figures.acked, missing: 0, unchecked: 0 });
});

test('what leaves a stream without limits during the change is missing, and what left before is not checked', async () => {
  await underLoad('PLAIN', pinnedTo('n1'), 30);
  await using app = await onLab(lab).client();
  await app.manager.streams.purge('PLAIN', { seq: 11 });

  const { load } = await changeWhile({ kind: 'add' }, () => app.manager.streams.purge('PLAIN', { seq: 26 }));

  expect(load).toMatchObject({ missing: 15, unchecked: 10 });
  expect(load && formatLoadVerdict(load)).toContain('could not check the 10 before them');
});

test('what a limit has deleted is not called lost, and the gap is that of the load', async () => {
  const run = await underLoad('LIMITED', { max_msgs: 10, ...pinnedTo('n3') }, 30);
  await lab.call('node.kill', { node: 'n3' });
  await until('the gap', () => run()?.gaps.at(-1)?.endedAt === null);

  const { load } = await onLab(lab).change({ kind: 'replace', node: 'n3' }, 'n3');

  expect(load?.missing).toBeNull();
  // The change can end before the load gets acks again. The verdict then has no length for the gap, so skip the
  // comparison.
  if (load?.isWaiting !== true) expect(run()?.gaps.map(({ lengthMs }) => lengthMs)).toContain(load?.longestGapMs);
});
