import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstream } from '@nats-io/jetstream';
import { connect, headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';

test('creates, shows, changes and deletes a consumer, and applies its config from a file', async () => {
  await using lab = await CliLab.make();
  await lab.run('up', '--detach');
  await lab.run('stream', 'create', 'ORDERS', '--subjects', 'orders.>', '--discard', 'new', '--max-msgs', '10');
  await lab.run('pub', 'orders.created', 'x');

  expect(await lab.run('consumers', 'ORDERS')).toMatchObject({ code: 0, out: 'No consumers.\n' });
  expect(await lab.run('consumers', 'ORDRES')).toMatchObject({ code: 1, out: '' });
  const slip = await lab.run('consumer', 'add', 'ORDERS', 'billing', '--filter-subject', 'orders.creatd');
  expect(slip).toMatchObject({
    code: 0,
    out: expect.stringMatching(/^Created billing of ORDERS, led by n\d\.\n$/) as string,
    err: 'No message in ORDERS matches orders.creatd now.\n',
  });
  const other = await lab.run('consumer', 'create', 'ORDERS', 'billing', '--max-deliver', '5');
  expect(other).toMatchObject({ code: 1, err: expect.stringContaining('already exists') as string });

  const file = join(lab.workspace, 'billing.json');
  const info = async () => lab.json<ConsumerDetail>('consumer', 'info', 'ORDERS', 'billing');
  await writeFile(file, (await lab.run('consumer', 'info', 'ORDERS', 'billing')).out.replace('creatd', 'created'));
  expect(await lab.run('consumer', 'apply', file)).toMatchObject({ out: 'billing of ORDERS changed.\n', err: '' });
  expect((await info()).config).toMatchObject({ filter_subject: 'orders.created', ack_policy: 'explicit' });

  await writeFile(file, (await lab.run('consumer', 'info', 'ORDERS', 'billing', '--as', 'json')).out);
  expect((await lab.run('consumer', 'apply', file)).err).toContain('--stream');
  const pause = (until: string) => lab.run('consumer', 'pause', 'ORDERS', 'billing', '--until', until);
  expect(await pause('2020-01-01T00:00:00Z')).toMatchObject({
    code: 2,
    err: expect.stringContaining('is over') as string,
  });
  expect((await pause('7d')).out).toMatch(/^Paused billing until 20\d\d-/);
  await lab.run('consumer', 'rm', 'ORDERS', 'billing', '--confirm', 'billing');
  expect((await lab.run('consumer', 'apply', file, '--stream', 'ORDERS')).out).toBe('billing of ORDERS created.\n');
  expect((await info()).config.filter_subject).toBe('orders.created');

  await writeFile(file, (await lab.run('consumer', 'info', 'ORDERS', 'billing', '--as', 'go')).out);
  expect((await lab.run('consumer', 'apply', file)).err).toContain('does not run code');
});

test('refuses a filter that makes a work queue delete waiting messages, until the user decides', async () => {
  await using lab = await CliLab.up('--ephemeral');
  await lab.run('stream', 'create', 'JOBS', '--subjects', 'jobs.*', '--retention', 'workqueue');
  await lab.run('consumer', 'create', 'JOBS', 'worker', '--filter-subject', 'jobs.a');
  const client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  for (const job of ['a', 'b', 'a']) await jetstream(client).publish(`jobs.${job}`, job, { timeout: 20_000 });
  const take = async (count: number): Promise<string[]> => {
    const messages = await (await jetstream(client).consumers.get('JOBS', 'worker')).fetch({ max_messages: count });
    const got: string[] = [];
    for await (const message of messages) {
      got.push(message.subject);
      await message.ackAck();
    }
    return got;
  };
  expect(await take(2)).toEqual(['jobs.a', 'jobs.a']);
  const edit = (...more: string[]) => lab.run('consumer', 'edit', 'JOBS', 'worker', 'filter_subject=jobs.*', ...more);

  const refused = await edit();
  const kept = await edit('--keep-messages');

  expect(refused).toMatchObject({ code: 1, out: '' });
  expect(refused.err).toMatch(
    /^error JOBS would delete 1 message on jobs.b\. .*\n.*--keep-messages.*--confirm worker\.\n$/,
  );
  expect(kept).toMatchObject({ code: 0, out: 'Changed worker of JOBS.\n' });
  expect(await take(1)).toEqual(['jobs.b']);
  expect(await lab.run('consumer', 'reset', 'JOBS', 'worker', '--to', '10')).toMatchObject({
    code: 1,
    err: expect.stringContaining('worker skips the next 6 messages'),
  });
  await client.close();
});

test('lists dead letters, says who else would get them, and publishes each once when that is confirmed', async () => {
  await using lab = await CliLab.up('--ephemeral');
  expect((await lab.run('dead-letters')).err).toContain('`jetlab dead-letters capture`');
  await lab.json('dead-letters', 'capture');
  const client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const js = jetstream(client, { timeout: 20_000 });
  const manager = await js.jetstreamManager();
  await manager.streams.add({ name: 'JOBS', subjects: ['jobs.*'], allow_rollup_hdrs: true });
  const rollup = headers();
  rollup.set('Nats-Rollup', 'all');
  await js.publish('jobs.a', 'first', { msgID: 'once', headers: rollup });
  for (const text of ['second', 'third']) await js.publish('jobs.b', text);
  for (const name of ['worker', 'mail', 'audit'])
    await manager.consumers.add('JOBS', { durable_name: name, ack_policy: 'explicit' });
  const giveUp = async (name: string, count: number) => {
    for await (const message of await (await js.consumers.get('JOBS', name)).fetch({ max_messages: count }))
      message.term('poison');
  };
  await giveUp('worker', 3);
  await giveUp('mail', 1);
  await until('four notices', async () => (await manager.streams.info('DEAD_LETTERS')).state.messages === 4);

  expect((await lab.run('dead-letters', 'ls', 'JOBS', 'mail')).out).toMatch(
    /JOBS +mail +1 +jobs\.a +terminated: poison\n$/,
  );
  expect(await lab.run('dead-letters', 'ls', 'JBOS')).toMatchObject({ code: 1, out: '' });
  const asked = await lab.run('dead-letters', 'republish', 'JOBS', '--seq', '1');
  expect(asked).toMatchObject({ code: 1, out: '' });
  expect(asked.err).toMatch(
    /publishes 1 message again\. Other consumers get it again.*: JOBS\/audit\.\n.*--confirm JOBS/,
  );
  const done = await lab.run('dead-letters', 'republish', 'JOBS', '--seq', '1', '--seq', '2', '--confirm', 'JOBS');

  expect(done).toMatchObject({ code: 0, out: 'Published 2 of 2 messages again.\n' });
  expect((await manager.streams.info('JOBS')).state).toMatchObject({ messages: 5 });
  expect((await manager.streams.getMessage('JOBS', { seq: 4 }))?.string()).toBe('first');
  expect(await lab.json('dead-letters')).toMatchObject([{ streamSeq: 3, message: { at: 'there' } }]);

  // Create the stream again: the old advisory must not be matched to the new stream's third message.
  await manager.streams.delete('JOBS');
  await manager.streams.add({ name: 'JOBS', subjects: ['jobs.*'] });
  for (const text of ['a', 'b', 'c']) await js.publish('jobs.c', text);
  expect(await lab.json('dead-letters', 'republish', 'JOBS', '--dry-run')).toMatchObject({
    messages: [],
    warnings: [{ code: 'gone' }],
  });
  expect(await lab.json('dead-letters', 'rm', 'JOBS', '--confirm', 'JOBS')).toEqual({ notices: 1 });
  await client.close();
});
