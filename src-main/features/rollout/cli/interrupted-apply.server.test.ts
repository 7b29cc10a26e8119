import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';

async function streamNames(port: number): Promise<string[]> {
  const connection = await connect({ port });
  try {
    return await (await jetstreamManager(connection)).streams.names().next();
  } finally {
    await connection.close();
  }
}

test('an apply whose host is killed is in the history, and can be taken back', async () => {
  await using lab = await CliLab.up();
  await lab.json('stream', 'add', 'MINE', '--subjects', 'mine');
  const file = join(lab.workspace, 'many.yaml');
  const streams = Array.from({ length: 200 }, (_, i) => `  - { name: S${i}, subjects: [s${i}], num_replicas: 3 }`);
  writeFileSync(file, ['version: 1', 'name: many', 'streams:', ...streams].join('\n'));
  const { pid } = JSON.parse(readFileSync(join(lab.workspace, 'run.json'), 'utf8')) as { pid: number };

  const apply = lab.start('design', 'apply', file);
  await until('some streams exist', async () => (await streamNames(lab.firstPort)).length > 3);
  process.kill(pid, 'SIGKILL');
  await apply.ended();
  await until('the servers have ended', () =>
    streamNames(lab.firstPort).then(
      () => false,
      () => true,
    ),
  );
  await lab.run('up', '--detach');

  expect((await lab.run('design', 'history')).out).toMatch(/ interrupted +200 steps +Design many$/m);
  await lab.json('design', 'undo');
  expect(await streamNames(lab.firstPort)).toEqual(['MINE']);
});
