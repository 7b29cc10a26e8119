import { once } from 'node:events';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { startCluster } from '#broker/embed/index.ts';
import { UserProject } from '#broker/embed/testing/open-user-project.ts';
import { testServerProgram } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';

const server = testServerProgram().path;
const FILES = {
  'jetlab.yaml': `jetlab: project
lab: { nodes: 3, config: server.conf, ports: 4300, websocket: true, limits: { max_streams: 9 } }
logins: { mode: users, accounts: [{ name: SHOP, users: [{ name: till }] }] }
design: design.yaml
buckets: [{ bucket: settings, keys: keys.env }]
objectStores: [{ bucket: images, files: images }]
messages: [first]
`,
  'server.conf': 'max_payload: 2MB',
  'design.yaml': `version: 1
name: shop
subjects: []
streams: [{ name: ORDERS, subjects: [orders.>], num_replicas: 3 }]
consumers: [{ stream: ORDERS, durable_name: billing }]
mappings: [{ subject: legacy.order, to: [{ subject: orders.mapped }] }]
`,
  'keys.env': 'LIMIT=5\n',
  'images/logo.txt': 'logo',
  'first/1.yaml': 'jetlab: request\nsubject: legacy.order\nbody: one\n',
};

function writeFiles(folder: string, files: Record<string, string>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
}

test('a cluster starts as its project says, names what it leaves out, and a reset returns to that state', async () => {
  using folder = tempFolder();
  writeFiles(folder.path, FILES);
  await using cluster = await startCluster({ server, project: folder.path, elections: 'quick' });
  const watch = await cluster.watch('page');
  const page = new WebSocket(cluster.websocketUrls[2] ?? '');
  expect(String(await once(page, 'message'))).toMatch(/^INFO .*"server_name":"n3"/);
  page.send('CONNECT {"name":"page","verbose":false}\r\nPING\r\n');
  await once(page, 'message');
  expect(await watch.verdict()).toMatchObject({ mistakes: [] });
  watch.stop();
  await using client = await connect({ servers: cluster.urls });
  const [manager, js] = [await jetstreamManager(client), jetstream(client)];
  expect((await manager.getAccountInfo()).limits.max_streams).toBe(9);
  const contents = async () => ({
    streams: (await manager.streams.names().next()).toSorted(),
    orders: (await manager.streams.info('ORDERS', { subjects_filter: '>' })).state.subjects,
    pending: (await manager.consumers.info('ORDERS', 'billing')).num_pending,
    limit: (await manager.streams.getMessage('KV_settings', { last_by_subj: '$KV.settings.LIMIT' }))?.string(),
    logo: (await manager.streams.getMessage('OBJ_images', { last_by_subj: '$O.images.C.>' }))?.string(),
  });
  const wanted = {
    streams: ['KV_settings', 'OBJ_images', 'ORDERS'],
    orders: { 'orders.mapped': 1 },
    pending: 1,
    limit: '5',
    logo: 'logo',
  };

  expect(await contents()).toEqual(wanted);
  expect([cluster.nodes.length, client.info?.max_payload]).toEqual([3, 2 * 1024 ** 2]);
  expect(cluster.projectNotes).toEqual([
    expect.stringMatching(/line 2: .* lab\.ports/),
    expect.stringMatching(/line 3: .* login mode users/),
  ]);
  await using till = await connect({ servers: cluster.urls, user: 'till', pass: 'till' });
  expect(await (await jetstreamManager(till)).streams.names().next()).toEqual([]);

  await (await jetstreamManager(till)).streams.add({ name: 'SALES' });
  await js.publish('orders.new');
  await js.publish('$KV.settings.LIMIT', '9');
  await manager.streams.add({ name: 'EXTRA' });
  await manager.streams.delete('OBJ_images');
  await cluster.kill(
    cluster.nodes.find(({ name }) => name !== client.info?.server_name && name !== till.info?.server_name)?.name ?? '',
  );
  await cluster.reset();

  expect(await contents()).toEqual(wanted);
  expect(await (await jetstreamManager(till)).streams.names().next()).toEqual([]);
});

test.each([
  [{}, /There is no .*jetlab\.yaml/],
  [{ 'jetlab.yaml': 'jetlab: project\nlab: { nodes: 2 }' }, /Line 2/],
  [
    { 'jetlab.yaml': 'jetlab: project\nlab: { config: s.conf }', 's.conf': 'mqtt { listen: "192.0.2.1:1883" }' },
    /s\.conf: .*192\.0\.2\.1, /,
  ],
  [
    { 'jetlab.yaml': 'jetlab: project\nlab:\n  shape: { regions: [{ name: a, nodes: 3 }], edges: [b] }' },
    /line 3: .*no regions/,
  ],
  [
    { 'jetlab.yaml': 'jetlab: project\nlab: { nodes: 1, config: s.conf }', 's.conf': '\nnonsense: 1' },
    /line 2 of s\.conf/,
  ],
  [
    { 'jetlab.yaml': 'jetlab: project\nlab: { nodes: 1 }\ndesign: d.yaml', 'd.yaml': FILES['design.yaml'] },
    /d\.yaml, line 4: .*ORDERS/,
  ],
])('a project that cannot be set up is refused with its file: %j', async (files, reason) => {
  using folder = tempFolder();
  writeFiles(folder.path, files);

  await expect(startCluster({ server, project: folder.path })).rejects.toMatchObject({
    name: 'ClusterError',
    message: expect.stringMatching(reason),
  });
});

test('the installed library sets a project up, and leaves nothing when its test ends without a close', async () => {
  await using user = await UserProject.open();
  writeFiles(user.dir, {
    ...FILES,
    'main.mjs': `import { startCluster } from 'jetlab/cluster';
const cluster = await startCluster({ project: '.' });
await cluster.reset();
console.log('leader', await cluster.leaderOf('ORDERS', 'billing'));`,
  });

  expect(await user.run(process.execPath, ['main.mjs'])).toMatchObject({
    code: 0,
    output: expect.stringMatching(/leader n\d/),
  });
  await expect.poll(() => readdirSync(user.temp), { timeout: 20_000 }).toEqual([]);
});
