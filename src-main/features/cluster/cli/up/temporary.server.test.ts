import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { testServerProgram, until } from '#broker/testing/index.ts';

const ENTRY = join(import.meta.dirname, '../../../../../out/main/cli.js');

let temp: string;
beforeAll(async () => void (temp = await mkdtemp(join(tmpdir(), 'jetlab-temporary-'))));
afterAll(() => rm(temp, { recursive: true, force: true, maxRetries: 5 }));

function jetlab(args: string[], input: 'pipe' | 'ignore' = 'ignore') {
  const usual = join(temp, 'usual-workspace');
  const folders = { TMPDIR: temp, TEMP: temp, TMP: temp, JETLAB_WORKSPACE: usual };
  const env = { ...process.env, ...folders, JETLAB_NATS_SERVER: testServerProgram().path };
  const child = spawn(process.execPath, [ENTRY, ...args], { env, stdio: [input, 'pipe', 'pipe'] });
  const reported = { out: '', err: '' };
  child.stdout?.on('data', (chunk: Buffer) => (reported.out += chunk.toString()));
  child.stderr?.on('data', (chunk: Buffer) => (reported.err += chunk.toString()));
  const ended = once(child, 'close').then(([code]) => code as number | null);
  return { child, output: reported, ended };
}

interface Ready {
  urls: string[];
  nodes: { name: string; url: string; monitorUrl: string }[];
  workspace: string;
}

test.each([
  ['standard input closes', 'pipe'],
  ['it gets a signal', 'ignore'],
] as const)('a temporary lab tells where it is in one line and is gone when %s', async (_, input) => {
  const up = jetlab(['up', '--temporary', '--ephemeral', '--port-base', 'auto', '--json'], input);
  await until('the first line', () => up.output.out.includes('\n'), { lastSeen: () => up.output.err });
  const { ready } = JSON.parse(up.output.out) as { ready: Ready };

  expect(ready.nodes.map(({ url }) => url)).toEqual(ready.urls);
  expect((await fetch(`${ready.nodes[0]?.monitorUrl}/varz`)).status).toBe(200);
  const killed = jetlab(['kill', 'n2', '--workspace', ready.workspace]);
  expect(await killed.ended, killed.output.err).toBe(0);
  await (await connect({ servers: ready.urls })).close();

  if (up.child.stdin) up.child.stdin.end();
  else up.child.kill('SIGTERM');

  expect(await up.ended).toBe(0);
  expect(up.output.out.trimEnd().split('\n')).toHaveLength(1);
  expect(existsSync(ready.workspace)).toBe(false);
  expect(await readdir(temp)).toEqual([]);
});

test('with quick elections, Jetlab asks for the successor of a killed leader', async () => {
  const up = jetlab(['up', '--temporary', '--quick-elections', '--json'], 'pipe');
  await until('the first line', () => up.output.out.includes('\n'), { lastSeen: () => up.output.err });
  const { ready } = JSON.parse(up.output.out) as { ready: Ready };
  const client = await connect({ servers: ready.urls });
  const { streams } = await jetstreamManager(client);
  await streams.add({ name: 'S', subjects: ['s'], num_replicas: 3 });
  await jetstream(client).publish('s');
  const act = async (what: string, node: string): Promise<void> => {
    const acted = jetlab([what, node, '--workspace', ready.workspace]);
    expect(await acted.ended, acted.output.err).toBe(0);
  };
  const leader = () => until('a leader', async () => (await streams.info('S')).cluster?.leader);
  const asked = async ({ monitorUrl }: Ready['nodes'][number]) =>
    (await fetch(`${monitorUrl}/connz?state=any&auth=1`)).text().then((text) => text.includes('jetlab-elections'));
  const isAsked = async (): Promise<boolean> =>
    (await Promise.all(ready.nodes.map((node) => asked(node).catch(() => false)))).includes(true);

  // On a busy machine, the servers can elect a new leader before Jetlab triggers an election. In that case, kill the
  // new leader and try again.
  for (let isDone = false; !isDone;) {
    const killed = await leader();
    await act('kill', killed);
    isDone = await until('a connection that asks for votes, or another leader', async () => {
      if (await isAsked()) return { asked: true };
      return (await leader()) !== killed && { asked: await isAsked() };
    }).then((seen) => seen.asked);
    if (!isDone) await act('start', killed);
  }
  await client.close();
  up.child.stdin?.end();
  expect(await up.ended).toBe(0);
});

test('quick elections are only for a temporary lab', async () => {
  const up = jetlab(['up', '--quick-elections']);

  expect(await up.ended).toBe(2);
  expect(up.output.err).toContain("'--quick-elections' needs option '--temporary'");
});

test('a temporary lab has no other workspace', async () => {
  const up = jetlab(['--workspace', join(temp, 'mine'), 'up', '--temporary']);

  expect(await up.ended).toBe(2);
  expect(up.output.err).toContain("'--temporary' cannot be used with option '--workspace <dir>'");
});
