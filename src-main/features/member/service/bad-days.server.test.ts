import { jetstream } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { oldServerProgram, until } from '#broker/testing/index.ts';
import { shapedLab } from '#core/testing/shaped-lab.ts';
import { TestCore, testWorkspace } from '#core/testing/test-core.ts';
import { foundingMembers, withLeaving } from '#domain/lab/lab-members.ts';
import { formatOutcome, formatResult } from '#domain/member/format.ts';
import { Workspace } from '#platform/workspace/workspace.ts';
import { membersAfter, onLab, pinnedTo } from './testing/member-lab.ts';

const quickLab = (options: Parameters<typeof TestCore.ready>[0] = {}) =>
  TestCore.ready({ elections: 'quick', ...options });

test('without a spare, the preview and the result say two replicas, and a later node fills the place', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });

  const plan = await on.preview({ kind: 'evacuate', node: 'n3' });
  const evacuated = await on.change({ kind: 'evacuate', node: 'n3' });
  await until('the audit names the missing replica', async () =>
    (await lab.call('health.audit', null)).findings.some(({ cause }) => cause === 'ORDERS has 2 of 3 replicas.'),
  );
  const removed = await on.change({ kind: 'remove', node: 'n3' });
  const last = await on.preview({ kind: 'remove', node: 'n2' });
  const added = await on.change({ kind: 'add' });

  expect(plan.groups.map(({ outcome }) => outcome)).toEqual(['too-few', 'too-few']);
  expect(membersAfter(evacuated)).toEqual({ meta: 'n1 n2 n3', ORDERS: 'n1 n2', 'ORDERS / c': 'n1 n2' });
  expect(membersAfter(removed)).toEqual({ meta: 'n1 n2' });
  expect(last.refusal?.message).toContain('a cluster needs two nodes');
  expect(membersAfter(added)).toEqual({ meta: 'n1 n2 n4', ORDERS: 'n1 n2 n4', 'ORDERS / c': 'n1 n2 n4' });
  expect(on.snapshot.value.nodes.map(({ ports }) => ports.client - lab.firstPort)).toEqual([0, 1, 2]);
  expect(await on.messagesOf('ORDERS')).toBe(20);
});

test.for(['running', 'killed'])(
  'a stream that is stranded by removing a %s node is listed and diagnosed',
  async (state) => {
    await using lab = await quickLab();
    const on = onLab(lab);
    await on.addStream('ONE', pinnedTo('n3'));
    if (state === 'killed') await lab.call('node.kill', { node: 'n3' });
    await on.leaderOf('meta');

    const { plan } = await on.change({ kind: 'remove', node: 'n3' }, 'n3');
    const streams = lab.topic('stream.list', null);
    const listed = await until('ONE is listed without figures', () => streams.value.find(({ untold }) => untold));
    const answers = await Promise.all([
      lab.call('health.audit', null),
      lab.call('doctor.thing', { kind: 'stream', stream: 'ONE' }),
      lab.call('doctor.consumer', { stream: 'ONE', consumer: 'c' }),
      lab.call('doctor.publish', { subject: 'ONE', size: null, headers: [] }),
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
  },
);

test('when the spare dies in the middle, the old node stays, and the same command finishes the work', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await on.addStream('ONE', pinnedTo('n3'));
  const change = { kind: 'replace', node: 'n3' } as const;

  const first = on.change(change).catch((error: unknown) => error);
  const isMoving = () =>
    on.operation.value?.steps.some(({ kind, state }) => kind === 'catch-up' && state === 'running');
  await until('the replicas move', isMoving, { everyMs: 1 });
  await expect(on.change({ kind: 'add' })).rejects.toMatchObject({ code: 'member-change-running' });
  await lab.call('node.kill', { node: 'n4' });

  expect(await first).toMatchObject({ code: 'member-change-failed', message: expect.stringContaining('n4') as string });
  expect(await first).toMatchObject({ help: expect.stringContaining('jetlab node replace n3') as string });
  expect(on.operation.value).toMatchObject({ state: 'failed' });
  expect(on.names()).toEqual(['n1', 'n2', 'n3', 'n4']);
  const varz = await fetch(`http://127.0.0.1:${on.snapshot.value.nodes[2]?.ports.monitor}/varz`);
  expect(await varz.json()).toMatchObject({ tags: ['node:n3'] });
  expect(membersAfter(await on.change(change))).toMatchObject({ meta: 'n1 n2 n4' });
  expect([await on.messagesOf('ORDERS'), await on.messagesOf('ONE')]).toEqual([20, 20]);
});

test('the preview of a replacement that goes on names the target that the servers have chosen', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ONE', pinnedTo('n3'), 200, 200_000);
  const change = { kind: 'replace', node: 'n3' } as const;
  const first = on.change(change).catch(() => null);
  const isMoving = () =>
    on.operation.value?.steps.some(({ kind, state }) => kind === 'catch-up' && state === 'running');
  await until('the replica moves', isMoving, { everyMs: 1 });
  await lab.call('node.kill', { node: 'n4' });
  await first;

  const { groups, notes } = await on.preview(change);

  expect(groups.map(formatOutcome)[0]).toBe('is moving off n3 already: the servers want it on n4');
  expect(notes).toEqual(['n4 was started for this before, and is used again.']);
});

test('the preview warns that a consumer of one replica may be sent to a dead member of its stream', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await using app = await on.client();
  await app.manager.consumers.add('ORDERS', { durable_name: 'one', ack_policy: 'explicit', num_replicas: 1 });
  const node = await on.leaderOf('consumer/ORDERS/one');
  const [dead, other] = node === 'n3' ? ['n2', 'n1'] : ['n3', node === 'n1' ? 'n2' : 'n1'];

  await lab.call('node.kill', { node: dead });

  const notesOf = async (node: string) => (await on.preview({ kind: 'replace', node })).notes;
  expect(await notesOf(node)).toEqual([expect.stringContaining(`may send a consumer of ORDERS to ${dead}`)]);
  expect(await notesOf(other)).toEqual([]);
});

test('the result does not call a group whole that keeps a dead member', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await on.change({ kind: 'add' });
  await lab.call('node.kill', { node: 'n3' });

  const { result } = await on.change({ kind: 'evacuate', node: 'n2' });

  expect(result?.meta.absent).toEqual(['n3']);
  expect(result && formatResult(result)).toMatch(/ORDERS: n1, n3, n4, led by n\d; n3 is not reachable\./);
  expect(result && formatResult(result)).not.toContain('all its replicas');
});

test('without a quorum nothing changes, and no removal may take the quorum away', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);

  await lab.call('node.kill', { node: 'n3' });
  const living = await on.preview({ kind: 'remove', node: 'n2' });
  const dead = await on.preview({ kind: 'evacuate', node: 'n3' });
  await lab.call('node.kill', { node: 'n2' });

  expect(living.refusal?.message).toContain('only 1 of the remaining 2 nodes would run');
  expect(dead.refusal?.help).toContain('jetlab node replace n3');
  for (const change of [{ kind: 'add' }, { kind: 'replace', node: 'n3' }, { kind: 'remove', node: 'n3' }] as const) {
    await expect(on.change(change, 'n3')).rejects.toThrow('the meta group has no majority');
  }
  expect(on.names()).toEqual(['n1', 'n2', 'n3']);
});

test('a replica of a stream without a majority is not promised to move, and the way out works', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('TWO', { num_replicas: 2 });
  const living = await on.leaderOf('stream/TWO');
  const dead = await until('a follower', () => on.membersOf('stream/TWO')?.find((node) => node !== living));

  await lab.call('node.kill', { node: dead });

  for (const change of [
    { kind: 'move', stream: 'TWO', from: living },
    { kind: 'evacuate', node: living },
    { kind: 'replace', node: living },
  ] as const) {
    expect((await on.preview(change)).refusal?.message).toMatch(/TWO has no (majority|leader)/);
  }
  await expect(on.change({ kind: 'replace', node: living })).rejects.toMatchObject({
    code: 'member-change-impossible',
    help: expect.stringContaining(`jetlab node replace ${dead}`) as string,
  });
  expect(on.names()).toEqual(['n1', 'n2', 'n3']);
  await on.change({ kind: 'replace', node: dead });
  await on.change({ kind: 'replace', node: living });
  expect(await on.messagesOf('TWO')).toBe(20);
});

test('the meta leader is removed while it runs, and the next one is replaced right after its death', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await on.change({ kind: 'add' });

  const first = await on.leaderOf('meta');
  const removed = await on.change({ kind: 'remove', node: first });
  const second = removed.result?.meta.leader ?? '';
  await lab.call('node.kill', { node: second });
  const replaced = await on.change({ kind: 'replace', node: second });

  const left = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((node) => node !== first && node !== second).join(' ');
  expect(removed.steps.find(({ kind }) => kind === 'step-down')?.state).toBe('done');
  expect(membersAfter(replaced)).toMatchObject({ meta: left, ORDERS: left });
  expect(await on.messagesOf('ORDERS')).toBe(20);
  expect(lab.topic('fault.injections', null).value.filter(({ endedAt }) => endedAt === null)).toEqual([]);
  await lab.waitForLab('the lab is ready', ({ phase }) => phase === 'ready');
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

test('a node that is cut off, and one that is paused, count as gone; their faults end with them', async () => {
  await using lab = await shapedLab(5);
  const on = onLab(lab);
  const faults = lab.topic('fault.injections', null);
  await on.addStream('ORDERS', { num_replicas: 5 });

  await lab.call('fault.inject', { recipe: { kind: 'link.cut', link: { around: { by: 'node', node: 'n2' } } } });
  await until('the cut is proved', () => faults.value.every(({ proof }) => proof.state === 'proved'));
  const cut = await on.change({ kind: 'replace', node: 'n2' });
  await lab.call(process.platform === 'win32' ? 'node.kill' : 'node.pause', { node: 'n4' });
  const paused = await on.change({ kind: 'replace', node: 'n4' });

  expect([cut.plan.isGone, paused.plan.isGone]).toEqual([true, true]);
  expect(membersAfter(paused)).toMatchObject({ meta: 'n1 n3 n5 n6 n7', ORDERS: 'n1 n3 n5 n6 n7' });
  expect(faults.value.filter(({ endedAt }) => endedAt === null)).toEqual([]);
  await lab.waitForLab('ten routes', ({ links }) => links.filter(({ route }) => route === 'connected').length === 10);
});

test('a removal that had begun when Jetlab ended is finished by the next start', async () => {
  const { path, remove } = testWorkspace();
  using _ = { [Symbol.dispose]: remove };
  {
    await using before = await quickLab({ workspace: path });
    await onLab(before).addStream('ORDERS', { num_replicas: 3 });
  }
  const workspace = Workspace.open(path);
  workspace.setup.write('size', withLeaving(foundingMembers(3), 'n1'));
  workspace.close();

  await using lab = await quickLab({ workspace: path });
  const on = onLab(lab);

  expect(on.snapshot.value.notices.map(({ text }) => text)).toEqual([expect.stringContaining('removal of n1')]);
  expect(membersAfter(await on.change({ kind: 'add' }))).toMatchObject({ meta: 'n2 n3 n4', ORDERS: 'n2 n3 n4' });
  expect(await on.messagesOf('ORDERS')).toBe(20);

  await lab.call('lab.reset', { confirm: 'reset' });

  await lab.waitForLab('no notice of the earlier start', ({ notices }) =>
    notices.every(({ text }) => !text.includes('removal of n1')),
  );
});

test('the persistent data keeps its nodes while the members of an ephemeral lab change', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });

  await lab.call('lab.setPersistence', { persistence: 'ephemeral' });
  await on.change({ kind: 'replace', node: 'n1' });
  await lab.call('lab.setPersistence', { persistence: 'persistent' });

  expect(on.names()).toEqual(['n1', 'n2', 'n3']);
  expect(await on.messagesOf('ORDERS')).toBe(20);
});

test('a persistent state that is restored in a changed ephemeral lab keeps the persistent data whole', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  const { state: empty } = await lab.call('labState.save', { name: 'empty', note: '' });
  await on.addStream('ONE', pinnedTo('n1'));
  await lab.call('lab.setPersistence', { persistence: 'ephemeral' });
  await on.change({ kind: 'replace', node: 'n1' });

  const { kept } = await lab.call('labState.restore', { id: empty.id, keepsBefore: true, confirm: '' });
  const { id = '', name = '' } = kept.find(({ persistence }) => persistence === 'persistent') ?? {};
  await lab.call('labState.restore', { id, keepsBefore: false, confirm: name });

  expect(await on.messagesOf('ONE')).toBe(20);
});

test('a single server is told to become a cluster first', async () => {
  await using lab = await shapedLab(1);

  await expect(onLab(lab).change({ kind: 'add' })).rejects.toMatchObject({
    code: 'member-change-impossible',
    help: expect.stringContaining('jetlab resize 3') as string,
  });
});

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

test('nats-server 2.10 moves no replica to a node that has just died', async ({ skip }) => {
  const old = await oldServerProgram();
  if ('absent' in old) return skip(old.absent);
  await using lab = await quickLab({ env: { ...process.env, JETLAB_NATS_SERVER: old.path } });
  const on = onLab(lab);
  const streams = ['A', 'B', 'C', 'D'];
  for (const name of streams) await on.addStream(name, { num_replicas: 2 });
  const node = on.membersOf('stream/A')?.[0] ?? '';
  // The servers prefer the node with the fewest streams.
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
    // A request gets no answer if it meets the step-down of the meta leader.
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
