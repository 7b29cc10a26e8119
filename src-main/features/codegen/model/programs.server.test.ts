import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { hasPython } from '#broker/testing/has-python.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { consumerCode } from './config/index.ts';
import { connectionHelp } from './connection-snippets.ts';
import { NO_LOGIN_HELP } from './login/login-help.ts';

const run = promisify(execFile);
const root = fileURLToPath(new URL('../../../../', import.meta.url));
const compiler = join(root, 'node_modules/typescript/bin/tsc');
const compilerOptions = '--noEmit --strict --target es2024 --module nodenext --skipLibCheck --types node'.split(' ');
/** An election takes 4 to 9 s, and longer on a busy machine. */
const ELECTION_WAIT = { withinMs: 90_000 };

const lab = forAllTests(() => startTestCluster());
const connection = forAllTests(() => lab.connect());
const manager = forAllTests(() => jetstreamManager(connection));
const client = forAllTests(() => jetstream(connection));
let dir: string;

beforeAll(async () => {
  // Create a folder in which the generated programs can import the installed packages, as in an application.
  dir = await mkdtemp(join(tmpdir(), 'jetlab-programs-'));
  await symlink(join(root, 'node_modules'), join(dir, 'node_modules'), 'junction');
  await writeFile(join(dir, 'package.json'), '{ "type": "module" }');
});

afterAll(() => rm(dir, { recursive: true, force: true }));

async function saved(name: string, code: string): Promise<string> {
  await writeFile(join(dir, name), code);
  return join(dir, name);
}

const sample = (language: string): string =>
  connectionHelp(lab.urls).snippets.find((each) => each.language === language)?.code ?? '';

test('the TypeScript sample compiles, reports a missing stream, publishes and receives', async () => {
  const file = await saved('orders.ts', sample('TypeScript'));
  await run(process.execPath, [compiler, ...compilerOptions, file], { cwd: dir });
  const program = () => run(process.execPath, [file], { timeout: 60_000 });

  expect((await program()).stdout).toContain('There is no stream ORDERS yet.');
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  const { stdout } = await program();

  expect(stdout).toContain('stored in ORDERS as 1');
  expect(stdout).toContain('received orders.created: {"id":1}');
});

const LANGUAGES = [
  { language: 'TypeScript', id: 'typescript', command: process.execPath, extension: 'ts', isHere: true },
  { language: 'Python', id: 'python', command: 'python3', extension: 'py', isHere: hasPython('nats.js') },
] as const;

describe.each(LANGUAGES)('while the leader is killed, in $language', ({ language, id, command, extension, isHere }) => {
  test.skipIf(!isHere)('the sample stores its message once', async () => {
    const before = await manager.streams.info('ORDERS');
    const leader = before.cluster?.leader ?? '';
    const file = await saved(`sample.${extension}`, sample(language));

    await lab.kill(leader);
    const { stdout } = await run(command, [file], { timeout: ELECTION_WAIT.withinMs });

    expect(stdout).toContain(`stored in ORDERS as ${before.state.last_seq + 1}`);
    await lab.cluster.startNode(leader, null);
    await lab.waitForState(leader, 'ready');
  });

  test.skipIf(!isHere || process.platform === 'win32')('a worker keeps receiving and exits on SIGINT', async () => {
    const name = `workers-${id}`;
    const config = { durable_name: name, ack_policy: 'explicit', deliver_policy: 'new', num_replicas: 3 } as const;
    const file = await saved(
      `worker.${extension}`,
      consumerCode('ORDERS', config, id, { servers: lab.urls, login: NO_LOGIN_HELP }).text,
    );
    const worker = spawn(command, [file], { env: { ...process.env, PYTHONUNBUFFERED: '1' } });
    const ended = once(worker, 'exit');
    let said = '';
    for (const output of [worker.stdout, worker.stderr]) output.on('data', (text) => (said += String(text)));
    const consumer = () => manager.consumers.info('ORDERS', name).catch(() => null);
    const waitOptions = { ...ELECTION_WAIT, lastSeen: () => said };
    const pulled = await until(
      'the worker pulls',
      async () => ((await consumer())?.num_waiting ? consumer() : null),
      waitOptions,
    );
    const leader = pulled.cluster?.leader ?? '';

    await lab.kill(leader);
    const publish = () => client.publish('orders.late', 'hello', { msgID: name }).catch(() => null);
    await until('the message is stored', publish, waitOptions);
    await until('the worker has it', () => said.includes('orders.late hello'), waitOptions);
    worker.kill('SIGINT');

    expect((await ended)[0], said).toBe(0);
    await until('it is acked', async () => (await consumer())?.num_ack_pending === 0, waitOptions);
    await lab.cluster.startNode(leader, null);
    await lab.waitForState(leader, 'ready');
  });
});
