import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Objm } from '@nats-io/obj';
import { expect, test } from 'vitest';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { emptyDesign, type Design } from '../document.ts';
import { applyChange } from '../edit/change.ts';
import { isolationOf } from './isolation.ts';
import { addServiceRoles, inboxPrefix, neededSubjects } from './least.ts';

const pushed = {
  durable_name: 'pushed',
  ack_policy: 'none',
  deliver_subject: 'films',
  flow_control: true,
  idle_heartbeat: 5e9,
} as const;
const design: Design = {
  ...emptyDesign('shop'),
  streams: [{ name: 'ORDERS', subjects: ['orders'] }, { name: 'OBJ_files' }],
  consumers: [
    { stream: 'ORDERS', durable_name: 'billing' },
    { stream: 'ORDERS', ...pushed },
  ],
  services: [{ name: 'billing', reads: ['ORDERS/billing', 'ORDERS/pushed'], watches: ['OBJ_files'] }],
  roles: [{ name: 'billing' }],
};

test.each([false, true])('a generated role acks and answers flow control with js_ack_fc_v2: %s', async (flag) => {
  const user = JSON.stringify({ user: 'billing', password: 'billing', permissions: neededSubjects(design, 'billing') });
  await using server = await ConfiguredServer.start(
    `feature_flags { js_ack_fc_v2: ${flag} }\nauthorization { users: [{ user: admin, password: admin }, ${user}] }`,
  );
  const admin = await server.connect({ user: 'admin', pass: 'admin' });
  const manager = await jetstreamManager(admin);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders'] });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  await manager.consumers.add('ORDERS', pushed);
  // Both are large enough for the server to wait for flow control.
  for (let i = 0; i < 16; i += 1) await jetstream(admin).publish('orders', new Uint8Array(500_000));
  const { size } = await (await new Objm(admin).create('files')).putBlob({ name: 'film' }, new Uint8Array(8_000_000));
  const billing = await server.connect({ user: 'billing', pass: 'billing' });

  const message = await (await jetstream(billing).consumers.get('ORDERS', 'billing')).next();
  const pushes = await (await jetstream(billing).consumers.getPushConsumer('ORDERS', 'pushed')).consume();
  for await (const { seq } of pushes) if (seq === 16) break;

  expect(await message?.ackAck()).toBe(true);
  expect((await (await new Objm(billing).open('files')).getBlob('film'))?.length).toBe(size);
  expect(server.log()).not.toContain('Violation');
});

test('generated roles ask and answer a request, and allow no more than planned', async () => {
  const prices: Design = {
    ...emptyDesign('shop'),
    subjects: [{ subject: 'price.{sku}', kind: 'request', publishers: ['till'], subscribers: ['catalog'] }],
  };
  const generated = applyChange(prices, addServiceRoles(prices, ['till', 'catalog'])).design;
  const users = generated.roles.map(({ name, publish, subscribe, allow_responses }) => ({
    user: name,
    password: name,
    permissions: { publish, subscribe, allow_responses },
  }));
  await using server = await ConfiguredServer.start(`authorization { users: ${JSON.stringify(users)} }`);
  const logIn = (user: string) => server.connect({ user, pass: user, inboxPrefix: inboxPrefix(user) });
  const [till, catalog] = [await logIn('till'), await logIn('catalog')];
  catalog.subscribe('price.*', { callback: (_, request) => void request.respond('12') });
  await catalog.flush();

  expect((await till.request('price.a', '', { timeout: 30_000 })).string()).toBe('12');
  expect(isolationOf(generated).pairs.filter(({ reads, writes }) => reads.more + writes.more > 0)).toEqual([]);
});
