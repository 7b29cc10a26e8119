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

test('a duration that Jetlab reads differently now is named, and changes no stream that has the earlier value', async () => {
  const keep = (age: string) =>
    `name: KEEP, subjects: [keep.>], num_replicas: 3, max_age: '${age}', duplicate_window: 1s`;
  const bothReadings = expect.stringMatching(/0,100m is 6s.* 1h40m/);
  await design('apply', keep('100m'));

  expect(await design('lint', keep('0,100m'))).toMatchObject({ code: 0, out: bothReadings });
  expect(await design('apply', keep('0,100m'))).toMatchObject({ code: 1, out: bothReadings });
  expect((await configOf('KEEP')).max_age).toBe(6_000e9);

  expect((await design('apply', keep('6s'))).code).toBe(0);
  expect((await design('apply', keep('0,100m'))).code).toBe(0);
  expect((await configOf('KEEP')).max_age).toBe(6e9);
});

test('the same holds for a list of a consumer', async () => {
  const apply = (wait: string) =>
    design(
      'apply',
      'name: JOBS, subjects: [jobs]',
      `consumers: [{ stream: JOBS, durable_name: w, backoff: [1s, '${wait}'] }]`,
    );

  expect((await apply('500s')).code).toBe(0);
  expect(await apply('0,500s')).toMatchObject({ code: 1, out: expect.stringContaining('backoff 0,500s is 500ms') });
});

test('a lower max_age takes along the duplicate window that the design does not set', async () => {
  await design('apply', 'name: S, subjects: [s.>], max_age: 1h');

  expect((await design('apply', 'name: S, subjects: [s.>], max_age: 30s')).code).toBe(0);
  expect(await configOf('S')).toMatchObject({ max_age: 30e9, duplicate_window: 30e9 });
});
