import { expect, test } from 'vitest';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { ConfiguredServer } from '#broker/testing/configured-server.ts';
import { until } from '#broker/testing/index.ts';
import { makeOperator } from '#features/connection/service/testing/operator.ts';
import { AccountSession } from '#platform/nats/account-session.ts';
import { readLimits } from './read-limits.ts';

test('of an account with tiers, one tier is read, with its storage counted as the lab counts it', async () => {
  const tier = { mem_storage: 0, disk_storage: 1_000_000, streams: 5, consumer: -1, max_bytes_required: true };
  const none = { mem_storage: 0, disk_storage: 0, streams: 0, consumer: 0 };
  const operator = makeOperator({ ...none, tiered_limits: { R1: { ...tier, streams: 9 }, R3: tier } });
  await using server = await ConfiguredServer.start(`max_payload: 2048\n${operator.config}`);
  const servers = [{ node: 'prod', address: `127.0.0.1:${server.clientPort}` }];
  const account = new AccountSession({ servers, login: { ...NO_LOGIN, ...operator.user() } });
  await using _ = { [Symbol.asyncDispose]: () => account.close() };
  await until('the session is connected', () => account.isWhole);

  const [r3, r1] = [await readLimits(account, null), await readLimits(account, 'r1')];

  expect(r3.values).toEqual({ max_bytes_required: true, max_streams: 5, max_storage: 3_000_000, max_memory: 0 });
  expect(r1.values).toMatchObject({ max_streams: 9, max_storage: 1_000_000 });
  expect(r3.remarks.join(' ')).toMatch(/R1, R3\. These are those of R3.*max_payload is left out/);
});
