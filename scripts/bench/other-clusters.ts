import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { FREE, Link } from '#broker/cluster/link/index.ts';
import { NodeMonitor } from '#broker/cluster/monitor/index.ts';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { makeStreams } from './lists.ts';
import { spread } from './statistics.ts';

/** The simulated round-trip time, which is typical between two regions of one continent. */
const ROUND_TRIP_MS = 50;

/**
 * Measures a window that opens a cluster over a slow network: the time to the first rows and to the whole list, and how
 * many messages Jetlab sends to the server while the list is open and after the window is closed.
 */
export async function otherClusters(options: {
  streams: number;
  consumers: number;
  rounds: number;
  seconds: number;
}): Promise<object> {
  await using server = await ConfiguredServer.start('');
  await makeStreams(await server.connect(), options);
  const link = await Link.open({ id: 'far', kind: 'client', listenPort: 0, targetPort: server.clientPort });
  const flow = { ...FREE, latency: { ms: ROUND_TRIP_MS / 2, jitterMs: 0, seed: 1 } };
  link.setMode({ at: 'shape', up: flow, down: flow, slowCloseMs: 0 });
  const monitor = new NodeMonitor({ node: 'far', monitorPort: server.monitorPort });
  const home = mkdtempSync(join(tmpdir(), 'jetlab-far-'));
  const folder = join(home, '.config/nats/context');
  mkdirSync(folder, { recursive: true });
  const first: number[] = [];
  const whole: number[] = [];
  try {
    for (let round = 0; round < options.rounds; round += 1) {
      writeFileSync(join(folder, `far${round}.json`), JSON.stringify({ url: `127.0.0.1:${link.port}` }));
    }
    await using lab = await TestCore.open({
      startsLab: false,
      env: { ...process.env, HOME: home, XDG_CONFIG_HOME: '' },
    });
    const messages = async (): Promise<number> => (await monitor.varz()).in_msgs;
    let requests = { whileOpen: 0, afterwards: 0 };
    for (let round = 0; round < options.rounds; round += 1) {
      const far = lab.core.hostFor('app', `context/far${round}`);
      const startedAt = performance.now();
      let rows = 0;
      const stop = far.watch('stream.list', null, (list) => {
        if (rows === 0 && list.length > 0) first.push(performance.now() - startedAt);
        rows = list.length;
      });
      await until('the whole list', () => rows >= options.streams, { everyMs: 2 });
      whole.push(performance.now() - startedAt);
      if (round === options.rounds - 1) {
        const before = await messages();
        await delay(options.seconds * 1_000);
        const after = await messages();
        stop();
        await delay(options.seconds * 1_000);
        requests = { whileOpen: after - before, afterwards: (await messages()) - after };
      } else stop();
    }
    return {
      streams: options.streams,
      consumers: options.consumers,
      roundTripMs: ROUND_TRIP_MS,
      firstRowsMs: spread(first),
      wholeListMs: spread(whole),
      wanted: 'first rows < 500 ms',
      requestsToTheServer: { seconds: options.seconds, ...requests },
    };
  } finally {
    monitor.close();
    await link.close();
    rmSync(home, { recursive: true, force: true });
  }
}
