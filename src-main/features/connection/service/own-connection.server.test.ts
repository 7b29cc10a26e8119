import { expect, test } from 'vitest';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { TestCore, testWorkspace } from '#core/testing/test-core.ts';
import type { ValueOf } from '#features/contracts.ts';
import { NEW_CONNECTION } from '../model/own-connection.ts';

test('a connection with a password works until the host ends, and asks for the password after that', async () => {
  await using server = await ConfiguredServer.start(
    'authorization { user: "ann", password: "s3cret" }\nserver_name: "shop-1"',
  );
  const place = testWorkspace();
  const own = { ...NEW_CONNECTION, name: 'shop', way: 'password' as const, user: 'ann' };
  const draft = { own: { ...own, url: `127.0.0.1:${server.clientPort}` }, replaces: null };
  const id = 'own/shop' as ConnectionId;
  try {
    {
      await using lab = await TestCore.open({ startsLab: false, workspace: place.path });
      const wrong = await lab.call('connection.examineDraft', { ...draft, secret: { from: 'typed', text: 'old' } });
      expect(wrong).toMatchObject({ works: false, servers: [{ problem: { code: 'login-refused' } }] });
      await lab.call('connection.save', { ...draft, secret: { from: 'typed', text: 's3cret' } });
      using shop = watch(lab, id);
      await shop.becomes(({ at }) => at === 'open');
    }

    await using lab = await TestCore.open({ startsLab: false, workspace: place.path });
    using shop = watch(lab, id);
    await shop.becomes(({ problem }) => problem?.code === 'secret-needed');
    await expect(lab.call('connection.giveSecret', { id, secret: 'old' })).rejects.toMatchObject({
      code: 'login-refused',
    });
    await lab.call('connection.giveSecret', { id, secret: 's3cret' });

    expect(await shop.becomes(({ at }) => at === 'open')).toMatchObject({ server: { name: 'shop-1' }, problem: null });
  } finally {
    place.remove();
  }
});

type State = Extract<ValueOf<'site.state'>, { kind: 'remote' }>;

/** Subscribes to a connection as a window does. */
function watch(lab: TestCore, id: ConnectionId) {
  let last: State | null = null;
  const stop = lab.core.hostFor('app', id).watch('site.state', null, (state) => (last = state as State));
  const becomes = (fits: (state: State) => boolean) =>
    until('the connection', () => (last !== null && fits(last) ? last : null), { lastSeen: () => last });
  return { becomes, [Symbol.dispose]: stop };
}
