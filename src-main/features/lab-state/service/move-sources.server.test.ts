import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { makeStream, publish, textsOf } from './testing/lab-content.ts';

test('sources and mirrors continue where they were when the lab is resized', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const { host } = lab;
  await makeStream(host, 'A');
  await makeStream(host, 'Z');
  const sources = [{ name: 'A' }, { name: 'Z', subject_transforms: [{ src: 'z', dest: 'from.z' }] }];
  await host.call('stream.create', { name: 'BOTH', sources, num_replicas: 3 });
  await host.call('stream.create', { name: 'CHAIN', sources: [{ name: 'BOTH' }], num_replicas: 3 });
  await host.call('stream.create', { name: 'MIRROR', mirror: { name: 'A' }, num_replicas: 3 });
  await host.call('stream.create', { name: 'PURGED', sources: [{ name: 'A' }], num_replicas: 3 });
  const texts: string[] = [];
  /**
   * Publishes the texts, and checks that BOTH, CHAIN and MIRROR have each expected message exactly once. Streams copy
   * in order, so any duplicate arrives before the new messages.
   */
  const expectEachOnce = async (...added: string[]) => {
    for (const text of added) await publish(host, text.charAt(0), text);
    texts.push(...added);
    for (const stream of ['BOTH', 'CHAIN', 'MIRROR']) {
      const wanted = texts.filter((text) => stream !== 'MIRROR' || text.startsWith('a'));
      const hasAll = async () => {
        const held = await textsOf(host, stream);
        return wanted.every((text) => held.includes(text)) && held;
      };
      const held = await until(`${stream} has all messages`, hasAll, { withinMs: 60_000 });
      expect(held.toSorted(), stream).toEqual(wanted.toSorted());
    }
  };
  await expectEachOnce('a1', `a2${'x'.repeat(100_000)}`, 'z1');
  await until('PURGED has the messages', async () => (await textsOf(host, 'PURGED')).length === 2);
  await (await lab.connect()).request('$JS.API.STREAM.PURGE.PURGED', '', { timeout: 20_000 });

  const client = await lab.connect();
  await (await jetstreamManager(client)).consumers.add('A', { durable_name: 'w', ack_policy: 'explicit' });
  const consumer = await jetstream(client).consumers.get('A', 'w');
  for await (const message of await consumer.fetch({ max_messages: 2 })) if (message.seq === 2) await message.ackAck();

  await expect(host.call('lab.resize', { size: 1 })).rejects.toMatchObject({
    code: 'restart-loses-data',
    message: expect.stringContaining('PURGED is empty'),
  });
  expect(await host.call('lab.resize', { size: 1, acceptsLoss: true })).toMatchObject({
    recopied: ['PURGED'],
    rewound: [],
  });
  await expectEachOnce('a3', 'z2');
  await until('PURGED has copied them again', async () => (await textsOf(host, 'PURGED')).length === 3);
  await host.call('lab.resize', { size: 3 });
  await expectEachOnce('a4', 'z3');
});
