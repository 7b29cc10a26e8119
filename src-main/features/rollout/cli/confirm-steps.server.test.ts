import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, onTestFinished, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';

test('apply and undo ask before a step that cannot be undone, and only then', async () => {
  await using lab = await CliLab.up();
  const client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  onTestFinished(() => client.close());
  const { streams, consumers } = await jetstreamManager(client);
  const apply = (assets: string, ...args: string[]) => {
    const file = join(lab.workspace, 'plan.yaml');
    writeFileSync(file, `version: 1\nname: plan\n${assets}\n`);
    return lab.run('design', 'apply', file, '--despite-errors', ...args);
  };
  const orders = (fields: string) => `streams: [{ name: ORDERS, subjects: [orders], ${fields} }]`;
  const refusal = (words: RegExp) => ({ code: 1, err: expect.stringMatching(words) });

  expect(await apply(orders('discard: new'))).toMatchObject({ code: 0 });
  for (let n = 0; n < 5; n += 1) await jetstream(client).publish('orders', '{}');

  // A step that sets deny_delete or deny_purge needs `--confirm` with the stream's name.
  expect(await apply(orders('deny_delete: true'))).toMatchObject(refusal(/deny_delete[^]*--confirm ORDERS/));
  expect(await apply(orders('deny_purge: true'), '--confirm', 'OTHER')).toMatchObject(refusal(/deny_purge/));
  expect((await streams.info('ORDERS')).config).toMatchObject({ deny_delete: false, deny_purge: false });

  // A step that deletes messages needs no `--confirm`, because a snapshot is taken first. That includes a step that
  // deletes them only by changing the discard policy.
  expect(await apply(orders('max_msgs: 3'))).toMatchObject({ code: 0 });
  expect(await apply(orders('discard: old'))).toMatchObject({ code: 0, out: expect.stringContaining('loses: ') });
  const before = (await lab.json<unknown[]>('undo')).length;

  // A step that both locks the stream and deletes messages still takes a snapshot.
  expect(await apply(orders('max_msgs: 1, deny_delete: true'), '--confirm', 'ORDERS')).toMatchObject({ code: 0 });
  expect(await streams.info('ORDERS')).toMatchObject({ config: { deny_delete: true }, state: { messages: 1 } });
  expect(await lab.json('undo')).toHaveLength(before + 1);

  // Removing a consumer of an interest stream, even by an undo, needs `--confirm`: it deletes the messages that only
  // this consumer needs.
  await streams.add({ name: 'JOBS', subjects: ['jobs'], retention: 'interest' });
  const jobs = 'streams: [{ name: JOBS, subjects: [jobs], retention: interest }]';
  expect(await apply(`${jobs}\nconsumers: [{ stream: JOBS, durable_name: worker }]`)).toMatchObject({ code: 0 });
  await jetstream(client).publish('jobs', '{}');
  expect(await apply(jobs, '--remove', 'consumer:JOBS/worker')).toMatchObject(refusal(/--confirm JOBS\/worker/));
  expect(await lab.run('design', 'undo')).toMatchObject(refusal(/JOBS deletes[^]*--confirm JOBS\/worker/));
  expect(await consumers.info('JOBS', 'worker')).toMatchObject({ num_pending: 1 });
  expect(await lab.run('design', 'undo', '--confirm', 'JOBS/worker')).toMatchObject({ code: 0 });
  expect(await consumers.list('JOBS').next()).toEqual([]);
});

test('the snapshot of a stream that also gives subjects away has its subjects from before the apply', async () => {
  await using lab = await CliLab.up();
  const client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  onTestFinished(() => client.close());
  const { streams } = await jetstreamManager(client);
  await streams.add({ name: 'ORDERS', subjects: ['orders.>'] });
  for (let n = 0; n < 3; n += 1) await jetstream(client).publish('orders.eu', '{}');
  const file = join(lab.workspace, 'plan.yaml');
  const planned = '[{ name: ORDERS, subjects: [orders.eu], max_msgs: 1 }, { name: US, subjects: [orders.us] }]';
  writeFileSync(file, `version: 1\nname: plan\nstreams: ${planned}\n`);
  expect(await lab.run('design', 'apply', file, '--despite-errors')).toMatchObject({ code: 0 });
  const [snapshot] = await lab.json<{ id: string }[]>('undo');
  const undo = () => lab.run('undo', snapshot?.id ?? '', '--replace', '--confirm', 'ORDERS');

  expect(await undo()).toMatchObject({ code: 1, err: expect.stringMatching(/overlap[^]*ORDERS is back/) });
  expect(await streams.info('ORDERS')).toMatchObject({ config: { subjects: ['orders.eu'] }, state: { messages: 1 } });

  await streams.delete('US');
  expect(await undo()).toMatchObject({ code: 0 });
  expect(await streams.info('ORDERS')).toMatchObject({ config: { subjects: ['orders.>'] }, state: { messages: 3 } });
  expect(await jetstream(client).publish('orders.us', '{}')).toMatchObject({ stream: 'ORDERS', seq: 4 });
});
