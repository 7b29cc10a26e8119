import { expect, test } from 'vitest';
import { formatResult } from '#broker/cluster/member/model/format.ts';
import { until } from '#broker/testing/index.ts';
import { shapedLab } from '#core/testing/shaped-lab.ts';
import { clientUrls } from '#features/cluster/model/client-urls.ts';
import { membersAfter, onLab, pinnedTo, quickLab } from './testing/member-lab.ts';

test('without a spare, the preview and the result say two replicas, and a later node fills the place', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });

  const plan = await on.preview({ kind: 'evacuate', node: 'n3' });
  const evacuated = await on.change({ kind: 'evacuate', node: 'n3' });
  await until('the audit names the missing replica', async () =>
    (await lab.call('health.audit', null)).findings.some(({ cause }) => cause === 'ORDERS has 2 of 3 replicas.'),
  );
  await using app = await on.client();
  const late = app.manager.consumers.add('ORDERS', { durable_name: 'late', ack_policy: 'explicit' });
  await expect(late).rejects.toMatchObject({ code: 10023 });
  const removed = await on.change({ kind: 'remove', node: 'n3' });
  const last = await on.preview({ kind: 'remove', node: 'n2' });
  const urlsOfTwo = clientUrls(on.snapshot.value);
  const added = await on.change({ kind: 'add' });

  expect(plan.groups.map(({ outcome }) => outcome)).toEqual(['too-few', 'too-few']);
  expect(plan.notes).toContain('Until a node joins, the servers can refuse new durable consumers of ORDERS (10023).');
  expect(membersAfter(evacuated)).toEqual({ meta: 'n1 n2 n3', ORDERS: 'n1 n2', 'ORDERS / c': 'n1 n2' });
  expect(membersAfter(removed)).toEqual({ meta: 'n1 n2' });
  expect(last.refusal?.message).toContain('a cluster needs two nodes');
  expect(urlsOfTwo).toEqual([0, 1, 2].map((offset) => `nats://127.0.0.1:${lab.firstPort + offset}`));
  expect(membersAfter(added)).toEqual({ meta: 'n1 n2 n4', ORDERS: 'n1 n2 n4', 'ORDERS / c': 'n1 n2 n4' });
  expect(on.snapshot.value.nodes.map(({ ports }) => ports.client - lab.firstPort)).toEqual([0, 1, 2]);
  expect(await on.messagesOf('ORDERS')).toBe(20);
});

test('a stream that lacks a replica is not promised a move unless there are nodes for all its replicas', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await on.change({ kind: 'evacuate', node: 'n1' });

  const move = await on.preview({ kind: 'move', stream: 'ORDERS', from: 'n2', to: 'n1' });
  const evacuated = await on.change({ kind: 'evacuate', node: 'n2' });

  expect(move.refusal?.help).toContain('ORDERS has 2 of 3 replicas');
  expect(evacuated.plan.groups.map(({ outcome }) => outcome)).toEqual(['too-few', 'too-few']);
  expect(membersAfter(evacuated)).toMatchObject({ ORDERS: 'n3' });
  expect(membersAfter(await on.change({ kind: 'add' }))).toMatchObject({ ORDERS: expect.stringContaining('n3 n4') });
  expect(await on.messagesOf('ORDERS')).toBe(20);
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

  // Filter the notes, because the preview also has notes about the elections that the kill has caused.
  const notesOf = async (node: string) =>
    (await on.preview({ kind: 'replace', node })).notes.filter((note) => note.includes('may send'));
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
  for (const change of [
    { kind: 'add' },
    { kind: 'balance' },
    { kind: 'replace', node: 'n3' },
    { kind: 'remove', node: 'n3' },
  ] as const) {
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

test('the meta leader is replaced while another of three nodes is dead', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  const leader = await on.leaderOf('meta');
  const dead = leader === 'n3' ? 'n2' : 'n3';
  await lab.call('node.kill', { node: dead });

  await on.change({ kind: 'replace', node: leader });

  expect(on.names()).toEqual(['n1', 'n2', 'n3', 'n4'].filter((node) => node !== leader));
  expect(await on.messagesOf('ORDERS')).toBe(20);
});

test('a removal may not take the majority of a stream, and a replacement says who else it needs', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await on.change({ kind: 'add' });
  await on.change({ kind: 'add' });

  await lab.call('node.kill', { node: 'n2' });
  const living = await on.preview({ kind: 'remove', node: 'n3' });
  await lab.call('node.kill', { node: 'n3' });
  const dead = await on.preview({ kind: 'replace', node: 'n3' });

  expect(living.refusal?.message).toContain('ORDERS would have no majority without n3 and n2');
  expect(dead.confirm).toBe('n3');
  expect(dead.notes).toContainEqual(expect.stringContaining('ORDERS may have no leader until you bring n2 back'));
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

test('a single server is told to become a cluster first', async () => {
  await using lab = await shapedLab(1);

  await expect(onLab(lab).change({ kind: 'add' })).rejects.toMatchObject({
    code: 'member-change-impossible',
    help: expect.stringContaining('jetlab resize 3') as string,
  });
});

test('no change is planned while a node reaches some of the others, but no majority', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await on.change({ kind: 'add' });
  await lab.call('node.kill', { node: 'n2' });
  const refusal = async () => (await on.preview({ kind: 'move', stream: 'ORDERS', from: 'n3' })).refusal?.message;

  await lab.call('fault.inject', {
    recipe: {
      kind: 'link.cut',
      link: { from: { by: 'node', node: 'n1' }, to: { by: 'node', node: 'n4' } },
    },
  });

  await until('the refusal names both', async () => (await refusal())?.includes('n1 and n4 have routes to too few'));
  expect((await on.preview({ kind: 'replace', node: 'n2' })).refusal?.help).toContain('Clear the faults');
});

test('a change right after the restart of a node waits for its routes', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.change({ kind: 'add' });

  const refusals = [];
  for (const node of ['n2', 'n3', 'n2', 'n3']) {
    await lab.call('node.restart', { node });
    await lab.waitForLab('all are ready', ({ nodes }) => nodes.every(({ state }) => state.at === 'ready'));
    refusals.push((await on.preview({ kind: 'evacuate', node: 'n1' })).refusal);
  }

  expect(refusals).toEqual([null, null, null, null]);
});

test('adding a node keeps the streams while a wiped node leaves the meta group without a leader', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  const leader = await on.leaderOf('meta');
  const wiped = leader === 'n3' ? 'n2' : 'n3';
  await lab.call('node.kill', { node: wiped });
  await lab.call('node.wipe', { node: wiped, confirm: wiped });
  await lab.call('node.kill', { node: leader });
  await lab.call('node.start', { node: wiped });
  await until('both nodes reach each other', async () => (await on.preview({ kind: 'add' })).refusal === null);

  // Accept both outcomes: the two nodes may manage to elect a meta leader, and then the new node is added.
  const outcome = await on.change({ kind: 'add' }).then(
    ({ result }) => `members ${result?.meta.members.join(' ')}`,
    (error: Error) => error.message,
  );
  await lab.call('node.start', { node: leader });

  expect(outcome).toMatch(/the meta group has no leader|^members n1 n2 n3 n4$/);
  expect(await on.messagesOf('ORDERS')).toBe(20);
});

test('the preview promises no move to a node that cannot reserve the max_bytes of the stream', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  const large = { storage: 'memory', max_bytes: 200 * 2 ** 20 } as const;
  for (const node of ['n1', 'n2']) await on.addStream(`ON_${node}`, { ...large, ...pinnedTo(node) });
  await on.addStream('FREE', large);

  const { plan, result } = await on.change({ kind: 'evacuate', node: 'n3' });

  expect(plan.groups.map(({ outcome }) => outcome)).toEqual(['stays', 'stays']);
  expect(plan.notes.join(' ')).toContain('can reserve the max_bytes of FREE');
  expect(result?.groups[0]).toMatchObject({ label: 'FREE', members: ['n3'] });
  expect((await on.preview({ kind: 'replace', node: 'n3' })).groups[0]?.candidates).toEqual(['n4']);
});
