import { expect, test } from 'vitest';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { newKvDraft } from '../model/kv-config.ts';

const lab = forAllTests(() => TestCore.ready({ elections: 'quick' }));

function leaderOf(bucket: string): NodeName | null {
  const buckets = lab.topic('kv.buckets', null).value;
  return buckets.find(({ config }) => config.bucket === bucket)?.leader ?? null;
}

test('stores every key of an import once although the leader was killed during it', async () => {
  await lab.call('kv.createBucket', newKvDraft({ bucket: 'import', history: 5 }));
  const leader = await until('the leader is known', () => leaderOf('import'));
  const total = 2_000;
  const text = Array.from({ length: total }, (_, i) => JSON.stringify({ key: `k.${i}`, value: String(i) })).join('\n');
  const { upload } = await lab.call('kv.uploadBegin', null);
  await lab.call('kv.uploadPart', { upload, text });
  await lab.call('kv.planImport', { upload, bucket: 'import', format: 'ndjson', existing: 'fail' });
  const jobs = lab.topic('kv.jobs', null);
  const { job } = await lab.call('kv.import', { upload });

  await lab.call('node.kill', { node: leader });

  const isOver = () => jobs.value.find((item) => item.id === job && item.at === 'done');
  let done = await until('the import is over', isOver, { withinMs: 90_000, lastSeen: () => jobs.value[0] });
  expect(done.stored + done.failed + done.unknown + done.untried).toBe(total);
  for (let tries = 0; tries < 3 && done.stored < total; tries += 1) {
    await lab.call('kv.retryJob', { job });
    done = await until('the retry is over', isOver, { withinMs: 90_000, lastSeen: () => jobs.value[0] });
  }
  expect(done).toMatchObject({ stored: total, failed: 0, unknown: 0, untried: 0 });
  await lab.call('node.start', { node: leader });
  const { messages, subjects } = await until('the leader counts', async () => {
    const found = lab.topic('kv.buckets', null).value.find(({ config }) => config.bucket === 'import');
    return found !== undefined && !found.stale && found.subjects === total ? found : null;
  });
  // One message per key, so nothing was stored twice.
  expect([messages, subjects]).toEqual([total, total]);
});
