import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { afterAll, expect, test } from 'vitest';
import { seededRandom } from '#basics/seeded-random.ts';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { AccountSession } from '#platform/nats/account-session.ts';
import { ReplicaReader } from './replica-reader.ts';

const COUNT = 600;
/** Small batches, so that a range has many. A few large messages fill one before its count. */
const LIMITS = { count: 10, maxBytes: 6_000 };

const server = forAllTests(() => ConfiguredServer.start(''));
const account = forAllTests(async () => {
  const servers = [{ node: 'n1', address: `127.0.0.1:${server.clientPort}` }];
  const session = new AccountSession({ servers, login: NO_LOGIN });
  await until('the session is connected', () => session.isWhole);
  return session;
});
afterAll(() => account.close());

test.for([0, 0.02, 0.1, 0.2, 0.6])('reads each message once and in order if %f of them are unusual', async (share) => {
  const random = seededRandom(share * 100);
  const stream = `S${share * 100}`;
  await using client = await server.connect();
  const { streams } = await jetstreamManager(client, { timeout: 120_000 });
  const js = jetstream(client, { timeout: 120_000 });
  await streams.add({ name: stream, subjects: [`${stream}.*`], storage: 'memory', allow_direct: true });
  const published = Array.from({ length: COUNT }, (_, i) => ({
    seq: i + 1,
    subject: `${stream}.${random() < share ? 'rare' : 'usual'}`,
    size: random() < share ? 4_000 : 10,
  }));
  await Promise.all(published.map(({ subject, size }) => js.publish(subject, Buffer.alloc(size))));
  const { true: deleted = [], false: stored = [] } = Object.groupBy(published, () => `${random() < share}` as const);
  await Promise.all(deleted.map(({ seq }) => streams.deleteMessage(stream, seq, false)));

  for (const subject of [null, `${stream}.usual`]) {
    const reader = new ReplicaReader(account, { stream, subject, from: 1, to: COUNT }, LIMITS);
    const read: number[] = [];
    for (let from = 1; from <= COUNT;) {
      const batch = await reader.read(from);
      read.push(...(batch ?? []).map(({ seq }) => seq));
      from = (batch?.at(-1)?.seq ?? COUNT) + 1;
    }

    expect(read).toEqual(stored.filter((each) => subject === null || each.subject === subject).map(({ seq }) => seq));
  }
});
