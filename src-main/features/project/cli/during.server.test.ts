import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { CliLab } from '#cli/testing/run-cli.ts';

const lab = forAllTests(async () => {
  const cli = await CliLab.up();
  await cli.json('stream', 'add', 'NOTES', '--subjects', 'notes', '--storage', 'memory', '--replicas', '1');
  await cli.json('pub', 'notes', 'one');
  const file = join(cli.workspace, 'note.yaml');
  writeFileSync(file, 'jetlab: request\nsubject: notes\ntimeout: 1s\n');
  const during = (...words: string[]) => cli.run('request', 'run', file, '--during', ...words);
  return {
    cli,
    during,
    report: join(cli.workspace, 'report.xml'),
    [Symbol.asyncDispose]: () => cli[Symbol.asyncDispose](),
  };
});

test('an experiment with one replica hits the stream of the requests, and names what it empties', async () => {
  expect(await lab.during('r1-kill')).toMatchObject({
    code: 1,
    out: '',
    err: expect.stringContaining('--confirm stop'),
  });
  const { out, err } = await lab.during('r1-kill', '--junit', lab.report, '--confirm', 'stop');

  expect(err).toContain('NOTES (1 message)');
  expect(out).toMatch(/A fault hit n\d, the leader of NOTES/);
  expect(readFileSync(lab.report, 'utf8')).toMatch(/A fault hit n\d, the leader of NOTES/);
}, 120_000);

test('an experiment that wipes a node runs only with its name', async () => {
  const name = 'Wipe a replica and let it refill';

  expect(await lab.during('wipe-replica')).toMatchObject({
    code: 1,
    err: expect.stringContaining(`--confirm "${name}"`),
  });
  expect((await lab.during('wipe-replica', '--confirm', name)).out).toContain(`“${name}” ended`);
}, 120_000);

test('a subject that is known only when it is sent leads to its stream', async () => {
  const { cli } = lab;
  await cli.json('stream', 'add', 'JOBS', '--subjects', 'jobs.eu.*', '--replicas', '3');
  const file = join(cli.workspace, 'job.yaml');
  const ask = '{subject: $JS.API.STREAM.INFO.ROUTES, how: request, keep: {to: answer.config.description}}';
  await cli.json('stream', 'add', 'ROUTES', '--subjects', 'routes', '--description', 'jobs.eu.1');
  writeFileSync(file, `jetlab: request\nsteps:\n- ${ask}\n- {subject: '{{to}}', timeout: 1s}\n`);

  const { out } = await cli.run('request', 'run', file, '--during', 'r1-kill', '--confirm', 'stop');

  expect(out.match(/(?<=A fault hit n\d, the leader of )\w+/g)).toEqual(['JOBS']);
}, 120_000);

const STEP_DOWN = `name: Step down
hypothesis: Another node takes over
stream: { name: EXP_S, subjects: [exp.s.>], num_replicas: 3 }
publishers: [{ name: web, subjects: [exp.s.o], rate: 20 }]
steps:
  - { do: wait, for: steady, within: 30s }
  - { do: inject, id: k, fault: { kind: leader.step-down, group: stream/EXP_S } }
  - { do: pause, for: 4s }
`;

test('the step-down of another stream is no hit', async () => {
  const file = join(lab.cli.workspace, 'step-down.yaml');
  writeFileSync(file, STEP_DOWN);

  const { out } = await lab.during(file);

  expect(out).toContain('stepdown');
  expect(out).toContain('No fault hit the leader of NOTES');
}, 180_000);

test('a delay on a client link delays the requests', async () => {
  const file = join(lab.cli.workspace, 'delay.yaml');
  const fault = 'kind: link.latency, ms: 600, link: { client: { by: node, node: n2 } }';
  writeFileSync(file, STEP_DOWN.replace('kind: leader.step-down, group: stream/EXP_S', fault));

  const { code, out } = await lab.during(file);

  expect(out).toContain('A fault hit the client link of n2');
  expect([code, out]).toEqual([1, expect.stringContaining('No ack came in time')]);
}, 120_000);

test('requests to a stream with one replica fail while its node is stopped', async () => {
  const { cli } = lab;
  await cli.json('stream', 'add', 'SINGLE', '--subjects', 'single', '--replicas', '1');
  const file = join(cli.workspace, 'single.yaml');
  writeFileSync(file, 'jetlab: request\nsubject: single\ntimeout: 500ms\n');

  const { code, out } = await cli.run('request', 'run', file, '--during', 'graceful-stop', '--confirm', 'stop');

  expect(out).toContain('The longest round of requests took');
  expect([code, out]).toEqual([1, expect.stringContaining('not as expected')]);
}, 120_000);
