import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, test } from 'vitest';
import { isPortFree } from '#broker/cluster/ports/index.ts';
import { forAllTests } from '../testing/for-all-tests.ts';
import { until } from '../testing/index.ts';
import { UserProject } from './testing/open-user-project.ts';

/** A simulated user's project, in which the built library is installed. */
const project = forAllTests(() => UserProject.open());

const START = 'const cluster = await startCluster({ nodes: 1 }); console.log(cluster.urls[0]);';
const ESM = "import { startCluster } from 'jetlab/cluster';";

/**
 * Saves `text` as the script `name` and starts it. Waits until it has printed `lines` cluster URLs, and returns the
 * process and the ports of these URLs.
 */
async function run(name: string, text: string, lines = 1): Promise<{ child: ChildProcess; ports: number[] }> {
  await project.save(name, text);
  const { dir: cwd, env } = project;
  const child = spawn(process.execPath, [name], { cwd, env, stdio: ['ignore', 'pipe', 'ignore'] });
  const ports: number[] = [];
  for await (const line of createInterface({ input: child.stdout })) {
    ports.push(Number(new URL(line).port));
    if (ports.length === lines) return { child, ports };
  }
  throw new Error(`${name} ended before its cluster was ready`);
}

/** Waits until the server, its links and its folder are gone. */
async function untilGone(ports: readonly number[]): Promise<void> {
  const all = ports.flatMap((port) => [port, port + 1_000, port + 4_000]);
  await until('no port is in use', async () => !(await Promise.all(all.map(isPortFree))).includes(false));
  await until('the folder is gone', async () => (await readdir(project.temp)).length === 0);
}

test.each([
  ['is killed with SIGKILL', `${ESM} ${START} setInterval(() => {}, 1_000);`, 'SIGKILL'],
  ['throws', `${ESM} ${START} throw new Error('a failed test');`, null],
  ['forgets to close it', `${ESM} ${START}`, null],
  [
    'is CommonJS and calls process.exit',
    `const { startCluster } = require('jetlab/cluster'); (async () => { ${START} process.exit(3); })();`,
    null,
  ],
] as const)('nothing is left when a program %s', async (title, text, signal) => {
  const { child, ports } = await run(title.includes('CommonJS') ? 'test.cjs' : 'test.mjs', text);

  if (signal !== null) child.kill(signal);
  if (child.exitCode === null) await once(child, 'exit');

  await untilGone(ports);
});

test('threads have their own clusters, which end with their thread', async () => {
  const thread = `import { Worker, isMainThread, workerData } from 'node:worker_threads'; ${ESM}
    if (isMainThread) {
      const threads = [0, 1].map((n) => new Worker(new URL(import.meta.url), { workerData: n }));
      threads[0].on('message', () => threads[0].terminate());
      threads[1].on('message', () => {});
    } else { ${START} setInterval(() => {}, 1_000); (await import('node:worker_threads')).parentPort.postMessage(0); }`;
  const { child, ports } = await run('threads.mjs', thread, 2);
  const [first = 0, second = 0] = ports;

  expect(first).not.toBe(second);
  await until('one cluster is gone', async () => (await isPortFree(first)) !== (await isPortFree(second)));

  child.kill('SIGKILL');
  await untilGone(ports);
});

test('processes that start at the same time get their own ports', async () => {
  const programs = await Promise.all(
    [1, 2, 3].map((n) => run(`same-${n}.mjs`, `${ESM} ${START} setInterval(() => {}, 1_000);`)),
  );

  expect(new Set(programs.flatMap(({ ports }) => ports)).size).toBe(3);

  for (const { child } of programs) child.kill('SIGKILL');
  await untilGone(programs.flatMap(({ ports }) => ports));
});

test('the library and its processes need no other package, so no SQLite either', async () => {
  const main = join(import.meta.dirname, '../../out/main');
  const files = new Set(['cluster.js', 'broker-host.js', 'fault-client.js'].map((name) => join(main, name)));
  const packages = new Set<string>();
  for (const file of files) {
    const text = await readFile(file, 'utf8');
    for (const [, name = ''] of text.matchAll(/^(?:import|export)\b[^"\n]*"([^"\n]+)";$/gm)) {
      if (name.startsWith('.')) files.add(join(file, '..', name));
      else if (!isBuiltin(name)) packages.add(name);
    }
  }

  expect(files.size).toBeGreaterThan(6);
  expect([...packages]).toEqual([]);
});

test('the types are complete for a strict project without skipLibCheck and without the types of Node', async () => {
  await project.save(
    'types.ts',
    `import { ClusterError, startCluster, type Cluster, type ClusterOptions } from 'jetlab/cluster';
    const options: ClusterOptions = { nodes: 3, server: undefined };
    export async function use(): Promise<number> {
      await using cluster: Cluster = await startCluster(options);
      const leader: string = await cluster.leaderOf('ORDERS');
      await cluster.slow(leader, { latencyMs: 5, connections: 'clients' });
      // @ts-expect-error a node has a name, not a number
      await cluster.kill(1);
      // @ts-expect-error two nodes have no majority without each other
      await startCluster({ nodes: 2 });
      const answer: number = await cluster.waitFor(() => (leader === '' ? null : 7));
      return cluster instanceof ClusterError ? 0 : answer;
    }`,
  );

  for (const module of ['nodenext', 'preserve']) {
    expect(await project.typeErrors(['types.ts'], { module, skipLibCheck: false, types: [] }), module).toBe('');
  }
});
