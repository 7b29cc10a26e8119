import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { unzipSync } from 'fflate';
import { expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import { LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import { userLogin } from '#broker/cluster/config/index.ts';
import { clientOptions } from '#broker/cluster/login/index.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { readReplay } from '#features/recording/service/replay-file.ts';

const WISH = { masks: [], withData: true, withRecording: true, traces: [] };
const PASSWORD = 'correct-horse-battery';

function accessOf({ workspace }: TestCore): LabAccess {
  const { access } = JSON.parse(readFileSync(join(workspace, 'lab/setup.json'), 'utf8')) as { access: unknown };
  return LabAccess.parse(access);
}

/** Connects with the login that `access` has for the user, and with the certificates of the lab itself. */
function logIn(lab: TestCore, access: LabAccess, account: string, user: string) {
  const login = userLogin({ ...access, certificates: accessOf(lab).certificates }, account, user);
  const servers = lab.topic('lab.snapshot', null).value.nodes.map(({ ports }) => `127.0.0.1:${ports.client}`);
  return connect({ servers, reconnect: false, ...clientOptions(login, servers) });
}

async function textsOf(path: string): Promise<string> {
  const files = unzipSync(readFileSync(path));
  const { events, chunks } = await readReplay(Buffer.from(files['recording.jetlab-replay'] ?? []), path);
  const all = [...Object.values(files), ...chunks.map(({ packed }) => gunzipSync(packed))];
  return JSON.stringify(events) + Buffer.concat(all).toString('latin1');
}

test.each([
  { mode: 'users', encryption: 'mutual' },
  { mode: 'operator', encryption: 'none' },
])('a case of a lab with $mode has none of its logins, and opens with new ones and all data', async (kind) => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const users = [{ name: 'ann', ...(kind.mode === 'users' && { password: PASSWORD }) }];
  const accounts = [{ name: 'LAB' }, { name: 'SHOP', users }];
  await lab.call('access.write', Access.parse({ ...kind, accounts }));
  const old = accessOf(lab);
  const ann = await logIn(lab, old, 'SHOP', 'ann');
  await (await jetstreamManager(ann)).streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  await jetstream(ann).publish('orders.new', 'first');
  await ann.close();

  const { path, contents } = await lab.call('case.save', { ...WISH, path: join(lab.workspace, 'bug.jetlab') });

  const folder = join(lab.workspace, 'lab/access');
  const lines = readdirSync(folder).flatMap(
    (name) => readFileSync(join(folder, name), 'utf8').match(/^\S{50,}$/gm) ?? [],
  );
  const texts = await textsOf(path);
  expect(lines.length).toBeGreaterThan(1);
  expect([PASSWORD, old.root, 'PRIVATE KEY', ...lines].filter((secret) => texts.includes(secret))).toEqual([]);
  expect(contents.secrets).toEqual([]);

  await lab.call('lab.stop', null);
  const there = await lab.call('case.open', { path });
  await using opened = await TestCore.ready({ workspace: there.workspace, project: join(there.folder, 'jetlab.yaml') });
  const project = opened.topic('project.value', null);
  const arrival = await until('the data has arrived', () => project.value?.arrival?.isOver && project.value.arrival);
  const renewed = await logIn(opened, accessOf(opened), 'SHOP', 'ann');
  const { state } = await until('ORDERS answers', async () => (await jetstreamManager(renewed)).streams.info('ORDERS'));
  await renewed.close();

  expect(arrival.problems).toEqual([]);
  expect(state.messages).toBe(1);
  const theirs = accessOf(opened);
  await opened.call('lab.stop', null);
  await lab.call('lab.start', null);
  await expect(logIn(lab, theirs, 'SHOP', 'ann')).rejects.toThrow(/authoriz/i);
  if (kind.mode === 'operator') await expect(logIn(lab, theirs, 'LAB', 'lab')).rejects.toThrow(/authoriz/i);
});

test('the search for secrets reads old messages, the end of large ones, deleted ones and other accounts', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const accounts = [{ name: 'LAB' }, { name: 'SHOP', users: [{ name: 'ann', password: PASSWORD }] }];
  await lab.call('access.write', Access.parse({ mode: 'open', encryption: 'none', accounts }));
  const [own, other] = [await lab.connect(), await lab.connect(['n1'], { user: 'ann', pass: PASSWORD })];
  for (const connection of [own, other])
    await (await jetstreamManager(connection)).streams.add({ name: 'ORDERS', subjects: ['orders'] });
  const publish = (text: string) => jetstream(own).publish('orders', text);
  await publish('{"api_key":"a"}');
  await publish('{"cookie":"b"}');
  await publish(`${' '.repeat(100_000)}{"passwd":"c"}`);
  await publish(`ann has ${PASSWORD}`);
  await Promise.all(Array.from({ length: 600 }, () => publish('{}')));
  await (await jetstreamManager(own)).streams.deleteMessage('ORDERS', 2, false);
  await jetstream(other).publish('orders', '{"token":"d"}');

  const { secrets } = await lab.call('case.plan', WISH);

  expect(secrets.toSorted()).toEqual([
    'ORDERS: the field api_key',
    'ORDERS: the field passwd',
    'ORDERS: the password of ann',
    'the files of the servers: the field cookie',
    'the files of the servers: the field token',
  ]);
});
