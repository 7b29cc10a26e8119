import { jetstream } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { onLab, pinnedTo, quickLab } from './testing/member-lab.ts';

test.for([
  ['file', 'running'],
  ['file', 'killed'],
  ['memory', 'killed'],
] as const)('a %s stream that is stranded by removing a %s node is listed and diagnosed', async ([storage, state]) => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ONE', { ...pinnedTo('n3'), storage });
  await lab.call('lab.lookAgain', null);
  if (state === 'killed') await lab.call('node.kill', { node: 'n3' });
  await on.leaderOf('meta');

  const { plan } = await on.change({ kind: 'remove', node: 'n3' }, 'n3');
  const streams = lab.topic('stream.list', null);
  const listed = await until('ONE is listed without figures', () => streams.value.find(({ untold }) => untold));
  const answers = await Promise.all([
    lab.call('health.audit', null),
    lab.call('diagnosis.asset', { kind: 'stream', stream: 'ONE' }),
    lab.call('diagnosis.consumer', { stream: 'ONE', consumer: 'c' }),
    lab.call('diagnosis.publish', { subject: 'ONE', size: null, headers: [] }),
  ]);
  const lost = await lab.call('stream.remove', { name: 'ONE', confirm: 'ONE' });
  await until('the list is empty', () => streams.value.length === 0);
  await on.addStream('ONE', pinnedTo('n1'), 1);

  const wayOut = 'jetlab stream rm ONE --confirm ONE';
  expect(plan.notes.join(' ')).toContain(wayOut);
  expect(plan.notes.join(' ')).not.toContain('evacuate');
  expect(lost).toMatchObject({ messages: null, bytes: null });
  expect(listed).toMatchObject({ name: 'ONE', leader: null, replicas: [] });
  for (const { findings } of answers) expect(findings[0]?.ways.map(({ command }) => command)).toEqual([wayOut]);
  expect(await on.messagesOf('ONE')).toBe(1);
});

test('the preview advises to bring a dead node back only while it has the data', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ONE', pinnedTo('n3'));
  await lab.call('lab.lookAgain', null);
  const notes = async () => (await on.preview({ kind: 'replace', node: 'n3' })).notes.join(' ');

  await lab.call('node.stop', { node: 'n3' });
  expect(await notes()).toContain('If n3 can come back');
  await lab.call('node.wipe', { node: 'n3', confirm: 'n3' });
  expect(await notes()).not.toContain('If n3 can come back');
});

test('the only copy on a dead node is named and asked for, also when the meta leader has never met the node', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ONE', pinnedTo('n3'));
  await on.addStream('MEMORY', { ...pinnedTo('n3'), storage: 'memory' });
  await lab.call('load.start', { stream: 'MEMORY', subjects: ['MEMORY'], rate: 50, size: 16, node: 'n1' });
  const load = lab.topic('load.status', null);
  await until('acks', () => load.value.at === 'running' && load.value.figures.acked >= 10);
  await lab.call('lab.lookAgain', null);
  await lab.call('node.kill', { node: 'n3' });
  for (const node of ['n1', 'n2']) await lab.call('node.restart', { node });
  await lab.waitForLab('a meta leader', ({ meta, nodes }) => meta.leader !== null && nodes[1]?.state.at === 'ready');
  const change = { kind: 'replace', node: 'n3' } as const;

  const plan = await on.preview(change);
  await expect(on.change(change)).rejects.toMatchObject({ code: 'confirmation-mismatch' });
  const done = await on.change(change, 'n3');

  expect(plan.groups.map(({ label, outcome }) => `${label} ${outcome}`)).toEqual([
    'MEMORY lost',
    'MEMORY / c lost',
    'ONE lost',
    'ONE / c lost',
  ]);
  // The plan gives no message count: the load kept publishing after Jetlab's last poll, so a count would be too low.
  expect(plan.groups[0]).toMatchObject({ label: 'MEMORY', messages: null, bytes: null });
  expect(done.result?.groups.find(({ label }) => label === 'ONE')).toMatchObject({ isLost: true, members: ['n4'] });
  expect(await on.messagesOf('ONE')).toBe(0);
  expect(done.load?.missing).toBeGreaterThanOrEqual(10);
  await until('acks of the new stream', async () => (await on.messagesOf('MEMORY')) >= 10);
  expect((await on.change({ kind: 'balance' })).load).toMatchObject({ missing: 0 });
});

test('a durable consumer in the memory of a dead node is named and asked for, and an ephemeral one is not', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await using app = await on.client();
  const inMemory = { ack_policy: 'explicit', num_replicas: 1, mem_storage: true } as const;
  const node = (await app.manager.consumers.add('ORDERS', { ...inMemory, durable_name: 'kept' })).cluster?.leader ?? '';
  const ephemeral = await until('an ephemeral consumer on the same node', async () => {
    const { name, cluster } = await app.manager.consumers.add('ORDERS', { ...inMemory, inactive_threshold: 60e9 });
    return cluster?.leader === node ? name : null;
  });
  await Promise.all(['kept', ephemeral].map((name) => on.leaderOf(`consumer/ORDERS/${name}`)));
  await lab.call('node.kill', { node });
  const change = { kind: 'replace', node } as const;

  await expect(on.change(change)).rejects.toMatchObject({ code: 'confirmation-mismatch' });
  const { plan, result } = await on.change(change, node);

  expect(plan.groups.filter(({ outcome }) => outcome === 'lost')).toMatchObject([{ label: 'ORDERS / kept' }]);
  expect(result?.groups.filter(({ isLost }) => isLost)).toMatchObject([{ label: 'ORDERS / kept' }]);
});

test('the removal of a running node names the ephemeral consumer that goes with it, and does not ask', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await using app = await on.client();
  const config = { name: 'reader', ack_policy: 'explicit', inactive_threshold: 3_600e9 } as const;
  const node = (await app.manager.consumers.add('ORDERS', config)).cluster?.leader ?? '';

  const { plan } = await on.change({ kind: 'remove', node });

  expect(plan.notes).toContain(
    `The servers delete the ephemeral consumers of ${node}, with their positions: ORDERS / reader.`,
  );
});

test('streams of one replica that a client creates throughout a replacement keep their messages', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await using app = await on.client();
  const change = on.change({ kind: 'replace', node: 'n2' });
  const stepOf = (wanted: string) => on.operation.value?.steps.find(({ kind }) => kind === wanted)?.state;
  await until('n2 is excluded', () => stepOf('exclude') === 'done');

  const leaders = new Map<string, string | undefined>();
  while (on.operation.value?.state === 'running' || leaders.size < 12) {
    const name = `S${leaders.size}`;
    // Retry, because a request gets no answer if it arrives while the meta leader steps down.
    const { cluster } = await until(`${name} exists`, () =>
      app.manager.streams.add({ name, subjects: [name] }).catch(() => null),
    );
    await app.js.publish(name, 'kept');
    leaders.set(name, cluster?.leader);
  }
  await change;

  expect([...leaders.values()]).not.toContain('n2');
  for (const name of leaders.keys()) expect(await on.messagesOf(name)).toBe(1);
});

test('replacing a dead node asks first if the other replica was wiped, but not for an empty stream', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await lab.call('lab.resize', { size: 5 });
  await on.addStream('TWO', { num_replicas: 2 });
  await on.addStream('EMPTY', { num_replicas: 5 }, 0);
  const [dead = '', wiped = ''] = on.membersOf('stream/TWO') ?? [];
  for (const node of [dead, wiped]) await lab.call('node.stop', { node });
  await lab.call('node.wipe', { node: wiped, confirm: wiped });
  await lab.call('node.start', { node: wiped });
  const outcomes = async () => {
    const { groups } = await on.preview({ kind: 'replace', node: dead });
    return Object.fromEntries(groups.map(({ label, outcome, messages }) => [label, `${outcome} ${messages}`]));
  };

  await until('the empty replica is reported', async () => (await outcomes())['TWO']?.endsWith(' 0'));

  expect(await outcomes()).toMatchObject({ TWO: 'at-risk 0', EMPTY: 'moves 0' });
  const { result } = await on.change({ kind: 'replace', node: dead }, dead);
  expect(result?.groups.filter(({ isLost }) => isLost).map(({ label }) => label)).toEqual(['TWO']);
});

test('replacing the second of two dead nodes asks first if the third replica is behind', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await lab.call('lab.resize', { size: 5 });
  await on.addStream('ORDERS', { num_replicas: 3 });
  const [first = '', second = '', behind = ''] = on.membersOf('stream/ORDERS') ?? [];
  await lab.call('node.stop', { node: behind });
  await using app = await lab.connect();
  await until('one more ack', () =>
    jetstream(app)
      .publish('ORDERS', 'late')
      .catch(() => null),
  );
  for (const node of [first, second]) await lab.call('node.kill', { node });
  await lab.call('node.start', { node: behind });
  await until('the plan is possible', async () => (await on.preview({ kind: 'replace', node: first })).confirm);
  await on.change({ kind: 'replace', node: first }, first);

  const { groups, confirm } = await on.preview({ kind: 'replace', node: second });

  expect([groups[0]?.outcome, confirm]).toEqual(['at-risk', second]);
});

test('replacing a paused node asks first if it has the last copy of a memory stream', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('MEMORY', { num_replicas: 3, storage: 'memory' });
  await lab.call('node.pause', { node: 'n3' });
  for (const node of ['n1', 'n2']) await lab.call('node.stop', { node });
  for (const node of ['n1', 'n2']) await lab.call('node.start', { node });

  await lab.waitForLab('a meta leader', ({ meta }) => meta.leader !== null && meta.leader !== 'n3');
  const { groups, confirm } = await until('an empty replica is reported', async () => {
    const plan = await on.preview({ kind: 'replace', node: 'n3' });
    return plan.groups[0]?.messages === 0 ? plan : null;
  });

  expect([groups[0]?.outcome, confirm]).toEqual(['at-risk', 'n3']);
});

test('a consumer of two replicas is at risk, not lost or safe, while its other member is down or wiped', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await lab.call('lab.resize', { size: 5 });
  await on.addStream('TWO', { num_replicas: 2 });
  const [dead = '', other = ''] = on.membersOf('stream/TWO') ?? [];
  {
    await using app = await on.client();
    const consumer = await app.js.consumers.get('TWO', 'c');
    for await (const message of await consumer.fetch({ max_messages: 4 })) await message.ackAck();
  }
  await lab.call('lab.lookAgain', null);
  const outcomes = async () => {
    const { groups } = await on.preview({ kind: 'replace', node: dead });
    return Object.fromEntries(groups.map(({ label, outcome, messages }) => [label, `${outcome} ${messages}`]));
  };

  for (const node of [dead, other]) await lab.call('node.stop', { node });
  expect(await outcomes()).toEqual({ TWO: 'at-risk null', 'TWO / c': 'at-risk null' });

  await lab.call('node.wipe', { node: other, confirm: other });
  await lab.call('node.start', { node: other });
  await until('the empty replicas are reported', async () => {
    const { TWO = '', 'TWO / c': consumer } = await outcomes();
    return TWO.endsWith(' 0') && consumer;
  });
  expect(await outcomes()).toEqual({ TWO: 'at-risk 0', 'TWO / c': 'at-risk null' });
});

test('a stream and a consumer that are deleted while their only node is dead are forgotten, and others are not', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  for (const name of ['GONE', 'KEPT']) await on.addStream(name, pinnedTo('n3'));
  await lab.call('node.kill', { node: 'n3' });
  await lab.waitForLab('a meta leader', ({ meta }) => meta.leader !== null && meta.leader !== 'n3');
  await using app = await on.client();
  const groups = lab.topic('raft.groups', null);

  // Do not await the deletions: the meta leader performs them, but the responses would have to come from the dead node.
  void app.manager.streams.delete('GONE').catch(() => null);
  void app.manager.consumers.delete('KEPT', 'c').catch(() => null);
  await until('both are forgotten', () => groups.value.length === 2);

  const { findings } = await lab.call('health.audit', null);
  const wipe = await lab.call('node.previewWipe', { node: 'n3' });
  expect(groups.value.map(({ id }) => id)).toEqual(['meta', 'stream/KEPT']);
  expect(JSON.stringify(findings)).not.toContain('GONE ');
  expect(wipe.streams.map(({ name }) => name)).toEqual(['KEPT']);
  expect((await on.preview({ kind: 'replace', node: 'n3' })).groups.map(({ label }) => label)).toEqual(['KEPT']);
});
