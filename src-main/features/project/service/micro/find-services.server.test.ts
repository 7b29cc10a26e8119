import { Svcm } from '@nats-io/services';
import { expect, test } from 'vitest';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { workOf } from '../../model/micro/between-polls.ts';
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
