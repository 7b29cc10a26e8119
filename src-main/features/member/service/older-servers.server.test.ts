import { expect, test } from 'vitest';
import { oldServerProgram, until } from '#broker/testing/index.ts';
import { membersAfter, onLab, pinnedTo, quickLab } from './testing/member-lab.ts';

test('nats-server 2.10 replaces a running and a dead node, and says why it cannot balance', async ({ skip }) => {
  const old = await oldServerProgram();
  if ('absent' in old) return skip(old.absent);
  await using lab = await quickLab({ env: { ...process.env, JETLAB_NATS_SERVER: old.path } });
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await on.addStream('ONE', pinnedTo('n1'));

  const alone = await on.preview({ kind: 'evacuate', node: 'n2' });
  const living = await on.change({ kind: 'replace', node: 'n1' });
  await lab.call('node.kill', { node: 'n2' });
  const dead = await on.change({ kind: 'replace', node: 'n2' });

  expect(alone.groups.map(({ outcome }) => outcome)).toEqual(['stays', 'stays']);
  expect(living.plan.notes.join(' ')).toContain('Jetlab moves each stream by itself');
  expect(membersAfter(living)).toMatchObject({ meta: 'n2 n3 n4', ONE: 'n4', ORDERS: 'n2 n3 n4' });
  expect(membersAfter(dead)).toMatchObject({ meta: 'n3 n4 n5', ORDERS: 'n3 n4 n5' });
  expect([await on.messagesOf('ORDERS'), await on.messagesOf('ONE')]).toEqual([20, 20]);
  expect((await on.preview({ kind: 'balance' })).refusal?.message).toContain('2.11');
});

test('on nats-server 2.10, a removal asks before it endangers a consumer on another node', async ({ skip }) => {
  const old = await oldServerProgram();
  if ('absent' in old) return skip(old.absent);
  await using lab = await quickLab({ env: { ...process.env, JETLAB_NATS_SERVER: old.path } });
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await using app = await on.client();
  const config = { durable_name: 'one', ack_policy: 'explicit', num_replicas: 1 } as const;
  const holder = (await app.manager.consumers.add('ORDERS', config)).cluster?.leader;
  const node = holder === 'n3' ? 'n2' : 'n3';

  const { confirm, groups } = await on.preview({ kind: 'remove', node });

  expect(confirm).toBe(node);
  expect(groups.filter(({ outcome }) => outcome === 'at-risk')).toMatchObject([{ consumer: 'one' }]);
});

test('nats-server 2.10 is not asked to move a replica of a sealed stream', async ({ skip }) => {
  const old = await oldServerProgram();
  if ('absent' in old) return skip(old.absent);
  await using lab = await quickLab({ env: { ...process.env, JETLAB_NATS_SERVER: old.path } });
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await lab.call('stream.seal', { name: 'ORDERS', confirm: 'ORDERS' });

  const living = await on.preview({ kind: 'replace', node: 'n3' });
  await lab.call('node.kill', { node: 'n3' });
  const dead = await on.preview({ kind: 'replace', node: 'n3' });

  expect(living.refusal?.message).toContain('sealed stream empty: ORDERS');
  expect(dead.refusal).toBeNull();
  // If n3 was the meta leader, another note tells of the election.
  expect(dead.notes).toContainEqual(expect.stringContaining('sealed stream empty: ORDERS'));
});

test('nats-server 2.10 moves no replica to a node that has just died', async ({ skip }) => {
  const old = await oldServerProgram();
  if ('absent' in old) return skip(old.absent);
  await using lab = await quickLab({ env: { ...process.env, JETLAB_NATS_SERVER: old.path } });
  const on = onLab(lab);
  const streams = ['A', 'B', 'C', 'D'];
  for (const name of streams) await on.addStream(name, { num_replicas: 2 });
  const node = on.membersOf('stream/A')?.[0] ?? '';
  // Add an empty node and kill it. The servers prefer the node with the fewest streams, so they would pick this one.
  await on.change({ kind: 'add' });
  await lab.call('node.kill', { node: 'n4' });

  const done = await on.change({ kind: 'evacuate', node });

  expect(done.moves.map(({ to }) => to)).toEqual(done.plan.groups.map(({ candidates }) => candidates[0]));
  expect(done.result?.groups.flatMap(({ members }) => members)).not.toContain('n4');
  for (const name of streams) expect(await on.messagesOf(name)).toBe(20);
});

test('an experiment on nats-server 2.10 reads every replica, also that of a new node', async ({ skip }) => {
  const old = await oldServerProgram();
  if ('absent' in old) return skip(old.absent);
  await using lab = await quickLab({ env: { ...process.env, JETLAB_NATS_SERVER: old.path } });
  const status = lab.topic('experiment.status', null);
  const text = `name: Replace a follower
hypothesis: Nothing is lost.
stream: { name: OLD, subjects: [old], num_replicas: 3 }
publishers: [{ name: p1, subjects: [old], rate: 50 }]
steps:
  - { do: wait, for: publishing, within: 60s }
  - { do: node.replace, node: { by: follower, group: stream/OLD } }
`;

  await lab.call('experiment.start', { text });
  const { verdict, steps } = await until(
    'the run has ended',
    () => (status.value.at === 'run' && status.value.run.at === 'ended' ? status.value.run : null),
    { withinMs: 240_000 },
  );

  expect(verdict?.word, [verdict?.because, ...steps.map(({ evidence }) => evidence)].join('\n')).toBe('pass');
});

test('on nats-server 2.10, a new node gets the missing replica of a moved stream, or the change fails', async ({
  skip,
}) => {
  const old = await oldServerProgram();
  if ('absent' in old) return skip(old.absent);
  await using lab = await quickLab({ env: { ...process.env, JETLAB_NATS_SERVER: old.path } });
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await on.change({ kind: 'replace', node: 'n3' });
  await on.change({ kind: 'remove', node: 'n4' });

  const { notes } = await on.preview({ kind: 'add' });
  const outcome = await on.change({ kind: 'add' }).then(
    (ended) => membersAfter(ended)['ORDERS'],
    (error: Error) => error.message,
  );

  expect(notes.join(' ')).toContain('can skip a stream');
  expect(outcome).toMatch(/^n1 n2 n5$|gave it no replica of ORDERS/);
});
