import { globSync, readFileSync } from 'node:fs';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect, credsAuthenticator } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { shapedLab } from '#core/testing/shaped-lab.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { openWith, valueOf } from '#features/connection/service/testing/open-with.ts';
import { leftovers, PlayedLab, SHOP, untilClean } from './testing/played-lab.ts';

/* Tests that a design plays on each kind of lab. */

const BILLING = 'consumer ORDERS/billing';

const accessOf = (mode: string, encryption: string) => Access.parse({ mode, encryption, accounts: [{ name: 'LAB' }] });
/**
 * Finds the folders that store a stream, in any account: with an operator, an account's folder is named by its key and
 * not by its name.
 */
const copiesOf = (lab: TestCore, stream: string) => globSync(`**/streams/${stream}`, { cwd: lab.workspace });

async function expectCleanStop(lab: TestCore, play: PlayedLab): Promise<void> {
  const ended = await play.stop();
  expect(ended).toMatchObject({ failure: null, unchecked: [] });
  expect(ended.balance.filter(({ through }) => through.kind !== 'core').map(({ lost }) => lost)).toEqual([0, 0, 0]);
  await untilClean(lab);
  expect(copiesOf(lab, 'ORDERS')).toEqual([]);
}

/** Connects as the user's program that replaces the stand-in of `billing`, with its login and without one. */
async function connectOwnProgram(play: PlayedLab): Promise<void> {
  await play.set('billing', { isOwnProgram: true });
  const own = () => play.status.services.find(({ name }) => name === 'billing')?.ownProgram;
  const shown = (label: string) => own()?.login.find((item) => item.label === label)?.value;
  const read = (label: string) => readFileSync(shown(label) ?? '', 'utf8');
  const servers = (own()?.address.split(',') ?? []).map((url) => new URL(url).host);
  const anonymous = await connect({ servers, ...(shown('Authority') && { tls: { ca: read('Authority') } }) });
  expect((await (await jetstreamManager(anonymous)).consumers.info('ORDERS', 'billing')).name).toBe('billing');
  await anonymous.close();
  const connection = await connect({
    servers,
    ...(shown('User') === undefined
      ? { authenticator: credsAuthenticator(Buffer.from(read('Credentials file'))) }
      : { user: shown('User') ?? '', pass: shown('Password') ?? '' }),
    ...(shown('Authority') && {
      tls: { ca: read('Authority'), ...(shown('Key') && { cert: read('Certificate'), key: read('Key') }) },
    }),
  });
  await play.until('it is connected', () => own()?.isConnected);
  await connection.close();
}

test('a design plays with users and TLS, and a change of the login mode ends it', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const ended = await PlayedLab.start(lab, SHOP);
  await lab.call('access.write', accessOf('users', 'tls'));
  await ended.until('it has ended', ({ state }) => state === 'ended');
  expect(ended.status.failure?.message).toBe('The cluster was stopped.');
  await untilClean(lab);

  const play = await PlayedLab.start(lab, SHOP);
  await play.grows(BILLING, 'handled');
  await connectOwnProgram(play);

  await expectCleanStop(lab, play);
});

test('a design plays with an operator and mutual TLS, twice, and an own program logs in with its files', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  await lab.call('access.write', accessOf('operator', 'mutual'));
  const mapped = `${SHOP.replace('streams:\n', '  - { subject: stock.old, rate: 30, publishers: [legacy] }\nstreams:\n')}mappings:
  - { subject: stock.old, to: [{ subject: stock.level }] }
`;
  for (const text of [SHOP, mapped]) {
    const play = await PlayedLab.start(lab, text);
    await play.grows(BILLING, 'handled');
    await connectOwnProgram(play);
    if (text === mapped) {
      await play.set('warehouse', { isRunning: false });
      await play.grows('core stock.level to storefront', 'handled');
    }

    await expectCleanStop(lab, play);
  }
});

test('a design plays only in the first region, and cleans up while an edge is down', async () => {
  const regions = ['east', 'west'].map((name) => ({ name, nodes: 3 as const }));
  await using lab = await shapedLab({ regions, edges: ['shop'] });
  const play = await PlayedLab.start(lab, SHOP);
  await play.grows(BILLING, 'handled');
  await connectOwnProgram(play);

  expect(play.status.notes).toContainEqual({ element: null, text: 'The design plays in the region east.' });
  expect(play.status.streams.map(({ replicas }) => replicas.map(({ node }) => node).join())).toEqual([
    'n1,n2,n3',
    'n1,n2,n3',
  ]);
  await lab.call('node.kill', { node: 'n7' });
  expect(await play.stop()).toMatchObject({ failure: null, unchecked: [] });
  await until('nothing is left', () => leftovers(lab.workspace).length === 0);

  await lab.call('node.start', { node: 'n7' });
  await untilClean(lab);
  expect(copiesOf(lab, 'ORDERS')).toEqual([]);
});

test('a lab of one node plays three replicas as one, and refuses to play while the node is down', async () => {
  await using lab = await shapedLab(1);
  const play = await PlayedLab.start(lab, SHOP);
  await play.grows(BILLING, 'handled');
  await lab.call('node.kill', { node: 'n1' });
  await lab.call('node.start', { node: 'n1' });
  await play.grows(BILLING, 'handled', 50);

  expect(play.status.notes).toContainEqual({
    element: 'stream ORDERS',
    text: expect.stringContaining('with 1 replica'),
  });
  await expectCleanStop(lab, play);

  await lab.call('node.kill', { node: 'n1' });
  await expect(PlayedLab.start(lab, SHOP)).rejects.toMatchObject({
    code: 'play-refused',
    message: 'n1 is not running.',
  });
  expect(leftovers(lab.workspace)).toEqual([]);
});

test('a window that shows another cluster plays on the lab, or not at all', async () => {
  await using server = await ConfiguredServer.start('');
  await using other = await connect({ servers: `127.0.0.1:${server.clientPort}` });
  const heard = ['orders.>', 'stock.>', '$KV.>'].map((subject) => other.subscribe(subject));
  await using lab = await openWith({ other: { url: `nats://127.0.0.1:${server.clientPort}` } });
  const window = lab.core.hostFor('app', 'context/other');
  await valueOf(window, 'site.state', null, (site) => site.kind === 'remote' && site.at === 'open');
  await expect(window.call('play.start', { source: { text: SHOP } })).rejects.toMatchObject({
    code: 'lab-not-running',
  });

  await lab.core.labReady();
  await window.call('play.start', { source: { text: SHOP } });
  await valueOf(window, 'play.status', null, (status) => status?.balance.every(({ handled }) => handled) ?? false);
  expect(await (await jetstreamManager(other)).streams.names().next()).toEqual([]);
  expect(await window.call('play.stop', null)).toMatchObject({ failure: null, unchecked: [] });

  expect(heard.map((subscription) => subscription.getReceived())).toEqual([0, 0, 0]);
  await untilClean(lab);
});
