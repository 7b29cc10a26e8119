import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { EXIT } from './exit-codes.ts';
import { CliLab } from './testing/run-cli.ts';

test('after all servers have crashed, no list is empty, and up starts them again', async () => {
  await using lab = await CliLab.up();
  await lab.json('stream', 'add', 'KEPT', '--subjects', 'kept', '--replicas', '3');
  const runFile = readFileSync(join(lab.workspace, 'lab', 'broker-host.json'), 'utf8');

  process.kill((JSON.parse(runFile) as { brokerHost: { pid: number } }).brokerHost.pid, 'SIGKILL');
  await until('the lab has failed', async () => (await lab.run('status')).out.includes('has ended'));

  for (const words of [['streams'], ['consumers'], ['groups'], ['kv', 'ls'], ['obj', 'ls']])
    expect(await lab.run(...words), words.join(' ')).toMatchObject({ code: EXIT.noLab, out: '' });
  expect(await lab.run('up', '--detach')).toMatchObject({ code: 0 });
  await until('the stream is listed', async () => (await lab.run('streams')).out.includes('KEPT'));
  expect((await lab.run('up', '--detach')).err).toContain('already running');
});
