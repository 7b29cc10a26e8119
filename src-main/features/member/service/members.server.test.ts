import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { membersAfter, onLab, pinnedTo } from './testing/member-lab.ts';

/* These tests share one lab, and apply all membership changes to it in turn, as a user would in one session. */
describe('a lab whose members change', () => {
  let lab: TestCore;
  let on: ReturnType<typeof onLab>;
  const ports = () => on.snapshot.value.nodes.map(({ name, ports }) => `${name} ${ports.client - lab.firstPort}`);

  beforeAll(async () => {
    lab = await TestCore.ready({ elections: 'quick' });
    on = onLab(lab);
    // Set `allow_direct`, which makes reading fast enough to check every acked message even on a busy machine.
    await on.addStream('ORDERS', { num_replicas: 3, allow_direct: true });
    await on.addStream('ONE', pinnedTo('n1'));
  });
  afterAll(() => lab[Symbol.asyncDispose]());

  test('a running node is replaced under load: the new one has its replicas, its tag and its address', async () => {
    await lab.call('load.start', { stream: 'ORDERS', subjects: ['ORDERS'], rate: 200, size: 64, node: 'n1' });
    const load = lab.topic('load.status', null);
    await until('acks', () => load.value.at === 'running' && load.value.figures.acked > 0);

    const done = await on.change({ kind: 'replace', node: 'n1' });
    await lab.call('load.stop', null);

    expect(membersAfter(done)).toEqual({
      meta: 'n2 n3 n4',
      ONE: 'n4',
      'ONE / c': 'n4',
      ORDERS: 'n2 n3 n4',
      'ORDERS / c': 'n2 n3 n4',
    });
    expect(done.load).toMatchObject({ stream: 'ORDERS', missing: 0 });
    expect(done.load?.acked).toBeGreaterThan(0);
    expect(done.moves.every(({ state, from, to }) => state === 'done' && from === 'n1' && to === 'n4')).toBe(true);
    expect(done.moves.flatMap(({ statuses }) => statuses)).not.toEqual([]);
    expect(done.steps.map(({ command }) => command)).toContain(
      'nats server cluster peer-remove n1 --server YOUR_SERVER',
    );
    expect(await on.messagesOf('ONE')).toBe(20);
    expect(ports()).toEqual(['n2 1', 'n3 2', 'n4 0']);
    await using app = await on.client();
    expect(app.server).toBe('n4');
    expect(existsSync(join(lab.workspace, 'lab', 'n1', 'store'))).toBe(false);
    const { events } = await lab.call('timeline.range', { from: 0, to: Date.now(), limit: 500 });
    expect(events.find(({ kind }) => kind === 'member.replace')).toMatchObject({
      title: 'n1 replaced by n4',
      text: expect.stringMatching(/The meta group has n2, n3, n4\..*ORDERS has lost none of the \d/) as string,
    });
  });

  test('a new node has a link to every other one, and cutting them isolates it', async () => {
    const done = await on.change({ kind: 'add' });
    const link = { around: { by: 'node', node: 'n5' } } as const;
    const { id, resolved } = await lab.call('fault.inject', { recipe: { kind: 'link.cut', link } });
    const faults = lab.topic('fault.injections', null);
    const fault = () => faults.value.find((item) => item.id === id);

    expect(membersAfter(done)).toEqual({ meta: 'n2 n3 n4 n5' });
    expect(resolved).toHaveLength(3);
    expect(on.snapshot.value.links).toHaveLength(6);
    await until('the cut is proved', () => fault()?.proof.state === 'proved');
    await lab.call('fault.clear', { id });
    await until('the routes are back', () => fault()?.healed?.state === 'proved');
  });

  test('old and new nodes reload their configuration and keep their routes', async () => {
    const { how } = await lab.call('lab.writeOwnConfig', { text: 'max_payload: 2MB' });

    expect(how).toBe('reloaded');
    await lab.waitForLab('six routes', ({ links }) => links.every(({ route }) => route === 'connected'));
  });

  test('one replica moves to the node that is named', async () => {
    const done = await on.change({ kind: 'move', stream: 'ORDERS', from: 'n2', to: 'n5' });

    expect(membersAfter(done)).toMatchObject({ ORDERS: 'n3 n4 n5', 'ORDERS / c': 'n3 n4 n5' });
    await until('the lab shows it', () => on.membersOf('stream/ORDERS')?.join(' ') === 'n3 n4 n5');
  });

  test('an evacuation moves what it can, and names what has to stay', async () => {
    const plan = await on.preview({ kind: 'evacuate', node: 'n4' });
    const done = await on.change({ kind: 'evacuate', node: 'n4' });

    expect(plan.groups.map(({ label, outcome }) => `${label} ${outcome}`)).toEqual([
      'ONE stays',
      'ONE / c stays',
      'ORDERS moves',
      'ORDERS / c moves',
    ]);
    expect(membersAfter(done)).toMatchObject({ meta: 'n2 n3 n4 n5', ONE: 'n4', ORDERS: 'n2 n3 n5' });
  });

  test('a removal that loses data needs the name, and its address then leads to another node', async () => {
    const change = { kind: 'remove', node: 'n4' } as const;

    await expect(on.change(change)).rejects.toMatchObject({ code: 'confirmation-mismatch' });
    expect((await on.preview(change)).groups[0]).toMatchObject({ label: 'ONE', outcome: 'lost', messages: 20 });
    const done = await on.change(change, 'n4');

    expect(done.result?.groups[0]).toMatchObject({ label: 'ONE', isLost: true, members: [] });
    expect(on.names()).toEqual(['n2', 'n3', 'n5']);
    await using app = await on.client();
    expect(on.names()).toContain(app.server);
    await app.manager.streams.delete('ONE');
  });

  test('balancing gives every node a leader', async () => {
    for (const name of ['A', 'B', 'C']) await on.addStream(name, { num_replicas: 3 }, 1);
    for (const group of ['A', 'B', 'C', 'ORDERS'].map((name) => `stream/${name}`)) {
      if ((await on.leaderOf(group)) !== 'n2') await lab.call('raft.stepDown', { group, preferred: 'n2' });
    }

    const done = await on.change({ kind: 'balance' });

    const leaders = done.result?.groups.filter(({ kind }) => kind === 'stream').map(({ leader }) => leader);
    expect(leaders?.length).toBeGreaterThanOrEqual(2);
    expect(leaders).not.toContain('n2');
    expect((await on.preview({ kind: 'balance' })).steps).toEqual([]);
  });

  test('the members outlast a saved state, a reset and a restart, and a resize gives the first names back', async () => {
    const [kept, messages] = [ports(), await on.messagesOf('ORDERS')];
    const { id } = (await lab.call('labState.save', { name: 'changed', note: '' })).state;

    await lab.call('lab.reset', { confirm: 'reset' });
    expect(ports()).toEqual(kept);
    await on.addStream('FRESH', { num_replicas: 3 }, 1);

    await lab.call('lab.resize', { size: 3 });
    expect(ports()).toEqual(['n1 0', 'n2 1', 'n3 2']);
    expect(await on.messagesOf('FRESH')).toBe(1);

    await lab.call('labState.restore', { id, keepsBefore: false, confirm: 'changed' });
    expect(ports()).toEqual(kept);
    expect(await on.messagesOf('ORDERS')).toBe(messages);
    expect((await on.preview({ kind: 'add' })).newNode).toBe('n6');
  });
});
