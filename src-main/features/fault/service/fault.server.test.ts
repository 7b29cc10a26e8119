import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import type { Injection, NodeAim } from '#broker/cluster/fault/model/fault.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';

const lab = forAllTests(() => TestCore.ready());
const injections = forAllTests(() => lab.topic('fault.injections', null));
const groups = forAllTests(() => lab.topic('raft.groups', null));
const events = forAllTests(() => lab.feed('timeline.live', null));
const leader: NodeAim = { by: 'leader', group: 'stream/ORDERS' };
const n2: NodeAim = { by: 'node', node: 'n2' };
const n3: NodeAim = { by: 'node', node: 'n3' };

beforeAll(async () => {
  await lab.call('stream.create', { ...newStreamConfig('event-log'), name: 'ORDERS', subjects: ['orders.>'] });
});
afterEach(async () => {
  await lab.call('fault.clearAll', null);
  await lab.waitForLab('every node ready', ({ nodes }) => nodes.every(({ state }) => state.at === 'ready'));
  // A recovered node can cause an election, so wait until every group has a stable leader before the next test begins.
  const isWhole = (group: RaftGroup) =>
    group.leader !== null && group.members.every(({ role }) => role === 'leader' || role === 'follower');
  await until('every group whole', () => groups.value.every(isWhole));
});

const now = (id: string): Injection | undefined => injections.value.find((item) => item.id === id);
const eventOf = (id: string): TimelineEvent | undefined => events.items.findLast((e) => e.facts['fault'] === id);

test('injects a fault at a leader, proves it, shows it as the cause of an election, clears it', async () => {
  const { id, nodes } = await lab.call('fault.inject', { recipe: { kind: 'split', groups: [[leader]] } });
  expect(now(id)).toMatchObject({ endedAt: null, boundMs: 60_000, by: 'app' });

  await until('it is proved', () => now(id)?.proof.state === 'proved');
  const elected = await until('the election that it caused', () =>
    events.items.findLast((e) => e.kind === 'leader.elected' && e.group === 'stream/ORDERS' && e.causeId !== null),
  );
  const cleared = await lab.call('fault.clear', { id });

  expect(nodes).toEqual(['n1', 'n2', 'n3']);
  expect(cleared).toMatchObject({ id, endedBy: 'you' });
  await until('the event has ended', () => eventOf(id)?.open === false);
  const reported = eventOf(id);
  expect(reported).toMatchObject({ lane: 'actions', kind: 'fault.split', actor: 'app', title: cleared.title });
  expect(reported?.facts).toMatchObject({ proof: 'proved', endedBy: 'you', nodes: 'n1 n2 n3' });
  expect(reported?.text).toMatch(
    /^Fault: isolation of n\d, by you\. Proved after [\d.]+ ms: No route between .* Cleared\.$/,
  );
  expect(elected.causeId).toBe(reported?.id);
  expect(elected.text).toMatch(/Elected \d+\.\d s after isolation of n\d\.$/);
});

test('wipes a node only after its name was typed and the node was stopped', async () => {
  const wipe = { recipe: { kind: 'storage.wipe', aim: n2 } } as const;

  await expect(lab.call('fault.inject', wipe)).rejects.toMatchObject({
    code: 'confirmation-mismatch',
    details: { expected: 'n2' },
  });
  // Retry on `second-replica`: the wipe is also refused while a replica is still catching up after an earlier test.
  const code = await until('the other replicas are whole', async () => {
    const refusal = await lab.call('fault.inject', { ...wipe, confirm: 'n2' }).then(
      () => 'none',
      (error: { code: string }) => error.code,
    );
    return refusal === 'second-replica' ? null : refusal;
  });
  expect(code).toBe('node-store-held');
  expect(injections.value.filter(({ endedAt }) => endedAt === null)).toEqual([]);
});

test('refuses to clear a fault that has ended or does not exist', async () => {
  const { id } = await lab.call('fault.inject', { recipe: { kind: 'link.cut', link: { client: n2 } } });
  await lab.call('fault.clear', { id });

  await expect(lab.call('fault.clear', { id })).rejects.toMatchObject({ code: 'fault-ended' });
  await expect(lab.call('fault.clear', { id: 'nope' })).rejects.toMatchObject({ code: 'fault-unknown' });
});

test('cuts the client link of the running load, and refuses to if no load runs', async () => {
  const cut = { recipe: { kind: 'link.cut', link: { client: { by: 'load-client' } } } } as const;
  await expect(lab.call('fault.inject', cut)).rejects.toMatchObject({ code: 'aim-unresolved' });
  const load = lab.topic('load.status', null);
  await lab.call('load.start', { stream: 'ORDERS', subjects: ['orders.new'], rate: 100, size: 64, node: 'n3' });
  const on = await until('the client is connected', () =>
    load.value.at === 'running' ? load.value.figures.node : null,
  );

  const { resolved } = await lab.call('fault.inject', cut);

  expect(resolved).toEqual([`client-${on}`]);
  await lab.call('load.stop', null);
});

describe('stopping the lab', () => {
  test('ends every fault, and the next start has none', async () => {
    const { id } = await lab.call('fault.inject', { recipe: { kind: 'node.pause', aim: n2 } });
    await lab.call('fault.inject', { recipe: { kind: 'storage.limit', aim: n3, maxFileBytes: 50_000_000 } });
    await lab.call('fault.inject', { recipe: { kind: 'link.black-hole', link: { around: n3 } } });

    await lab.call('lab.stop', null);
    expect(injections.value.filter(({ endedAt }) => endedAt === null)).toEqual([]);
    expect(now(id)).toMatchObject({ endedBy: 'lab' });
    await expect(lab.call('fault.inject', { recipe: { kind: 'cluster.kill-all' } })).rejects.toMatchObject({
      code: 'lab-not-running',
    });
    await lab.call('lab.start', null);

    const { links } = await lab.waitForLab('all links connected', (snapshot) =>
      snapshot.links.every((link) => link.route === 'connected'),
    );
    expect(links.map(({ mode }) => mode)).toEqual(['pass', 'pass', 'pass']);
    for (const node of ['n1', 'n2', 'n3']) {
      expect((await lab.call('node.config', { node })).text).toMatch(/max_file_store: \d{10,}/);
    }
  });
});
