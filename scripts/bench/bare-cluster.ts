import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { PortBlock } from '#broker/cluster/ports/model/port-block.ts';

/** The baseline: three nats-servers as a plain script starts them, with direct routes and direct client ports. */
export interface BareCluster extends AsyncDisposable {
  /** When the first of the three servers was spawned, in `performance.now()` time. */
  spawnedAt: number;
  urls: string[];
}

/**
 * Starts plain nats-server processes for comparison with the lab, one for each node of the port block, in a fresh
 * folder. They use only the block's ports, because a lab may run on the next block. Their limits and ping settings
 * equal the lab's, so that a comparison measures only the cost of the lab's proxies.
 */
export async function startBareCluster(program: string, block: PortBlock): Promise<BareCluster> {
  const dir = await mkdtemp(join(tmpdir(), 'jetlab-bare-'));
  const nodes = Object.entries(block.nodes);
  const routes = nodes.map(([, { route }]) => `"nats-route://127.0.0.1:${route}"`).join(', ');
  const configs = await Promise.all(
    nodes.map(async ([name, ports]) => {
      const path = join(dir, `${name}.conf`);
      await writeFile(
        path,
        `server_name: ${name}
listen: "127.0.0.1:${ports.client}"
http: "127.0.0.1:${ports.monitor}"
jetstream { store_dir: ${JSON.stringify(join(dir, name))}, max_mem: 256MB, max_file: 4GB }
cluster { name: bare, listen: "127.0.0.1:${ports.route}", pool_size: -1, ping_interval: "1s", ping_max: 2, routes: [${routes}] }
`,
      );
      return path;
    }),
  );
  const spawnedAt = performance.now();
  const servers = configs.map((path) => spawn(program, ['-c', path], { stdio: 'ignore' }));
  return {
    spawnedAt,
    urls: nodes.map(([, { client }]) => `nats://127.0.0.1:${client}`),
    async [Symbol.asyncDispose]() {
      await Promise.all(servers.map(ended));
      await rm(dir, { recursive: true, force: true });
    },
  };
}

function ended(server: ChildProcess): Promise<void> {
  if (server.exitCode !== null || server.signalCode !== null) return Promise.resolve();
  return new Promise((resolve) => {
    server.once('exit', () => resolve());
    server.kill('SIGKILL');
  });
}
