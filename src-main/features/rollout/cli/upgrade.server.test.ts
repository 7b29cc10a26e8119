import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, onTestFinished, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { CliLab } from '#cli/testing/run-cli.ts';

const lab = forAllTests(() => CliLab.up());

function design(command: string, stream: string, more = '') {
  const file = join(lab.workspace, 'design.yaml');
  writeFileSync(file, `version: 1\nname: k\nstreams:\n  - { ${stream} }\n${more}`);
  return lab.run('design', command, file);
}

async function configOf(stream: string) {
  const connection = await connect({ port: lab.firstPort });
  onTestFinished(() => connection.close());
  return (await (await jetstreamManager(connection)).streams.info(stream)).config;
}

test('a lower max_age takes along the duplicate window that the design does not set', async () => {
  await design('apply', 'name: S, subjects: [s.>], max_age: 1h');

  expect((await design('apply', 'name: S, subjects: [s.>], max_age: 30s')).code).toBe(0);
  expect(await configOf('S')).toMatchObject({ max_age: 30e9, duplicate_window: 30e9 });
});
