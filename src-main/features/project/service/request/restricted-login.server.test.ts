import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { allowChanges, openWith, valueOf } from '#features/connection/service/testing/open-with.ts';
import { failures, notesOf } from '../../model/request/outcome.ts';

test('what a login may not send or read does not pass', async () => {
  await using server = await ConfiguredServer.start(`authorization { users: [
    { user: "root", password: "root" },
    { user: "bob", password: "bob", permissions: {
      publish: { deny: ["closed", "$JS.API.DIRECT.>", "$JS.API.STREAM.MSG.>"] } } } ] }`);
  const root = await server.connect({ user: 'root', pass: 'root' });
  const manager = await jetstreamManager(root);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.*'] });
  await jetstream(root).publish('orders.other');
  await manager.consumers.add('ORDERS', { durable_name: 'c', ack_policy: 'explicit', filter_subject: 'orders.new' });
  await using lab = await openWith({ shop: { url: `127.0.0.1:${server.clientPort}`, user: 'bob', password: 'bob' } });
  await allowChanges(lab, 'shop');
  const shop = lab.core.hostFor('app', 'context/shop');
  await valueOf(shop, 'stream.list', null, (list) => list.length > 0);
  const reasons = async (fields: string) => {
    const text = `jetlab: request\n${fields}`;
    return (await shop.call('request.run', { path: 'a.yaml', text, environment: null })).steps.flatMap(failures);
  };

  await manager.streams.add({ name: 'BILLS', subjects: ['bills'] });
  await manager.consumers.add('BILLS', { durable_name: 'c', ack_policy: 'explicit' });
  await valueOf(shop, 'stream.list', null, (list) => list.length > 1);
  const text = 'jetlab: request\nsubject: bills\nexpect: { consumers: [{ stream: BILLS, consumer: c, gets: 1 }] }';
  const counted = await shop.call('request.run', { path: 'a.yaml', text, environment: null });
  expect(counted.steps.flatMap(notesOf)).toEqual([expect.stringContaining('counters alone, because the login')]);
  expect(counted.isMet).toBe(true);

  expect(await reasons('subject: open\nhow: core')).toEqual([]);
  expect(await reasons('subject: closed\nhow: core')).toEqual([expect.stringContaining('No server took the message')]);
  expect(await reasons('subject: closed\nhow: request\nexpect: { answers: 0 }')).toEqual([
    expect.stringContaining('was not sent'),
  ]);
  expect(
    await reasons(`subject: orders.new
expect:
  stored: [{ stream: ORDERS, subject: orders.new }]
  consumers: [{ stream: ORDERS, consumer: c, gets: 1 }]`),
  ).toEqual([expect.stringContaining('Jetlab cannot check whether ORDERS got a message')]);
});

test('a denied inbox is no refusal of the message, and no silence', async () => {
  await using server = await ConfiguredServer.start(`authorization { users: [
    { user: "root", password: "root" },
    { user: "app", password: "app", permissions: { subscribe: { allow: ["_INBOX_app.>"] } } } ] }`);
  const manager = await jetstreamManager(await server.connect({ user: 'root', pass: 'root' }));
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders'] });
  await using lab = await openWith({ shop: { url: `127.0.0.1:${server.clientPort}`, user: 'app', password: 'app' } });
  await allowChanges(lab, 'shop');
  const shop = lab.core.hostFor('app', 'context/shop');
  const cases = ['expect: { refused: true }', 'expect: { refused: may not }', 'how: request\nexpect: { answers: 0 }'];

  for (const fields of cases) {
    const text = `jetlab: request\nsubject: orders\n${fields}`;
    const { steps } = await shop.call('request.run', { path: 'a.yaml', text, environment: null });
    expect(steps.flatMap(failures)).toEqual([expect.stringMatching(/cannot check.*may have taken effect/)]);
  }

  await until('all are stored', async () => (await manager.streams.info('ORDERS')).state.messages === cases.length);
});
