import { jetstream, jetstreamManager, type StreamConfig } from '@nats-io/jetstream';
import { headers } from '@nats-io/transport-node';
import { afterAll, afterEach, expect, test } from 'vitest';
import { seededRandom } from '#basics/seeded-random.ts';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { AccountSession } from '#platform/nats/account-session.ts';
import { openLossyProxy } from '../testing/lossy-proxy.ts';
import { readRange, readWholeRange } from './read-range.ts';

const COUNT = 2_500;
/** Before the server would remove an idle consumer by itself. */
const SOON = { timeout: 20_000 };
const STREAMS: Record<string, Partial<StreamConfig>> = {
  direct: { allow_direct: true },
  limits: {},
  workqueue: { retention: 'workqueue' },
  interest: { retention: 'interest' },
  few: { max_consumers: 1 },
};
/** Those of a republished message have the names of the headers that a direct get adds. */
const NAMES = ['Trace', 'trace', 'Nats-Stream', 'Nats-Subject', 'Nats-Sequence', 'Nats-Last-Sequence'];
const VALUES = ['', '7', 'a: b', 'größe', 'Nats-Stream: other'];

const server = forAllTests(() => ConfiguredServer.start(''));
const proxy = forAllTests(() => openLossyProxy(server.clientPort));
const account = forAllTests(async () => {
  const servers = [{ node: 'n1', address: `127.0.0.1:${proxy.port}` }];
  const session = new AccountSession({ servers, login: NO_LOGIN });
  await until('the session is connected', () => session.isWhole);
  return session;
});
const oracle = forAllTests(async () => {
  const client = await server.connect();
  const manager = await jetstreamManager(client, { timeout: 120_000 });
  const js = jetstream(client, { timeout: 120_000 });
  const random = seededRandom(7);
  const pick = (from: string[]) => from[Math.floor(random() * from.length)] ?? '';
  const messagesOf = async (name: string, config: Partial<StreamConfig>) => {
    await manager.streams.add({ name, subjects: [`${name}.*`], storage: 'memory', ...config });
    if (config.retention === 'interest')
      await manager.consumers.add(name, { durable_name: 'w', ack_policy: 'explicit' });
    const publish = async () => {
      const own = headers();
      while (random() < 0.5) own.append(pick(NAMES), pick(VALUES));
      const data = Buffer.from(pick(['', 'text', '\r\nNats-Stream: x\r\n\r\n', 'x'.repeat(3_000)]));
      const subject = `${name}.${pick(['a', 'b', 'ü'])}`;
      const { seq } = await js.publish(subject, data, { headers: own });
      const pairs = [...own].flatMap(([header, values]) => values.map((value) => [header, value]));
      const time = (await manager.streams.getMessage(name, { seq }))?.timestamp;
      return { seq, subject, time, headers: pairs, data: data.toString() };
    };
    const all = await Promise.all(Array.from({ length: COUNT }, publish));
    const deleted = [1, 2, 2_000, 2_001, COUNT];
    for (const seq of deleted) await manager.streams.deleteMessage(name, seq, false);
    return all.filter(({ seq }) => !deleted.includes(seq));
  };
  const stored = new Map<string, Awaited<ReturnType<typeof messagesOf>>>();
  for (const [name, config] of Object.entries(STREAMS)) stored.set(name, await messagesOf(name, config));
  return { manager, stored, [Symbol.asyncDispose]: () => client.close() };
});
afterAll(() => account.close());
afterEach(() => void Object.assign(proxy, { fateOf: () => 'pass', harmed: 0 }));

async function read(stream: string, subject: string | null = null, from = 1, to = COUNT) {
  const batches = await Array.fromAsync(readWholeRange(account, { stream, subject, from, to }));
  return batches.flat().map(({ headerBytes: _, data, ...rest }) => ({ ...rest, data: Buffer.from(data).toString() }));
}

const stateOf = async (stream: string) => (await oracle.manager.streams.info(stream)).state;
const isDelivery = (head: string) => head.includes('$JS.ACK.');

test.each(Object.keys(STREAMS))('reads the stream %s as it was published, and leaves it so', async (stream) => {
  const stored = oracle.stored.get(stream) ?? [];
  const before = await stateOf(stream);
  let delivered = 0;
  proxy.fateOf = ({ head }) => ((delivered += Number(isDelivery(head))), 'pass');

  expect(await read(stream)).toEqual(stored);
  expect(await read(stream, `${stream}.ü`, 300, 2_200)).toEqual(
    stored.filter(({ seq, subject }) => subject.endsWith('ü') && seq >= 300 && seq <= 2_200),
  );

  expect(delivered > 0).toBe(stream === 'limits');
  await expect.poll(() => stateOf(stream), SOON).toEqual(before);
});

test.each([
  ['drop', [1]],
  ['drop', [700, 701, 1_500]],
  ['drop', [2_000]],
  ['drop', [COUNT - 5]],
  ['delay', [5, 1_200]],
] as const)('a consumer leaves no hole after a %s of the deliveries %j', async (fate, numbers) => {
  let number = 0;
  proxy.fateOf = ({ head }) => (isDelivery(head) && numbers.includes((number += 1) as never) ? fate : 'pass');

  expect(await read('limits')).toEqual(oracle.stored.get('limits'));
  expect(proxy.harmed).toBe(numbers.length);
});

test('a read that ends early deletes its consumer', async () => {
  const batches = readRange(account, { stream: 'limits', subject: null, from: 1, to: COUNT });
  await batches.next();
  expect((await stateOf('limits')).consumer_count).toBe(1);

  await batches.return(undefined);

  await expect.poll(async () => (await stateOf('limits')).consumer_count, SOON).toBe(0);
});
