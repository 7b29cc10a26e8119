import { jetstream } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';

const lab = forAllTests(() => CliLab.up());

test('`--follow` waits for the sequence of `--from`', async () => {
  await lab.json('stream', 'add', 'AHEAD', '--subjects', 'ahead');
  const following = lab.start('messages', 'AHEAD', '--from', '2', '--follow', '--json');
  await following.waitForOutput('Following AHEAD');

  for (const text of ['first', 'second']) await lab.json('pub', 'ahead', text);

  await following.waitForOutput('second');
  following.interrupt();
  await following.ended();
  expect(following.items<{ seq: number }>().map(({ seq }) => seq)).toEqual([2]);
});

test('`--follow` prints each message once when the leader is killed during the backlog', async () => {
  await using client = await connect({ port: lab.firstPort });
  const config = { name: 'LONG', subjects: ['long'], num_replicas: 3, allow_direct: false };
  const created = await client.request('$JS.API.STREAM.CREATE.LONG', JSON.stringify(config), { timeout: 60_000 });
  const { leader } = created.json<{ cluster: { leader: string } }>().cluster;
  const all = Array.from({ length: 8_000 }, (_, at) => at + 1);
  await Promise.all(all.map(() => jetstream(client).publish('long', 'x', { timeout: 60_000, retries: 5 })));
  const following = lab.start('messages', 'LONG', '--from', '1', '--follow', '--json');
  await following.waitForOutput('"seq":1,');

  await lab.json('kill', leader);

  await following.waitForOutput('Following LONG');
  following.interrupt();
  expect((await following.ended()).code).toBe(130);
  expect(following.items<{ seq: number }>().map(({ seq }) => seq)).toEqual(all);
  await lab.json('start', leader);
});

test('following commands go on after the lab has restarted with empty storage and restored its streams', async () => {
  await lab.json('stream', 'add', 'KEPT', '--subjects', 'kept');
  await lab.json('kv', 'add', 'settings');
  await lab.json('pub', 'kept', 'before');
  await lab.json('kv', 'put', 'settings', 'before', 'x');
  const messages = lab.start('messages', 'KEPT', '--follow');
  const sub = lab.start('sub', 'kept');
  const watch = lab.start('kv', 'watch', 'settings', '--all');
  await messages.waitForOutput('Following KEPT');
  await sub.waitForOutput('Subscribed to kept');
  await watch.waitForOutput('before');

  await lab.json('resize', '1');

  await sub.waitForOutput('Subscribed again');
  await until('the message is stored', async () => (await lab.run('pub', 'kept', 'after')).code === 0, ASKED);
  await lab.json('kv', 'put', 'settings', 'after', 'x');
  for (const command of [messages, sub, watch]) {
    await command.waitForOutput('after');
    command.interrupt();
    expect((await command.ended()).code).toBe(130);
  }
  expect(messages.out.match(/before|after/g)).toEqual(['before', 'after']);
});

// This test relies on the previous one, which has resized the lab to one node.
test('`--follow` starts again with a stream in memory that a restart has emptied', async () => {
  await lab.json('stream', 'add', 'BRIEF', '--subjects', 'brief', '--storage', 'memory', '--replicas', '1');
  await lab.json('pub', 'brief', 'before');
  const following = lab.start('messages', 'BRIEF', '--follow');
  await following.waitForOutput('Following BRIEF');

  await lab.json('kill', 'n1');
  await following.waitForOutput('Trying again');
  await lab.json('start', 'n1');
  const add = () => lab.run('stream', 'add', 'BRIEF', '--subjects', 'brief', '--storage', 'memory', '--replicas', '1');
  await until('the stream exists again', async () => (await add()).code === 0, ASKED);
  await lab.json('pub', 'brief', 'after');

  await following.waitForOutput('after');
  following.interrupt();
  expect((await following.ended()).err).toContain('BRIEF has begun again at sequence 1.');
});

test('`--follow` shows or names each message of a work queue whose consumer acks at once', async () => {
  await lab.json('stream', 'add', 'JOBS', '--subjects', 'jobs', '--retention', 'workqueue', '--replicas', '1');
  await lab.json('consumer', 'add', 'JOBS', 'worker');
  await using client = await connect({ port: lab.firstPort });
  const worker = await jetstream(client).consumers.get('JOBS', 'worker');
  const following = lab.start('messages', 'JOBS', '--follow', '--json');
  await following.waitForOutput('Following JOBS');

  for (let n = 0; n < 50; n += 1) {
    await jetstream(client).publish('jobs', 'x');
    await (await worker.next())?.ackAck();
  }
  await jetstream(client).publish('jobs', 'waits');

  await following.waitForOutput('waits');
  following.interrupt();
  const { err } = await following.ended();
  const missed = [...err.matchAll(/Missed (\d+) /g)].reduce((sum, [, count]) => sum + Number(count), 0);
  expect(missed).toBeGreaterThan(0);
  expect(missed + following.items().length).toBe(51);
});
