import { connect, jwtAuthenticator, nkeyAuthenticator, nkeys, type ConnectionOptions } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';

test('in an open lab, the callout says that a JWT or an NKey gets in without it', async () => {
  await using lab = await CliLab.up();
  const getsIn = (login: ConnectionOptions): Promise<boolean> =>
    connect({ port: lab.firstPort, reconnect: false, ...login }).then(
      (connection) => connection.close().then(() => true),
      () => false,
    );

  const { out } = await lab.run('access', 'callout', 'on');

  expect(out).toMatch(/every password or token.*a JWT or an NKey gets in.*the mode users/s);
  expect(await Promise.all([getsIn({ user: 'ann', pass: 'x' }), getsIn({ token: 't' })])).toEqual([false, false]);
  expect(await getsIn({ authenticator: jwtAuthenticator('my-own-jwt') })).toBe(true);
  expect(await getsIn({ authenticator: nkeyAuthenticator(nkeys.createUser().getSeed()) })).toBe(true);
});
