import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';

test('the list marks a stream whose scale-up has stalled, and the audit gives the advice of `why`', async () => {
  await using lab = await CliLab.up();
  await using client = await connect({ port: lab.firstPort });
  const { streams, consumers } = await jetstreamManager(client);
  await lab.json('stream', 'add', 'S', '--subjects', 's');
  await client.request('s', 'one');
  // With this consumer, the undo uploads the stream with three replicas, as other tools do.
  await consumers.add('S', { durable_name: 'c', ack_policy: 'explicit', num_replicas: 3 });
  const { snapshot } = await lab.json<{ snapshot: string }>('stream', 'rm', 'S', '--confirm', 'S');
  await lab.json('undo', snapshot);
  await until('the consumer is deleted', () => consumers.delete('S', 'c'));

  await streams.update('S', { num_replicas: 1 });
  const leader = await until('S has one replica', async () => {
    const { cluster = {} } = await streams.info('S');
    return 'desired' in cluster ? null : cluster.leader;
  });
  await streams.update('S', { num_replicas: 3 });

  const [list, why, audit] = await Promise.all([lab.run('streams'), lab.run('why', 'S'), lab.run('audit')]);
  expect(list.out).toContain(`${leader} (1 of 3)`);
  for (const { out } of [why, audit]) expect(out).toContain(`this stays so, restart ${leader}.`);
  expect(audit.out).not.toContain('raise it again');
});
