import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';
import { TestCore } from './testing/test-core.ts';

test('starts a lab, elects a new leader after a kill, and shows both on the timeline', async () => {
  await using lab = await TestCore.ready();
  const ready = await lab.waitForLab('every node ready', (snapshot) => snapshot.phase === 'ready');
  expect(ready.boot.map((step) => step.state)).toEqual(['done', 'done', 'done', 'done', 'done']);
  await lab.waitForLab('all links connected, with a round trip', (snapshot) =>
    snapshot.links.every((link) => link.route === 'connected' && link.rttMs !== null),
  );

  await lab.call('stream.create', { ...newStreamConfig('event-log'), name: 'ORDERS', subjects: ['orders.>'] });
  const streams = lab.topic('stream.list', null);
  const groups = lab.topic('raft.groups', null);
  const events = lab.feed('timeline.live', null);
  expect(streams.value.map((stream) => stream.name)).toEqual(['ORDERS']);
  const orders = await until('ORDERS has a leader and its term is known', () =>
    groups.value.find((group) => group.id === 'stream/ORDERS' && group.leader !== null && group.term !== null),
  );

  const from = orders.leader ?? 'n1';
  const shownDown = lab.waitForLab(`${from} shown down`, ({ nodes }) =>
    nodes.some((node) => node.name === from && node.state.at === 'stopped'),
  );
  await lab.call('node.kill', { node: from });
  const { phase } = await shownDown;
  expect(phase).toBe('degraded');

  const kill = await until('the kill on the timeline', () => events.items.findLast((e) => e.kind === 'node.kill'));
  // Look for the election after the kill, because the timeline can also show the first election of ORDERS.
  const elected = await until('the election of ORDERS on the timeline, with its term', () =>
    events.items.findLast(
      (e) =>
        e.kind === 'leader.elected' &&
        e.group === 'stream/ORDERS' &&
        e.at >= kill.at &&
        e.node !== from &&
        e.facts['term'] !== null,
    ),
  );
  expect(elected).toMatchObject({ lane: 'elections', title: `ORDERS → ${elected.node}`, facts: { from } });
  expect(elected.text).toMatch(new RegExp(`^${elected.node} leads ORDERS, term \\d+\\.`));
  expect(Number(elected.facts['term'])).toBeGreaterThan(orders.term ?? 0);
  expect(kill).toMatchObject({
    actor: 'app',
    node: from,
    title: `${from} killed`,
    text: expect.stringMatching(/^n\d was killed with SIGKILL by you\./) as string,
    facts: { fault: expect.any(String) as string },
  });
  await expect(lab.call('timeline.event', { id: elected.id })).resolves.toMatchObject({
    event: { id: elected.id },
    cause: { id: kill.id },
  });
  await expect(lab.call('timeline.event', { id: kill.id })).resolves.toMatchObject({
    effects: expect.arrayContaining([expect.objectContaining({ id: elected.id })]) as unknown[],
  });

  await expect(lab.call('node.pause', { node: from })).rejects.toMatchObject({ code: 'node-wrong-state' });
  await expect(lab.call('node.wipe', { node: from, confirm: 'yes' })).rejects.toMatchObject({
    code: 'confirmation-mismatch',
  });
  const preview = await lab.call('node.previewWipe', { node: from });
  expect(preview.files).toBeGreaterThan(0);
  expect(preview.streams).toEqual([
    expect.objectContaining({ name: 'ORDERS', keptBy: ['n1', 'n2', 'n3'].filter((node) => node !== from) }),
  ]);
  await lab.call('node.wipe', { node: from, confirm: from });
  expect(await lab.call('node.previewWipe', { node: from })).toMatchObject({ bytes: 0, files: 0 });
  await lab.call('node.start', { node: from });
  await lab.waitForLab('ready again', (snapshot) => snapshot.phase === 'ready');
  await until('the wiped node has caught up', () =>
    groups.value
      .find((group) => group.id === 'stream/ORDERS')
      ?.members.every((member) => member.role === 'leader' || member.role === 'follower'),
  );

  const log = lab.feed('node.log', { nodes: ['n1', 'n2', 'n3'] });
  await until('lines of all three nodes', () => new Set(log.items.map((line) => line.node)).size === 3);
  const config = await lab.call('node.config', { node: 'n1' });
  expect(config.text).toContain('server_name');
  expect(config.text).not.toMatch(/password: "?[\w-]{24}/);
  const connections = lab.topic('node.connections', { nodes: ['n1'] });
  const port = ready.nodes[0]?.ports.client ?? 0;
  const app = await connect({ servers: `127.0.0.1:${port}`, name: 'my app' });
  const own = await until('the application among the connections', () => {
    const seen = connections.value?.find((item) => item.name === 'my app');
    return seen && { seen, own: connections.value.filter((item) => item.own).length };
  });
  // Jetlab's own connections: one to each of the two accounts, and one that receives the votes of elections.
  expect(own).toMatchObject({ seen: { own: false, proxied: true, account: 'LAB' }, own: 3 });
  await app.close();
});

test('names a kill as the cause of the election and of the gap in a load run', async () => {
  await using lab = await TestCore.ready();
  await lab.call('stream.create', { ...newStreamConfig('event-log'), name: 'ORDERS', subjects: ['orders.>'] });
  const groups = lab.topic('raft.groups', null);
  const load = lab.topic('load.status', null);
  const events = lab.feed('timeline.live', null);
  await lab.call('load.start', { stream: 'ORDERS', subjects: ['orders.eu'], rate: 200, size: 100 });
  await until('messages are acked', () => load.value.at === 'running' && load.value.figures.acked > 50);
  const leader = (): string | null => groups.value.find((group) => group.id === 'stream/ORDERS')?.leader ?? null;
  const from = await until('ORDERS has a leader', leader);
  await lab.call('node.kill', { node: from });

  // The acks may resume before or after the election is reported, so wait for each event separately. An event gets its
  // `causeId` only once Jetlab has seen both the event and its cause.
  const waitOptions = { lastSeen: () => events.items.slice(-5) };
  const kill = await until('the kill', () => events.items.findLast((e) => e.kind === 'node.kill'), waitOptions);
  const isCausedByKill = (kind: string) => (e: (typeof events.items)[number]) =>
    e.kind === kind && e.causeId === kill.id;
  const elected = await until(
    'the election that the kill caused',
    () => events.items.filter((e) => e.group === 'stream/ORDERS').findLast(isCausedByKill('leader.elected')),
    waitOptions,
  );
  const gap = await until(
    'the gap that the kill caused has ended',
    () => events.items.filter((e) => !e.open && e.endedAt !== null).findLast(isCausedByKill('publish.gap')),
    waitOptions,
  );
  expect(elected.text).toMatch(new RegExp(`Elected \\d+\\.\\d s after ${from} was killed\\.$`));
  await until(`${elected.node} shown as the leader`, () => leader() === elected.node, { lastSeen: leader });
  expect(gap).toMatchObject({ severity: 'down', group: 'stream/ORDERS' });
  expect((gap.endedAt ?? 0) - gap.at).toBeGreaterThan(1_000);
  await lab.call('load.stop', null);
  await until(
    'the run has ended on the timeline',
    () => events.items.findLast((e) => e.kind === 'load.run')?.open === false,
  );
});

test('reports the lost quorum after two of three nodes were killed, and recovers', async () => {
  await using lab = await TestCore.ready();
  const events = lab.feed('timeline.live', null);
  const log = lab.feed('node.log', { nodes: ['n1'] });

  await Promise.all([lab.call('node.kill', { node: 'n2' }), lab.call('node.kill', { node: 'n3' })]);

  const { nodes } = await lab.waitForLab('no quorum', (snapshot) => snapshot.phase === 'no-quorum');
  expect(nodes.map((node) => node.state.at)).toEqual(['ready', 'stopped', 'stopped']);
  await until('the loss on the timeline', () =>
    events.items.some((e) => e.kind === 'quorum.lost' && e.group === 'meta'),
  );
  await until('lines of the survivor', () => log.items.length > 0);
  await expect(
    lab.call('stream.create', { ...newStreamConfig('event-log'), name: 'LATE', subjects: ['late'] }),
  ).rejects.toMatchObject({ code: 'no-quorum' });
  expect((await lab.call('node.previewWipe', { node: 'n2' })).node).toBe('n2');

  await lab.call('node.start', { node: 'n2' });
  await lab.waitForLab(
    'a meta leader again',
    (snapshot) => snapshot.phase === 'degraded' && snapshot.meta.leader !== null,
  );
  await until('the return on the timeline', () =>
    events.items.some((e) => e.kind === 'quorum.regained' && e.group === 'meta'),
  );
});

test('the servers use lines that the user adds, and stay as they were after a mistake', async () => {
  await using lab = await TestCore.ready();
  const own = lab.topic('lab.ownConfig', null);
  const write = (text: string) => lab.call('lab.writeOwnConfig', { text });
  const payload = async () => (await lab.connect()).info?.max_payload;

  const processes = () => lab.topic('lab.snapshot', null).value.nodes.map(({ state }) => 'pid' in state && state.pid);
  const before = processes();
  await expect(
    write('# Mine\nmqtt {\n  port: 188{node}\n}\n\nmax_payload: 2MB\nmax_paylod: 3MB'),
  ).rejects.toMatchObject({
    message: expect.stringContaining('Line 7: unknown field "max_paylod"') as string,
  });
  await expect(write('port: 1')).rejects.toMatchObject({ code: 'invalid-config' });
  expect(await payload()).toBe(1024 ** 2);
  expect(processes()).toEqual(before);

  expect(await write('max_payload: 2MB')).toEqual({ how: 'reloaded', exposed: null });
  expect(await payload()).toBe(2 * 1024 ** 2);

  const more = 'max_payload: 2MB\ndisable_sublist_cache: true';
  expect(await write(more)).toEqual({ how: 'restarted', exposed: null });
  await lab.waitForLab('every node is ready', ({ phase }) => phase === 'ready');
  expect((await lab.call('node.config', { node: 'n2' })).text).toContain(more);

  // The configuration check accepts a port that is in use, but the server does not start with it.
  await expect(write(`mqtt { listen: "127.0.0.1:${lab.firstPort}" }`)).rejects.toMatchObject({
    message: expect.stringMatching(/n1 did not start.*in use/) as string,
  });
  await lab.waitForLab('every node is ready again', ({ phase }) => phase === 'ready');
  expect(own.value).toBe(more);
});
