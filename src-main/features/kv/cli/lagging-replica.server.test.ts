import { Kvm } from '@nats-io/kv';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';

const KEYS = 3_000;

test('an export has every key while a replica catches up', async () => {
  await using lab = await CliLab.up('--ephemeral');
  await using client = await connect({ port: lab.firstPort });
  await lab.json('kv', 'add', 'many', '--replicas', '3');
  await lab.json('stop', 'n3');
  const bucket = await until('the bucket takes a key', async () => {
    const opened = await new Kvm(client).open('many');
    return (await opened.put('0', '')) > 0 && opened;
  });
  const value = () => crypto.getRandomValues(new Uint8Array(2_000));
  for (let from = 0; from < KEYS; from += 100)
    await Promise.all(Array.from({ length: 100 }, (_, n) => bucket.put(`${from + n}`, value())));
  for (const node of ['n1', 'n2']) await lab.run('fault', 'add', 'link.bandwidth', node, 'n3', '--rate', '100kB');
  const starting = lab.start('start', 'n3');
  await until(
    'n3 is behind',
    async () => {
      const replicas = (await bucket.status()).streamInfo.cluster?.replicas ?? [];
      return replicas.some(({ name, offline, lag }) => name === 'n3' && !offline && Boolean(lag));
    },
    ASKED,
  );

  for (let round = 0; round < 6; round += 1) {
    const { code, out, err } = await lab.run('kv', 'export', 'many');
    expect([code, out.trimEnd().split('\n').length], err).toEqual([0, KEYS]);
  }
  starting.interrupt();
});
