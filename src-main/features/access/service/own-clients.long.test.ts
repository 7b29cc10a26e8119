import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import { until } from '#broker/testing/index.ts';
import { TEST_ENTRIES, TestCore } from '#core/testing/test-core.ts';
import { makeStream } from '#features/lab-state/service/testing/lab-content.ts';

test('experiments, proofs of faults and faulty clients log in with an operator and mutual TLS', async () => {
  await using lab = await TestCore.ready();
  await lab.call('access.write', Access.parse({ mode: 'operator', encryption: 'mutual', accounts: [{ name: 'LAB' }] }));
  const faults = lab.topic('fault.injections', null);
  const proofOf = (id: string) =>
    until(
      'the proof',
      () => {
        const fault = faults.value.find((item) => item.id === id);
        return fault?.proof.state === 'pending' ? null : fault?.proof;
      },
      { lastSeen: () => faults.value },
    );

  const text = await readFile(join(TEST_ENTRIES.catalogue, 'client-cut.yaml'), 'utf8');
  await lab.call('experiment.start', { text });
  const status = lab.topic('experiment.status', null);
  const run = await until('the run has ended', () =>
    status.value.at === 'run' && status.value.run.at === 'ended' ? status.value.run : null,
  );
  expect(run.verdict?.word, JSON.stringify(run.findings)).toBe('pass');

  const [from, to] = ['n1', 'n2'].map((node) => ({ by: 'node' as const, node }));
  const slow = await lab.call('fault.inject', {
    recipe: { kind: 'link.latency', link: { from: from!, to: to! }, ms: 200 },
  });
  expect(await proofOf(slow.id)).toMatchObject({ state: 'proved' });

  await makeStream(lab.host, 'ORDERS');
  await lab.call('consumer.create', { stream: 'ORDERS', config: { durable_name: 'billing', ack_policy: 'explicit' } });
  const silent = await lab.call('fault.inject', {
    recipe: { kind: 'consumer.silent', stream: 'ORDERS', consumer: 'billing' },
  });
  expect(silent.endedAt).toBeNull();
}, 240_000);
