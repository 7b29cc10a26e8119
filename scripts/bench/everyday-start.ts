import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { startTestCluster, until, type TestCluster } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { NAMED_SHAPES } from '#domain/lab/lab-shape.ts';
import { openBrowser } from './open-browser.ts';
import { median, spread } from './statistics.ts';
import { WebLab } from './web-lab.ts';

const STREAMS = Array.from({ length: 20 }, (_, i) => `S${i + 1}`);
const MESSAGE_BYTES = 100_000;

/**
 * Measures the start of a lab that stores 20 R3 streams: the time until a window shows the streams, until the lab is
 * ready, and until every stream accepts messages.
 *
 * For comparison, it also measures a start without a window, and restarts of test clusters with as much data:
 * with normal elections, with quick elections, and in two regions.
 */
export async function everydayStart(options: { rounds: number; megabytes: number }): Promise<object> {
  const window: number[] = [];
  const ready: number[] = [];
  const writable: number[] = [];
  const alone: number[] = [];
  const elections = { own: [] as number[], quick: [] as number[], regions: [] as number[] };
  using folder = tempFolder('jetlab-everyday-');
  await using browser = await openBrowser();
  // One context for all rounds, so that the browser's cache is warm.
  await using context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
  await using cluster = await startTestCluster();
  await using regions = await startTestCluster({ servers: NAMED_SHAPES.regions });
  for (const bare of [cluster, regions]) {
    await fill(bare.urls, options.megabytes);
    await bare.cluster.stop(null);
  }
  {
    await using lab = await WebLab.start(folder.path);
    await fill(lab.clientUrls, options.megabytes);
    await until('the list has every message', () => listed(lab, options.megabytes), { withinMs: 20_000 });
  }
  for (let round = 0; round < options.rounds; round++) {
    const startedAt = performance.now();
    const since = () => performance.now() - startedAt;
    await using page = await context.newPage();
    let shown: Promise<unknown> = Promise.resolve();
    await using lab = await WebLab.start(folder.path, undefined, (url) => {
      shown = page
        .goto(url.replace('/#', '/streams#'))
        .then(() => page.getByRole('row', { name: /^S1 / }).waitFor())
        .then(() => window.push(since()));
    });
    ready.push(since());
    await untilWritable(lab.clientUrls);
    writable.push(since());
    await shown;
  }
  for (let round = 0; round < options.rounds; round++) {
    elections.own.push(await restartMs(cluster, false));
    elections.quick.push(await restartMs(cluster, true));
    elections.regions.push(await restartMs(regions, true));
    const startedAt = performance.now();
    await using _lab = await WebLab.start(folder.path);
    alone.push(performance.now() - startedAt);
  }
  return {
    unit: 'ms',
    untilWindowShowsStreams: { ...spread(window, 0), wanted: '≤ 1000' },
    untilReady: { ...spread(ready, 0), wanted: '< 2000' },
    untilReadyWithoutWindow: { ...spread(alone, 0), wanted: '< 2000' },
    untilAllWritable: spread(writable, 0),
    cluster: {
      ownElections: spread(elections.own, 0),
      quickElections: spread(elections.quick, 0),
      twoRegions: { ...spread(elections.regions, 0), wanted: '< 3000' },
      ratioOfMedians: Number((median(elections.quick) / median(elections.own)).toFixed(2)),
    },
  };
}

/** Starts a stopped cluster, and stops it again when every stream takes messages. */
async function restartMs({ cluster, urls }: TestCluster, isQuick: boolean): Promise<number> {
  const startedAt = performance.now();
  const elections = cluster.quickElections(() => isQuick);
  const stop = cluster.onState(() => void elections.watchForLeaderless());
  await cluster.start();
  await untilWritable(urls);
  const tookMs = performance.now() - startedAt;
  stop();
  await elections.close();
  await cluster.stop(null);
  return tookMs;
}

async function fill(servers: string[], megabytes: number): Promise<void> {
  await using closing = new AsyncDisposableStack();
  const client = await connect({ servers });
  closing.defer(() => client.close());
  const manager = await jetstreamManager(client);
  for (const name of STREAMS) await manager.streams.add({ name, subjects: [name], num_replicas: 3 });
  const payload = new Uint8Array(MESSAGE_BYTES);
  for (let sent = 0; sent < megabytes * 1e6; sent += STREAMS.length * MESSAGE_BYTES) {
    await Promise.all(STREAMS.map((name) => jetstream(client).publish(name, payload, { timeout: 20_000 })));
  }
}

async function listed(lab: WebLab, megabytes: number): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<number>();
  const stop = lab.control.watch('stream.list', null, (streams) =>
    resolve(streams.reduce((sum, { messages }) => sum + messages, 0)),
  );
  const messages = await promise;
  stop();
  return messages >= (megabytes * 1e6) / MESSAGE_BYTES;
}

async function untilWritable(servers: string[]): Promise<void> {
  await using closing = new AsyncDisposableStack();
  const client = await connect({ servers });
  closing.defer(() => client.close());
  const write = async (name: string): Promise<void> => {
    for (;;) {
      try {
        await jetstream(client).publish(name, 'x', { timeout: 300 });
        return;
      } catch {
        await delay(10);
      }
    }
  };
  await Promise.all(STREAMS.map(write));
}
