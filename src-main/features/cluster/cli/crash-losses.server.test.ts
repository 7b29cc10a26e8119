import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { connectControl } from '#platform/control/connect-control.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { readRunFile } from '#platform/workspace/run-file.ts';
import { isAlive } from './processes.ts';

async function killAndStart(lab: CliLab): Promise<string> {
  const pid = readRunFile(workspaceFiles(lab.workspace).runFile)?.pid ?? Number.NaN;
  process.kill(pid, 'SIGKILL');
  await until('the host has ended', () => !isAlive(pid));
  return (await lab.run('up', '--detach')).out;
}

test('`up` names the emptied streams and buckets of each account after a crash, and not after `down`', async () => {
  await using lab = await CliLab.up();
  const accounts = [{ name: 'LAB' }, { name: 'SHOP', users: [{ name: 'shop', password: 'shop' }] }];
  await lab.shell(`echo '${JSON.stringify({ mode: 'users', encryption: 'none', accounts })}' | jetlab access write -`);
  await lab.json('stream', 'add', 'ORDERS', '--subjects', 'orders');
  await lab.json('kv', 'add', 'locks', '--storage', 'memory');
  const client = await connect({ port: lab.firstPort, user: 'shop', pass: 'shop' });
  await (await jetstreamManager(client)).streams.add({ name: 'CARTS', storage: 'memory', num_replicas: 3 });
  await client.request('CARTS', 'one');
  await client.close();

  expect(await killAndStart(lab)).toContain('survive that. Empty now: CARTS of the account SHOP, KV_locks.\n');

  await lab.run('down');
  expect((await lab.run('up', '--detach')).out).not.toContain('unexpectedly');
});

test('`up` names all streams of an ephemeral lab after a crash', async () => {
  await using lab = await CliLab.up('--ephemeral');
  await lab.json('stream', 'add', 'ORDERS', '--subjects', 'orders');
  await lab.json('streams');

  expect(await killAndStart(lab)).toContain('The streams of an ephemeral lab do not survive that. Gone: ORDERS.');
});

test('`status` names the emptied streams when all servers have crashed beside a running host', async () => {
  await using lab = await CliLab.up();
  await lab.json('stream', 'add', 'CARTS', '--subjects', 'carts', '--storage', 'memory', '--replicas', '3');
  await lab.json('pub', 'carts', 'one');
  const control = await connectControl(lab.workspace, { as: 'cli' });
  const { nodes } = await new Promise<LabSnapshot>((resolve) => control.watch('lab.snapshot', null, resolve));
  control.close();

  for (const { state } of nodes) if ('pid' in state) process.kill(state.pid, 'SIGKILL');

  await expect
    .poll(async () => (await lab.run('status')).out, { timeout: 90_000, interval: 500 })
    .toContain('Empty now: CARTS.');
});
