import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { Access, type AccessUser } from '#broker/cluster/access/model/access.ts';
import { OPEN_ACCESS } from '#broker/cluster/access/model/lab-access.ts';
import { issueCertificates, makeAuthority } from '#broker/cluster/config/index.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { hasPython } from '#broker/testing/has-python.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore, testWorkspace } from '#core/testing/test-core.ts';
import { newStreamConfig } from '#features/config/model/stream/index.ts';
import { Workspace } from '#platform/workspace/workspace.ts';
import { PROGRAM_LANGUAGES, runGeneratedPrograms, runShownProgram } from './testing/shown-program.ts';

const lab = forAllTests(() => TestCore.ready());

beforeAll(async () => {
  const config = { ...newStreamConfig('event-log'), name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 };
  await lab.call('stream.create', config);
});

const ANN = { name: 'ann', password: "s3cr'et", publish: { deny: ['orders.secret'] } };
const BOB = { name: 'bob', login: 'nkey' };

/** Builds login settings with two accounts, LAB and SHOP. SHOP imports LAB's order messages under another subject. */
function accessOf(mode: Access['mode'], encryption: Access['encryption'], ann: Partial<AccessUser> = {}): Access {
  return Access.parse({
    mode,
    encryption,
    accounts: [
      { name: 'LAB', users: [{ ...ANN, ...ann }, BOB] },
      { name: 'SHOP', users: [{ name: 'eve' }] },
    ],
    shares: [{ kind: 'stream', subject: 'orders.*', from: 'LAB', to: 'SHOP', as: 'lab.*' }],
  });
}

test('the running servers take over new accounts, and what they share', async () => {
  const access = accessOf('open', 'none');
  const service = { kind: 'service', subject: 'rpc.*', from: 'LAB', to: 'SHOP', as: 'ask.*' } as const;
  const { how } = await lab.call('access.write', { ...access, shares: [...access.shares, service] });
  const [bea, eve] = [await lab.connect(), await lab.connect(['n2'], { user: 'eve', pass: 'eve' })];
  const observed: string[] = [];
  eve.subscribe('lab.*', { callback: (_, message) => void observed.push(message.subject) });
  bea.subscribe('rpc.*', { callback: (_, message) => void message.respond(message.subject) });
  await Promise.all([bea.flush(), eve.flush()]);

  expect(how).toBe('reloaded');
  const answer = await until('an answer', () => eve.request('ask.price').catch(() => null));
  expect(answer.string()).toBe('rpc.price');
  await until('a message of the other account', () => {
    bea.publish('orders.new');
    return observed.includes('lab.new');
  });
});

test('a renamed user keeps its password, and a new user with the old name does not get it', async () => {
  const state = lab.topic('access.state', null);
  const renamed = Access.parse(
    await until('the state has the users', () => state.value.accounts.length === 2 && state.value),
  );
  const { users } = renamed.accounts[0]!;
  users.push({ ...users[0]!, name: 'anna' });
  users[0] = { ...users[0]!, passwordOf: undefined };

  await lab.call('access.write', renamed);

  await expect(lab.connect(['n1'], { user: 'anna', pass: ANN.password })).resolves.toBeDefined();
  for (const login of [
    { user: 'anna', pass: 'anna' },
    { user: 'ann', pass: ANN.password },
  ])
    await expect(lab.connect(['n1'], login)).rejects.toThrow(/authorization/i);
});

test.each([
  ['users', 'mutual'],
  ['operator', 'tls'],
] as const)('with mode %s and encryption %s, every shown login works', async (mode, encryption) => {
  const { how } = await lab.call('access.write', accessOf(mode, encryption));

  expect(how).toBe('restarted');
  // Jetlab itself logs in too, and the streams are still there.
  await until('the stream answers', () => lab.call('stream.get', { name: 'ORDERS' }));
  for (const user of [null, 'ann', 'bob']) {
    const { code, output } = await runShownProgram(lab, user);
    expect(output).toContain('stored in ORDERS');
    expect(code).not.toContain('s3cr');
  }
  for (const language of PROGRAM_LANGUAGES) {
    if (language.id === 'python' && !hasPython('nats.js', ...(mode === 'operator' ? ['nkeys'] : []))) continue;
    const stream = `MADE_${mode}_${language.id}`;
    expect(await runGeneratedPrograms(lab, language, stream)).toContain('orders.created');
    expect((await lab.call('stream.get', { name: stream })).config.num_replicas).toBe(1);
  }
  // A user of the other account, SHOP, does not see the streams of LAB.
  expect((await runShownProgram(lab, 'eve')).output).toContain('There is no stream ORDERS yet');
  await expect(lab.connect(['n1'])).rejects.toThrow(/certificate|authorization/i);
});

test('answers what a user may do by the rules and by the server, and nobody receives the question', async () => {
  const load = { stream: 'ORDERS', subjects: ['orders.load'], rate: 10, size: 10 };
  const before = (await lab.call('stream.get', { name: 'ORDERS' })).state.last_seq;

  const secret = await lab.call('access.ask', { user: 'ann', subject: 'orders.secret' });
  const open = await lab.call('access.ask', { user: 'ann', subject: 'orders.new' });

  const subscribe = { allowed: true, because: 'there are no limits' };
  expect(secret).toMatchObject({
    rules: { publish: { allowed: false, because: 'orders.secret is denied' }, subscribe },
    server: { node: 'n1', publish: false, subscribe: true },
  });
  expect(open).toMatchObject({ rules: { publish: { allowed: true } }, server: { publish: true, subscribe: true } });
  expect((await lab.call('stream.get', { name: 'ORDERS' })).state.last_seq).toBe(before);

  // The load generator runs in its own process, and must be able to log in too.
  await lab.call('load.start', load);
  const status = lab.topic('load.status', null);
  await until('acks', () => 'figures' in status.value && status.value.figures.acked > 0);
  await lab.call('load.stop', null);
});

test('an expired JWT is refused and named, and works again with a later end', async () => {
  const expired = accessOf('operator', 'tls', { expires: '2026-01-31T12:00:00Z' });
  expect(await lab.call('access.write', expired)).toMatchObject({ how: 'reloaded' });

  const asked = await lab.call('access.ask', { user: 'ann', subject: 'orders.new' });
  expect(asked.server).toEqual({ problem: 'The credentials of ann ended on 2026-01-31' });
  expect((await runShownProgram(lab, 'ann')).output).toMatch(/expired|authorization/i);

  await lab.call('access.write', accessOf('operator', 'tls', { expires: '2099-01-31T12:00:00Z' }));
  expect((await runShownProgram(lab, 'ann')).output).toContain('stored in ORDERS');
});

test('a start renews a certificate that ends tomorrow, and clients trust the new one', async () => {
  const place = testWorkspace();
  const made = makeAuthority(Date.now());
  const certificates = { ...made, ...issueCertificates(made, Date.now(), 1) };
  const workspace = Workspace.open(place.path);
  workspace.setup.write('access', { ...OPEN_ACCESS, root: 'test', encryption: 'mutual', certificates });
  workspace.close();
  try {
    await using other = await TestCore.ready({ workspace: place.path });

    expect(other.topic('access.state', null).value.certificatesEnd).toBeGreaterThan(Date.now() + 300 * 86_400_000);
    expect(await readFile(join(place.path, 'lab/access/ca.pem'), 'utf8')).toBe(made.ca);
    expect((await runShownProgram(other, null)).output).toContain('There is no stream ORDERS yet');
  } finally {
    place.remove();
  }
});
