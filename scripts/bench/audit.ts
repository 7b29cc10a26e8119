import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NodeMonitor } from '#broker/cluster/monitor/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { Host } from '#features/contracts.ts';
import { makeStreams } from './lists.ts';
import { spread } from './statistics.ts';

const ANSWER_MS = 10_000;

/**
 * Measures how long an audit takes and how many requests the servers get, once for the lab and once for the same
 * cluster opened as an external connection. The counts include Jetlab's routine polling of the lab, about seven
 * requests per second.
 */
export async function audit(options: { streams: number; consumers: number; rounds: number }): Promise<object> {
  const home = mkdtempSync(join(tmpdir(), 'jetlab-audit-'));
  const folder = join(home, '.config/nats/context');
  mkdirSync(folder, { recursive: true });
  try {
    await using lab = await TestCore.ready({ env: { ...process.env, HOME: home, XDG_CONFIG_HOME: '' } });
    const connection = await lab.connect();
    await makeStreams(connection, options);
    const [first] = lab.topic('lab.snapshot', null).value.nodes;
    writeFileSync(join(folder, 'far.json'), JSON.stringify({ url: `127.0.0.1:${first?.ports.client}` }));
    const ports = lab.topic('lab.snapshot', null).value.nodes.map(({ ports: { monitor } }) => monitor);
    const far = lab.core.hostFor('cli', 'context/far');
    const inLab = await measure(lab.host, ports, options.rounds);
    const outside = await measure(far, ports, options.rounds);
    return {
      streams: options.streams,
      consumers: options.consumers,
      inLab,
      outside,
      wanted: '< 2,000 ms, < 50 requests',
    };
  } finally {
    rmSync(home, { recursive: true, force: true, maxRetries: 3 });
  }
}

async function measure(host: Host, ports: readonly number[], rounds: number): Promise<object> {
  await host.call('health.audit', null);
  const ms: number[] = [];
  const requests: number[] = [];
  let unknown = 0;
  for (let round = 0; round < rounds; round += 1) {
    const before = await requestsTo(ports);
    const startedAt = performance.now();
    const { checks } = await host.call('health.audit', null);
    ms.push(performance.now() - startedAt);
    requests.push((await requestsTo(ports)) - before);
    unknown = checks.filter(({ result }) => result === 'unknown').length;
  }
  return { ms: spread(ms), requests: spread(requests), unknownChecks: unknown };
}

/**
 * Counts the requests that the servers have received on their monitor ports and the JetStream API, not counting this
 * function's own requests.
 */
async function requestsTo(ports: readonly number[]): Promise<number> {
  const counts = await Promise.all(
    ports.map(async (port) => {
      const monitor = new NodeMonitor({ node: String(port), monitorPort: port });
      const { api } = (await monitor.report('/jsz', ANSWER_MS)) as { api: { total: number } };
      const { http_req_stats } = (await monitor.report('/varz', ANSWER_MS)) as {
        http_req_stats: Record<string, number>;
      };
      monitor.close();
      return api.total + Object.values(http_req_stats).reduce((sum, stat) => sum + stat, 0);
    }),
  );
  return counts.reduce((sum, count) => sum + count, 0) - 2 * ports.length;
}
