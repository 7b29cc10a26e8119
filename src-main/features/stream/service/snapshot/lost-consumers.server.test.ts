import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer, oldServerProgram, until } from '#broker/testing/index.ts';
import { AccountSession } from '#platform/nats/account-session.ts';
import { createConsumer, listConsumers, removeConsumer } from '../consumer-requests.ts';
import { createStream } from '../create-stream.ts';
import { readStream } from '../read-stream.ts';
import { archivedConsumers } from './archived-consumers.ts';
import { newBackupFolder } from './new-backup-folder.ts';
import { restoreSnapshot } from './restore-snapshot.ts';
import { takeSnapshot } from './take-snapshot.ts';

const old = await oldServerProgram();
// Use a single server: a cluster would assign a restored consumer again if the test deleted it right after the restore.
const server = forAllTests(() => ConfiguredServer.start(''));
const account = forAllTests(() => openSession(server));
afterAll(() => account.close());
const DURABLES = ['billing', 'l'.repeat(120)];

afterEach(() => void vi.restoreAllMocks());

async function openSession({ clientPort }: ConfiguredServer): Promise<AccountSession> {
  const session = new AccountSession({
    servers: [{ node: 'n1', address: `127.0.0.1:${clientPort}` }],
    login: NO_LOGIN,
  });
  await until('the session is connected', () => session.isWhole);
  return session;
}

const store = (at: AccountSession, subject: string) =>
  until('a message is stored', () => at.pick('a message').request(subject, 'x', { timeout: 20_000 }));

/**
 * Creates a stream with two durable consumers and one that expires, backs it up, and deletes the stream. Returns the
 * backup's folder.
 */
async function backupOf(at: AccountSession, name: string, consumers = true): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), 'jetlab-backup-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  await createStream(at, { name, subjects: [name] }, null);
  await store(at, name);
  for (const durable_name of DURABLES) await createConsumer(at, name, { durable_name, ack_policy: 'explicit' });
  await createConsumer(at, name, { name: 'brief', ack_policy: 'explicit', inactive_threshold: 50e9 });
  const into = await newBackupFolder(join(dir, name));
  await takeSnapshot(at, name, { into, consumers });
  await at.api.deleteStream(name, { request: 'the deletion' });
  return into.folder;
}

/**
 * Makes the next restore lose a consumer: deletes it just before Jetlab lists the consumers, as the server's cleanup of
 * orphaned consumers can.
 */
function loseConsumer(stream: string, then?: () => Promise<unknown>): void {
  const consumerNames = account.api.consumerNames.bind(account.api);
  vi.spyOn(account.api, 'consumerNames').mockImplementationOnce(async (...request) => {
    await removeConsumer(account, { stream, name: 'billing' });
    await then?.();
    return consumerNames(...request);
  });
}

test('a restore that loses a consumer is repeated', async () => {
  const folder = await backupOf(account, 'AGAIN');
  loseConsumer('AGAIN');

  // Delays the first upload, so that the stream is created well after the server has accepted the restore.
  const restoreStream = account.api.restoreStream.bind(account.api);
  vi.spyOn(account.api, 'restoreStream').mockImplementationOnce(async (...request) => {
    const begun = await restoreStream(...request);
    const streamNames = account.api.streamNames.bind(account.api);
    vi.spyOn(account.api, 'streamNames').mockImplementationOnce((...asked) =>
      delay(500).then(() => streamNames(...asked)),
    );
    return begun;
  });

  expect(await restoreSnapshot(account, folder)).toEqual({ stream: 'AGAIN', messages: 1 });
  expect(await listConsumers(account, 'AGAIN', 'NAMES')).toEqual(expect.arrayContaining(DURABLES));
});

test('a restore names the lost consumer, and keeps the stream if it has got new messages', async () => {
  const folder = await backupOf(account, 'USED');
  loseConsumer('USED', () => store(account, 'USED'));

  await expect(restoreSnapshot(account, folder)).rejects.toMatchObject({
    code: 'restore-lacks-consumers',
    message: expect.stringContaining('billing'),
  });
  expect((await readStream(account, 'USED')).state.messages).toBe(2);
});

test('a backup that was taken without consumers is restored without them', async () => {
  const folder = await backupOf(account, 'BARE', false);

  expect(await restoreSnapshot(account, folder)).toEqual({ stream: 'BARE', messages: 1 });
  expect(await listConsumers(account, 'BARE', 'NAMES')).toEqual([]);
});

test.runIf('path' in old)('finds the consumers in the tar archive of an old server', async () => {
  await using oldServer = await ConfiguredServer.start('', 'path' in old ? old.path : undefined);
  const session = await openSession(oldServer);
  onTestFinished(() => session.close());

  expect((await archivedConsumers(await backupOf(session, 'OLD'))).lasting.toSorted()).toEqual(DURABLES);
});
