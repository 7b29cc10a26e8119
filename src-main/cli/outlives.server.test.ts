import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { jetstream } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readRunFile } from '#broker/cluster/host/run-file.ts';
import { until } from '#broker/testing/index.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { ASKED, CliLab } from './testing/run-cli.ts';

let lab: CliLab;
beforeAll(async () => {
  lab = await CliLab.make();
  const bug = join(lab.workspace, 'bug.mjs');
  const failure = 'new Error(`a bug in ${process.pid}`)';
  writeFileSync(bug, `process.on('SIGUSR2', () => { Promise.reject(${failure}); throw ${failure}; });`);
  await lab.shell(`NODE_OPTIONS=--import=${pathToFileURL(bug).href} jetlab up --detach`);
  await lab.json('stream', 'add', 'ORDERS', '--subjects', 'orders.>', '--storage', 'memory');
  await lab.json('pub', 'orders.placed', 'one');
});
afterAll(() => lab[Symbol.asyncDispose]());

const hasItsMessage = async () => expect((await lab.run('messages', 'ORDERS')).out).toContain('one');

test.skipIf(process.platform === 'win32').for(['parent', 'brokerHost'] as const)(
  'an error that nothing handles in the %s is logged and shown, and the lab runs on',
  async (which) => {
    const files = workspaceFiles(lab.workspace);
    const found = readRunFile(files.brokerHostFile);
    if (found.at !== 'found') throw new Error('The lab does not run');
    const { pid } = found.run[which];

    process.kill(pid, 'SIGUSR2');

    await until('the status shows it', async () => (await lab.run('status')).out.includes(`a bug in ${pid}`), ASKED);
    expect(readFileSync(files.hostLog, 'utf8')).toContain(`a bug in ${pid}`);
    await hasItsMessage();
  },
);

test('design discover prints what it has heard, and says that this was not saved', async () => {
  mkdirSync(join(lab.workspace, 'traffic.json'));

  const answer = await lab.run('design', 'discover', '--for', '1s');

  expect(answer).toMatchObject({
    code: 0,
    out: 'Jetlab heard no message.\n',
    err: expect.stringContaining('not saved'),
  });
  await hasItsMessage();
});

test('again waits for a late pull, and after Ctrl C it delivers nothing', async () => {
  await lab.json('consumer', 'add', 'ORDERS', 'billing');
  await using client = await connect({ port: lab.firstPort, name: 'billing' });
  const consumer = await jetstream(client).consumers.get('ORDERS', 'billing');
  await (await consumer.next())?.ackAck();

  const cancelled = lab.start('again', 'billing', 'ORDERS', '1');
  await cancelled.waitForOutput('Waiting for billing');
  cancelled.interrupt();
  expect((await cancelled.ended()).code).toBe(130);
  await lab.json('calls', 'billing');
  expect(await consumer.next({ expires: 1_000 })).toBeNull();

  const waiting = lab.start('again', 'billing', 'ORDERS', '1');
  const startedAt = performance.now();
  await until('the time for other requests is over', () => performance.now() - startedAt > 12_000);
  expect((await consumer.next())?.string()).toBe('one');
  expect((await waiting.ended()).code).toBe(0);
});
