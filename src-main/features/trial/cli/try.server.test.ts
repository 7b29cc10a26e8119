import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { WatchedProgram } from '#broker/observe/program/model/program.ts';
import { until } from '#broker/testing/index.ts';
import { ASKED, type CliLab } from '#cli/testing/run-cli.ts';
import { linkProject } from '#platform/workspace/project-folder.ts';
import { accusations, commandOf, programsLab, tryProgram } from './testing/programs.ts';

/* To run all fifteen example programs through the default situations, use `npm test -- long trials`. */

let lab: CliLab;
beforeAll(async () => void (lab = await programsLab()));
afterAll(() => lab[Symbol.asyncDispose]());

test('names the message that a careless publisher stores twice, in the terminal and in both files', async () => {
  const [junit, page] = [join(lab.workspace, 'junit.xml'), join(lab.workspace, 'report.html')];

  const { code, out } = await lab.run(
    'try',
    '--only',
    'ack-lost,redelivery',
    '--junit',
    junit,
    '--report',
    page,
    '--',
    ...commandOf('retry-without-id.ts'),
  );

  const [, first = '', second = ''] = /LAB_ORDERS has it as #(\d+) and #(\d+)\./.exec(out) ?? [];
  const nc = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const { streams } = await jetstreamManager(nc, { timeout: 60_000 });
  const bodies = await Promise.all(
    [first, second].map(async (seq) => (await streams.getMessage('LAB_ORDERS', { seq: Number(seq) }))?.string()),
  );
  await nc.close();
  expect([code, ...bodies]).toEqual([10, expect.stringContaining('"id"'), bodies[0]]);
  expect(out).toMatch(/ack-lost +FAIL +yes .* 0 +1 +– +0/);
  expect(out).toContain('{ msgID: order.id }');
  expect(readFileSync(junit, 'utf8')).toMatch(
    /tests="3" failures="1".*<failure message="retry-without-id stored 1 message twice".*<skipped/s,
  );
  expect(readFileSync(page, 'utf8')).toContain('retry-without-id failed 1 of 2 situations.');
});

test('feeds a worker, and finds the work that a crash loses', async () => {
  await lab.json('stream', 'purge', 'LAB_ORDERS', '--confirm', 'LAB_ORDERS');

  const report = await tryProgram(lab, '--only', 'crash,redelivery', '--', ...commandOf('ack-before-work.ts'));

  expect(accusations(report)).toEqual(['crash: ack-before-work']);
  expect(report).toMatchObject({ code: 10, fed: ['lab.orders.>'] });
});

test('shows a program that runs, trips it by its name, and takes what a project allows', async () => {
  const [node, file] = commandOf('retry-without-id.ts');
  const child = spawn(node, [file], { env: { NATS_URL: `nats://127.0.0.1:${lab.firstPort}` } });
  using _ = { [Symbol.dispose]: () => void child.kill() };
  const isAtWork = async () => (await lab.json<WatchedProgram[]>('programs')).find(({ total }) => total.answered > 0);
  expect(await until('the program is listed', isAtWork, ASKED)).toMatchObject({
    name: 'retry-without-id',
    language: 'nats.js',
  });
  const following = lab.start('programs', '--follow');
  await following.waitForOutput('retry-without-id');

  const { out } = await lab.run('fault', 'add', 'program.lose-ack', 'retry-without-id');
  expect(out).toMatch(/dropped the ack of the stream for lab\.orders\.new \(LAB_ORDERS #\d+, no Nats-Msg-Id/);
  await following.waitForOutput(/had no ack for .* stored twice, because it had no Nats-Msg-Id/);
  following.interrupt();

  writeFileSync(
    join(lab.workspace, 'jetlab.yaml'),
    'jetlab: project\ntry: { allow: [twice], situations: [ack-lost, crash] }\n',
  );
  linkProject(lab.workspace, join(lab.workspace, 'jetlab.yaml'));
  const report = await tryProgram(lab, '--client', 'retry-without-id');
  expect(report).toMatchObject({
    code: 0,
    situations: [{}, { outcome: 'pass', verdict: { storedTwice: 1 } }, { id: 'crash', outcome: 'skipped' }],
  });
  expect((await lab.run('try', '--only', 'ack-lost', '--client', 'retry-without-id')).out).toContain(
    'stored 1 message twice. The first is on lab.orders.new. This is allowed.',
  );
});

test('leaves no fault and no process after Ctrl C', async () => {
  const trial = lab.start('try', '--json', '--only', 'jetstream-gone', '--', ...commandOf('careful-publisher.ts'));
  const faults = () => lab.json<unknown[]>('fault', 'list');
  await until('the fault is set', async () => (await faults()).length > 0, ASKED);

  trial.interrupt();

  expect(await trial.ended()).toMatchObject({ code: 130, out: '' });
  expect(await faults()).toEqual([]);
  await until('no program is connected', async () => (await lab.json<unknown[]>('programs')).length === 0, ASKED);
});

test.each([
  { args: [], code: 2, says: 'write the command of the program after --' },
  { args: ['--only', 'flood', '--', 'true'], code: 2, says: 'There is no "flood"' },
  { args: ['--payload', '{{nothing}}', '--', 'true'], code: 2, says: 'nothing' },
  { args: ['--client', 'nobody'], code: 1, says: 'No program with the name nobody' },
  { args: ['--', 'no-such-program'], code: 1, says: 'there is no program no-such-program' },
  {
    args: ['--', process.execPath, '-e', 'throw new Error("nats://me:secret@host")'],
    code: 1,
    says: 'It printed: Error: nats://…@host',
  },
])('refuses $args', async ({ args, code, says }) => {
  expect(await lab.run('try', ...args)).toMatchObject({ code, err: expect.stringContaining(says) });
});
