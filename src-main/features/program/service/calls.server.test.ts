import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { credsAuthenticator, nkeyAuthenticator, wsconnect, type ConnectionOptions } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import type { CallFilter } from '#broker/observe/call/model/call-log.ts';
import { until } from '#broker/testing/index.ts';
import { textOfCallLog } from '#core/testing/call-log-text.ts';
import { shapedLab } from '#core/testing/shaped-lab.ts';
import type { TestCore } from '#core/testing/test-core.ts';
import { urlsOf } from '#features/listener/model/state.ts';

async function rowsOf(lab: TestCore, filter: CallFilter): Promise<string[]> {
  const { calls } = await lab.call('calls.list', { filter, limit: 100 });
  return calls.map(({ operation, target, result }) => `${operation} ${target}: ${result}`);
}

test('reads a WebSocket, asks the servers who would get a message, and can be switched off', async () => {
  await using lab = await shapedLab(1);
  await lab.call('listener.write', { websocket: { origins: ['localhost'] } });
  const servers = urlsOf(lab.topic('listener.state', null).value, 'websocket');
  const page = await wsconnect({ servers, name: 'page' });
  const programs = lab.topic('program.list', null);

  await (await jetstreamManager(page, { checkAPI: false })).streams.add({ name: 'S', subjects: ['s'] });
  await jetstream(page).publish('s', 'x'.repeat(100_000));
  page.publish('s');
  page.publish('news');

  await until('a result for the last', async () => (await rowsOf(lab, { errors: true })).length > 0);
  expect(await rowsOf(lab, { program: 'page' })).toEqual([
    'connect n1: connected',
    'create stream S: created',
    'publish s: stored',
    'publish s: sent',
    'publish news: no program received it',
  ]);
  expect(programs.value).toMatchObject([{ notWatched: null, noTrips: expect.stringContaining('WebSocket') }]);
  expect(await lab.call('calls.whoGets', { subject: 'news' })).toContain('nobody would get it');
  const subscription = page.subscribe('news');
  await page.flush();
  expect(await lab.call('calls.whoGets', { subject: 'news' })).toContain('page would get it');
  expect(await lab.call('calls.whoGets', { subject: 's' })).toContain('the stream S would get it');
  await page.flush();
  expect(subscription.getReceived()).toBe(0);

  await lab.call('settings.update', { callLog: false });
  await jetstream(page).publish('s');
  expect(await lab.call('calls.summary', null)).toMatchObject({ isOn: false, bytes: 0 });
  await lab.call('settings.update', { callLog: true });
  await lab.call('calls.summary', null);
  await jetstream(page).publish('s');
  expect(await rowsOf(lab, {})).toEqual(['publish s: stored']);
  await page.close();
});

test.each(['users', 'operator'] as const)(
  'keeps no credential of the mode %s, and shows what is denied',
  async (mode) => {
    await using lab = await shapedLab(1);
    const limits = { publish: { allow: ['mine'] }, subscribe: { allow: ['_INBOX.>'] } };
    const users = [
      { name: 'ann', password: 'hush-password', ...limits },
      { name: 'bob', login: 'nkey' },
    ];
    await lab.call('access.write', Access.parse({ mode, encryption: 'none', accounts: [{ name: 'LAB', users }] }));
    const file = (name: string) => readFileSync(join(lab.workspace, 'lab/access', name));
    const files = mode === 'users' ? [file('bob.nk')] : [file('ann.creds'), file('bob.creds')];
    const [ann, bob]: ConnectionOptions[] =
      mode === 'users'
        ? [
            { user: 'ann', pass: 'hush-password' },
            { authenticator: nkeyAuthenticator(Buffer.from(String(files[0]).trim())) },
          ]
        : files.map((credentials) => ({ authenticator: credsAuthenticator(credentials) }));

    const limited = await lab.connect(['n1'], { ...ann, name: 'limited' });
    const other = await lab.connect(['n1'], { ...bob, name: 'other' });
    await (await jetstreamManager(other)).streams.add({ name: 'S', subjects: ['s'] });
    other.publish('s');
    await expect(lab.connect(['n1'], { token: 'hush-token', name: 'refused' })).rejects.toThrow(/Authorization/);
    limited.subscribe('theirs', { callback: () => undefined });
    await limited.request('theirs').catch(() => null);

    expect(await rowsOf(lab, { errors: true })).toEqual([
      'connect n1: refused',
      'subscribe theirs: denied',
      'request theirs: denied',
    ]);
    // The links and the monitor port must mean the same by an account.
    await until(
      'the stream of a publish',
      async () => (await lab.call('calls.list', { filter: { subject: 's' }, limit: 1 })).calls[0]?.stream,
    );
    const secrets = files.flatMap((bytes) => String(bytes).match(/^[\w.-]{50,}$/gm) ?? []);
    expect(secrets.length).toBeGreaterThanOrEqual(files.length);
    const saved = gunzipSync(Buffer.from(await lab.call('health.picture', null), 'base64')).toString();
    const logged = await textOfCallLog(lab);
    for (const secret of ['hush', '"sig"', ...secrets]) expect(`${logged}${saved}`).not.toContain(secret);
  },
);
