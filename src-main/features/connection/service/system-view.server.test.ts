import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import type { ConnectionId, TargetState } from '#basics/nats/connection.ts';
import { ConfiguredServer, findTestBlock, startConfiguredCluster, until } from '#broker/testing/index.ts';
import type { TargetServers } from '#features/target/model/servers.ts';
import { openWith, valueOf } from './testing/open-with.ts';

test('the system account tells five servers, their routes, leaf nodes and Raft groups; other logins know only a part', async () => {
  const leafPort = (await findTestBlock(['n1'])).nodes['n1']?.route;
  const names = [1, 2, 3, 4, 5].map((at) => `Shop.EU-${at}`);
  const first = `leafnodes { listen: "127.0.0.1:${leafPort}" }`;
  await using cluster = await startConfiguredCluster(names, { cluster: 'Shop.EU', first });
  const { servers } = cluster;
  await using _leaf = await ConfiguredServer.start(
    `server_name: "Shelf.1"\nleafnodes { remotes: [{ url: "nats://app:app@127.0.0.1:${leafPort}" }] }`,
  );
  const connection = await servers[0].connect({ user: 'app', pass: 'app' });
  // Skip the client's API check, because there is no meta leader yet.
  const manager = await jetstreamManager(connection, { checkAPI: false });
  const orders = { name: 'ORDERS', subjects: ['orders.*'], num_replicas: 3 };
  await until('a stream with three replicas', () => manager.streams.add(orders).catch(() => null));
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  await jetstream(connection).publish('orders.1', 'one');
  await using lab = await openWith({
    shop: { url: `127.0.0.1:${servers[0].clientPort}`, user: 'app', password: 'app' },
    system: { url: `127.0.0.1:${servers[1]?.clientPort}`, user: 'sys', password: 'sys' },
  });
  let reported: TargetServers | null = null;
  const shop = lab.core.hostFor('app', 'context/shop');
  using _ = { [Symbol.dispose]: shop.watch('site.servers', null, (value) => (reported = value)) };
  using _streams = { [Symbol.dispose]: shop.watch('stream.list', null, () => undefined) };
  const becomes = (what: string, fits: (value: TargetServers) => boolean) =>
    until(what, () => (reported !== null && fits(reported) ? reported : null), { lastSeen: () => reported });

  const part = await becomes('the servers of the stream', ({ groups }) => groups.length > 0);
  const isOpen = (now: TargetState) => now.kind === 'remote' && now.at === 'open';
  const openedAt = (await valueOf(shop, 'site.state', null, isOpen)) as { since: number };
  await lab.call('connection.setSystem', {
    id: 'context/shop' as ConnectionId,
    system: 'context/system' as ConnectionId,
  });
  const whole = await becomes(
    'all servers',
    ({ problem, servers: all, groups }) =>
      problem === null && all.every(({ facts }) => facts?.routes.length === 4) && groups.length === 3,
  );
  const after = await valueOf(shop, 'site.state', null, isOpen);
  expect(after, 'the connection stays as it is').toMatchObject({ since: openedAt.since });
  connection.subscribe('orders.*', { callback: () => undefined });
  await connection.flush();
  // `design.ask` also uses the system account login, to find the subscriptions in the target's own account.
  const own = await until('the subscription of the application', async () => {
    const { subscriptions } = await shop.call('design.ask', { subject: 'orders.1' });
    return subscriptions?.find(({ subject }) => subject === 'orders.*');
  });
  await servers[4]?.[Symbol.asyncDispose]();
  const without = await becomes('the lost server', (now) =>
    now.servers.some(({ name, facts }) => name === names[4] && facts === null),
  );

  expect(part).toMatchObject({ problem: { code: 'system-account-needed' }, system: null });
  expect(part.servers.length).toBeGreaterThanOrEqual(3);
  expect(part.groups.map(({ id, replicas }) => [id, replicas])).toEqual([['stream/ORDERS', 3]]);
  expect(whole.servers.map(({ name, cluster }) => [name, cluster])).toEqual(names.map((name) => [name, 'Shop.EU']));
  expect(whole.servers[0]?.facts?.leafs).toMatchObject([{ to: 'Shelf.1', account: 'APP' }]);
  expect(whole.groups.map(({ id, replicas, leader }) => [id, replicas, names.includes(leader ?? '')])).toEqual(
    expect.arrayContaining([
      ['meta', 5, true],
      ['APP:stream/ORDERS', 3, true],
      ['APP:consumer/ORDERS/billing', 3, true],
    ]),
  );
  expect(without.servers).toHaveLength(5);
  expect(own).toMatchObject({ node: 'Shop.EU-1' });
});

test('a gateway to another cluster is reported by both servers, and a server that is gone stays in the list', async () => {
  const { nodes } = await findTestBlock(['n1', 'n2']);
  const ports = { EU: nodes['n1']?.route, US: nodes['n2']?.route };
  const configOf = (own: 'EU' | 'US', other: 'EU' | 'US') => `jetstream: false
server_name: "Shop.${own}"
gateway {
  name: ${own}, listen: "127.0.0.1:${ports[own]}"
  gateways: [{ name: ${other}, url: "nats://127.0.0.1:${ports[other]}" }]
}
accounts { $SYS { users: [{ user: sys, password: sys }] } }`;
  await using europe = await ConfiguredServer.start(configOf('EU', 'US'));
  await using america = await ConfiguredServer.start(configOf('US', 'EU'));
  await using lab = await openWith({
    system: { url: `127.0.0.1:${europe.clientPort}`, user: 'sys', password: 'sys' },
  });

  const site = lab.core.hostFor('app', 'context/system');
  using _ = { [Symbol.dispose]: site.watch('site.servers', null, () => undefined) };

  const reported = await valueOf(site, 'site.servers', null, (now) =>
    Boolean(now?.servers.length === 2 && now.servers.every(({ facts }) => facts?.gateways.length === 1)),
  );
  await america[Symbol.asyncDispose]();
  const after = await valueOf(site, 'site.servers', null, (now) =>
    Boolean(now?.servers.some(({ facts }) => facts === null)),
  );

  expect(reported?.servers.map(({ name, cluster, facts }) => [name, cluster, facts?.gateways])).toEqual([
    ['Shop.EU', 'EU', [{ cluster: 'US', to: 'Shop.US' }]],
    ['Shop.US', 'US', [{ cluster: 'EU', to: 'Shop.EU' }]],
  ]);
  expect(after?.servers.map(({ name, facts }) => [name, facts === null])).toEqual([
    ['Shop.EU', false],
    ['Shop.US', true],
  ]);
});
