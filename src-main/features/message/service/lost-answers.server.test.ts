import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { afterAll, afterEach, expect, onTestFinished, test } from 'vitest';
import { seededRandom } from '#basics/seeded-random.ts';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { readWhole } from '#features/bucket/service/read-whole.ts';
import { newBackupFolder } from '#features/stream/service/snapshot/new-backup-folder.ts';
import { restoreSnapshot } from '#features/stream/service/snapshot/restore-snapshot.ts';
import { takeSnapshot } from '#features/stream/service/snapshot/take-snapshot.ts';
import { AccountSession } from '#platform/nats/account-session.ts';
import { readBatch } from './direct-get.ts';
import { readWholeRange } from './range/read-range.ts';
import { requireWhole } from './range/require-whole.ts';
import { scanRange } from './search/scan.ts';
import { openLossyProxy, type Answer, type Fate } from './testing/lossy-proxy.ts';

const COUNT = 2_400;
const server = forAllTests(() => ConfiguredServer.start(''));
const proxy = forAllTests(() => openLossyProxy(server.clientPort));
const oracle = forAllTests(async () => {
  const client = await server.connect();
  const manager = await jetstreamManager(client, { timeout: 120_000 });
  await manager.streams.add({ name: 'S', subjects: ['s.*'], allow_direct: true });
  const random = seededRandom(1);
  const noise = () => Buffer.from(Array.from({ length: 300 }, () => random() * 256));
  // All timeouts start at once, so the last ack has only what the others leave.
  const js = jetstream(client, { timeout: 120_000 });
  await Promise.all(Array.from({ length: COUNT }, (_, i) => js.publish(`s.${i % 5}`, noise())));
  await manager.streams.purge('S', { filter: 's.3' });
  for (const seq of [1, 2, 1_001, COUNT]) await manager.streams.deleteMessage('S', seq, false);
  return client;
});
const account = forAllTests(async () => {
  const session = new AccountSession({
    servers: [{ node: 'n1', address: `127.0.0.1:${proxy.port}` }],
    login: NO_LOGIN,
  });
  await until('the session is connected', () => session.isWhole);
  return session;
});
afterAll(() => account.close());
afterEach(() => void Object.assign(proxy, { fateOf: () => 'pass', harmed: 0 }));

/** The sequences that the official client reads, without the proxy. */
async function stored(filter: string | null, stream = 'S'): Promise<number[]> {
  const consumer = await jetstream(oracle).consumers.get(stream, { filter_subjects: filter ?? '>' });
  const seqs: number[] = [];
  for await (const { seq, info } of await consumer.consume()) if (seqs.push(seq) && info.pending === 0) break;
  return seqs;
}

const isBatched = ({ head }: Answer) => head.includes('Nats-Last-Sequence');

/** Gives a fate to the answers with these numbers, counted from 1 among those that `counts` selects. */
function harm(fate: Fate, numbers: number[], counts: (answer: Answer) => boolean = isBatched): void {
  let number = 0;
  proxy.fateOf = (answer) => (counts(answer) && numbers.includes((number += 1)) ? fate : 'pass');
}

/** Drops or delays about one message in 200. End markers pass, because their loss costs a timeout. */
function harmAtRandom(seed: number): void {
  const random = seededRandom(seed);
  proxy.fateOf = (answer) => {
    const roll = isBatched(answer) && answer.bytes > 0 ? random() : 1;
    return roll < 0.003 ? 'drop' : roll < 0.005 ? 'delay' : 'pass';
  };
}

const places = { first: [1], middle: [4], last: [8], 'end marker': [9], 'whole batch': [1, 2, 3, 4, 5, 6, 7, 8, 9] };
const cases = Object.entries(places).flatMap(([place, numbers]) =>
  (['drop', 'delay'] as const).map((fate) => ({ place, numbers, fate })),
);

test.each(cases)('a batch is whole after a $fate of its $place', async ({ numbers, fate }) => {
  const filter = fate === 'drop' ? 's.1' : '>';
  const expected = (await stored(filter)).slice(0, 8);
  harm(fate, numbers);

  const { messages } = await readBatch(account, 'S', { seq: 1, next_by_subj: filter }, { count: 8, silenceMs: 500 });

  expect(messages.map(({ seq }) => seq)).toEqual(expected);
  expect(proxy.harmed).toBe(numbers.length);
});

test('a read that always loses the same message says so', async () => {
  proxy.fateOf = ({ head }) => (head.includes('Nats-Sequence: 7\r') ? 'drop' : 'pass');

  await expect(readBatch(account, 'S', { seq: 1 }, { count: 20 })).rejects.toMatchObject({ code: 'read-incomplete' });
});

test.each([null, 's.2'])('export and copy read every message once, with the filter %s', async (subject) => {
  harmAtRandom(2);

  const batches = await Array.fromAsync(readWholeRange(account, { stream: 'S', subject, from: 1, to: COUNT }));

  expect(batches.flat().map(({ seq }) => seq)).toEqual(await stored(subject));
  expect(proxy.harmed).toBeGreaterThan(0);
});

test.each([null, 's.2'])('a search checks every message once, with the filter %s', async (filter) => {
  const range = { stream: 'S', subject: filter, from: 1, to: COUNT, allowDirect: true, begun: { from: 1, scanned: 0 } };
  const found: number[] = [];
  const notify = ({ rows }: { rows: { seq: number }[] }) => found.push(...rows.map(({ seq }) => seq));
  harmAtRandom(3);

  await scanRange(account, range, {
    mayMatch: () => true,
    judge: () => 'match',
    maxRows: COUNT,
    notify,
    signal: new AbortController().signal,
  });

  expect(found).toEqual(await stored(filter));
  expect(proxy.harmed).toBeGreaterThan(0);
});

test.each([null, 's.2'])('a read of fewer messages than the stream has fails, with the filter %s', async (subject) => {
  const { length } = await stored(subject);

  await expect(requireWhole(account, { stream: 'S', subject, from: 1, to: COUNT }, length - 1)).rejects.toMatchObject({
    code: 'read-incomplete',
    details: { counts: { read: length - 1, stored: length } },
  });
});

test.each([[[1]], [[3, 5]], [[8]]])('a list of keys has the newest value of each after a loss of %j', async (lost) => {
  const bucket = await new Kvm(oracle).create(`lost${lost.join('')}`, { history: 5 });
  const newest = new Map<string, number>();
  for (const key of 'abcdefghfeh'.split('')) newest.set(key, await bucket.put(key, 'x'));
  const stream = (await bucket.status()).streamInfo.config.name;
  const read: number[] = [];
  harm('drop', lost, ({ head }) => head.includes('$JS.ACK.'));

  const options = { account: () => account, stream, filter: '>', from: 'last-per-subject', headersOnly: true } as const;
  await readWhole(options, ({ seq }) => void read.push(seq));

  expect(read).toEqual([...newest.values()].toSorted((a, b) => a - b));
  expect(proxy.harmed).toBe(lost.length);
});

test.each([
  ['drop', 1],
  ['drop', 3],
  ['delay', 2],
  ['drop', 'last'],
  ['delay', 'last'],
] as const)('a backup is whole after a %s of its chunk %s', async (fate, number) => {
  const dir = await mkdtemp(join(tmpdir(), 'jetlab-backup-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  const isChunk = ({ head, bytes }: Answer) => bytes > 5_000 && head.includes('SNAPSHOT.ACK') === (number !== 'last');
  harm(fate, [number === 'last' ? 1 : number], isChunk);

  await takeSnapshot(account, 'S', { into: await newBackupFolder(dir), consumers: false });

  expect(proxy.harmed).toBe(1);
  const { stream } = await restoreSnapshot(account, dir, { as: `S_${fate}_${number}` });
  expect(await stored(null, stream)).toEqual(await stored(null));
});
