import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { credsAuthenticator } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import { TestCore, testWorkspace } from '#core/testing/test-core.ts';
import { runShownProgram } from './testing/shown-program.ts';

test('no login is lost by a restart, a lab state, or another number of nodes', async () => {
  const place = testWorkspace();
  const access = Access.parse({
    mode: 'operator',
    encryption: 'tls',
    accounts: [{ name: 'LAB', users: [{ name: 'ann' }] }],
  });
  const filesOf = () =>
    Promise.all(['ca.pem', 'ann.creds'].map((name) => readFile(join(place.path, 'lab/access', name), 'utf8')));
  try {
    let first: string[];
    {
      await using lab = await TestCore.ready({ workspace: place.path });
      await lab.call('access.write', access);
      first = await filesOf();
      const { state } = await lab.call('labState.save', { name: 'With logins', note: '' });
      await lab.call('access.write', { ...access, mode: 'open', encryption: 'none' });
      await expect(filesOf()).rejects.toThrow('ENOENT');

      await lab.call('labState.restore', { id: state.id, keepsBefore: false, confirm: state.name });
      expect(await filesOf()).toEqual(first);
      await lab.call('lab.resize', { size: 1 });
      expect(await filesOf()).toEqual(first);
    }
    await using again = await TestCore.ready({ workspace: place.path });

    expect(await filesOf()).toEqual(first);
    expect((await runShownProgram(again, 'ann')).output).toContain('There is no stream ORDERS yet');
  } finally {
    place.remove();
  }
}, 240_000);

test('the streams of every account move to servers with an operator', async () => {
  await using lab = await TestCore.ready();
  const access = Access.parse({
    mode: 'open',
    encryption: 'none',
    accounts: [{ name: 'LAB' }, { name: 'SHOP', users: [{ name: 'eve' }] }],
  });
  await lab.call('access.write', access);
  const before = await lab.connect(['n1'], { user: 'eve', pass: 'eve' });
  await (await jetstreamManager(before)).streams.add({ name: 'SALES', subjects: ['sales'], num_replicas: 3 });
  await jetstream(before).publish('sales', 'one');
  // The stream list covers only the account LAB, so SHOP's stream is not in it.
  expect(lab.topic('stream.list', null).value).toEqual([]);

  await lab.call('access.write', { ...access, mode: 'operator' });

  const credentials = await readFile(join(lab.workspace, 'lab/access/eve.creds'));
  const after = await lab.connect(['n1'], { authenticator: credsAuthenticator(credentials) });
  expect((await (await jetstreamManager(after)).streams.info('SALES')).state.messages).toBe(1);
}, 120_000);
