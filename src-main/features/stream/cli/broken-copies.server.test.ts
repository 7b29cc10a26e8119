import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';

test('a deletion and a restore name the copies that they break, and those are not called up to date', async () => {
  await using lab = await CliLab.single('--ephemeral');
  await using stack = new AsyncDisposableStack();
  const client = stack.adopt(await connect({ port: lab.firstPort }), (own) => own.close());
  const { streams } = await jetstreamManager(client);
  const publish = async (count: number) => {
    for (let n = 0; n < count; n++) await jetstream(client).publish('orders.new', 'x');
  };
  await streams.add({ name: 'ORDERS', subjects: ['orders.*'] });
  await streams.add({ name: 'MIRROR', mirror: { name: 'ORDERS' } });
  await streams.add({ name: 'ALL', sources: [{ name: 'ORDERS' }] });
  await publish(3);
  const backup = join(lab.workspace, 'backup');
  await lab.json('stream', 'backup', 'ORDERS', '--to', backup);
  await publish(4);
  for (const name of ['MIRROR', 'ALL'])
    await until(`${name} is whole`, async () => (await streams.info(name)).state.messages === 7);

  const removed = await lab.run('stream', 'rm', 'ORDERS', '--confirm', 'ORDERS');
  const restored = await lab.run('stream', 'restore', backup);

  expect(removed).toMatchObject({ code: 0, err: expect.stringMatching(/ALL.*MIRROR|MIRROR.*ALL/) });
  expect(await lab.run('undo', /[-0-9a-f]{36}/.exec(removed.out)?.[0] ?? '')).toMatchObject({
    code: 1,
    err: expect.stringContaining('--replace'),
  });
  expect(restored.code).toBe(0);
  expect(restored.err).toContain('its mirror MIRROR will skip all new messages up to sequence 7');
  expect(restored.err).toContain('ALL has ORDERS as a source');
  expect(await lab.run('why', 'MIRROR')).toMatchObject({ code: 10 });
  await publish(6);
  await until('the mirror goes on', async () => (await streams.info('MIRROR')).state.last_seq === 9);
  expect(await lab.run('why', 'MIRROR')).toMatchObject({ code: 10, out: expect.stringContaining('Message 4 of') });
  for (const name of ['MIRROR', 'ALL'])
    for (const command of [['why'], ['stream', 'info']])
      expect((await lab.run(...command, name)).out, name).not.toMatch(/up to date/i);
});
