import { setTimeout as delay } from 'node:timers/promises';
import { Svcm } from '@nats-io/services';
import { expect, test } from 'vitest';
import { unreportedOf } from '#basics/text/unreported.ts';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { changesOf, workOf } from '../../model/micro/between-polls.ts';
import { serviceSamples } from '../../model/micro/service-samples.ts';
import { totalsOf } from '../../model/micro/service.ts';
import { findServices } from './find-services.ts';

test('endpoints that differ only in their queue group are each counted once', async () => {
  await using server = await ConfiguredServer.start('authorization { user: "root", password: "root" }');
  const connection = await server.connect({ user: 'root', pass: 'root' });
  const service = await new Svcm(connection).add({ name: 'shop', version: '1.0.0' });
  service.addEndpoint('pay', () => {
    throw new Error('boom');
  });
  service.addEndpoint('pay', { queue: 'other', handler: (_, asked) => void asked.respond() });
  const askAndLook = async () => {
    await connection.request('pay');
    return { name: 'shop', instances: (await findServices(connection)).map(({ instance }) => instance) };
  };

  const [before, after] = [await askAndLook(), await askAndLook()];

  expect(after.instances[0]?.endpoints).toMatchObject([
    { queue: 'q', requests: 2, errors: 2 },
    { queue: 'other', requests: 2, errors: 0 },
  ]);
  expect(totalsOf(after)).toMatchObject([{ requests: 4, errors: 2 }]);
  expect([...workOf(before, after, 0).values()]).toMatchObject([{ requests: 2, errors: 1 }]);
  expect(serviceSamples([after]).map(({ value }) => value)).toEqual([1, 4, 2, expect.any(Number)]);
});

test('late figures are awaited, and figures that do not come are unknown', async () => {
  await using server = await ConfiguredServer.start('authorization { user: "root", password: "root" }');
  const connection = await server.connect({ user: 'root', pass: 'root' });
  const handlers = {
    quick: async () => ({}),
    slow: () => delay(1_200, {}),
    silent: () => new Promise<object>(() => {}),
  };
  for (const [name, statsHandler] of Object.entries(handlers)) {
    const service = await new Svcm(connection).add({ name, version: '1.0.0', statsHandler });
    service.addEndpoint(name, (_, asked) => void asked.respond());
    await connection.request(name);
  }

  const found = await findServices(connection);

  const named = (name: string) => ({
    name,
    instances: found.filter((one) => one.name === name).map(({ instance }) => instance),
  });
  const [slow, silent] = [named('slow'), named('silent')];
  expect(totalsOf(slow)).toMatchObject([{ requests: 1 }]);
  expect([slow, silent].map(unreportedOf)).toEqual([null, 'no figures from 1 instance']);
  expect(serviceSamples([silent]).map(({ name }) => name)).toEqual(['nats_service_instances']);
  expect([...workOf(silent, silent, 0).values()]).toMatchObject([{ hasUnknownFigures: true }]);
});

test('STATS replaces a missing INFO, and endpoints that are not reported are no change', async () => {
  await using server = await ConfiguredServer.start('authorization { user: "root", password: "root" }');
  const connection = await server.connect({ user: 'root', pass: 'root' });
  let endpoints: object[] | undefined = [
    { name: 'pay', subject: 'pay', num_requests: 5, num_errors: 2, processing_time: 9 },
  ];
  connection.subscribe('$SRV.STATS', {
    callback: (_, asked) =>
      void asked.respond(JSON.stringify({ name: 'shop', id: 'one', version: '1.0.0', endpoints })),
  });
  const look = async () => ({
    name: 'shop',
    instances: (await findServices(connection)).map(({ instance }) => instance),
  });

  const before = await look();
  endpoints = undefined;
  const after = await look();

  expect(totalsOf(before)).toMatchObject([{ name: 'pay', requests: 5, errors: 2 }]);
  expect(unreportedOf(after)).toBe('no endpoints from 1 instance');
  expect([...changesOf(before, after), ...changesOf(after, before)]).toEqual([]);
});

test('a login that may not ask for STATS gets the services without figures', async () => {
  await using server = await ConfiguredServer.start(
    `authorization { users: [{ user: root, password: root, permissions: { publish: { deny: '$SRV.STATS' } } }] }`,
  );
  const connection = await server.connect({ user: 'root', pass: 'root' });
  (await new Svcm(connection).add({ name: 'shop', version: '1.0.0' })).addEndpoint('pay', () => undefined);

  expect(await findServices(connection)).toMatchObject([{ instance: { endpoints: [{ hasUnknownFigures: true }] } }]);
});

test('two services can share an id, and a record with a name and an id is no service', async () => {
  await using server = await ConfiguredServer.start('authorization { user: "root", password: "root" }');
  const connection = await server.connect({ user: 'root', pass: 'root' });
  connection.subscribe('$SRV.>', { callback: (_, asked) => void asked.respond('{"name":"lamp","id":"7"}') });
  for (const name of ['billing', 'orders'])
    connection.subscribe('$SRV.*', {
      callback: (_, asked) => void asked.respond(JSON.stringify({ name, id: 'pod-0', version: '1.0.0' })),
    });

  const found = await findServices(connection);

  expect(found.map(({ name }) => name).toSorted()).toEqual(['billing', 'orders']);
});

test('a far instance is found beside a near one', async () => {
  await using server = await ConfiguredServer.start('authorization { user: "root", password: "root" }');
  const connection = await server.connect({ user: 'root', pass: 'root' });
  await new Svcm(connection).add({ name: 'geo', version: '1.0.0' });
  const far = JSON.stringify({ name: 'geo', id: 'far', version: '2.0.0', endpoints: [] });
  connection.subscribe('$SRV.*', { callback: (_, asked) => void delay(600).then(() => asked.respond(far)) });

  const found = await findServices(connection);

  expect(found.map(({ instance }) => instance.version).toSorted()).toEqual(['1.0.0', '2.0.0']);
});
