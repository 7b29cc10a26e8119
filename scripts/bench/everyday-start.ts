import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import type { BrowserContext, Page } from '@playwright/test';
import { NAMED_SHAPES } from '#broker/cluster/lab/model/lab-shape.ts';
import { startTestCluster, until, type TestCluster } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { openBrowser } from './open-browser.ts';
import { median, spread } from './statistics.ts';
import { WebLab } from './web-lab.ts';

const STREAMS = Array.from({ length: 20 }, (_, i) => `S${i + 1}`);
const MESSAGE_BYTES = 100_000;

/** The times of one start with a window, from the spawn of the host. */
interface WindowStart {
  shownMs: number;
  readyMs: number;
  writableMs: number;
}

/**
 * Measures the start of a lab that stores 20 R3 streams: the time until a window shows the streams, until the lab is
 * ready, and until every stream accepts messages.
 *
 * For comparison, each round also starts the lab without a window. Then test clusters with as much data restart:
 * with normal elections, with quick elections, and in two regions.
 */
export async function everydayStart(options: { rounds: number; megabytes: number }): Promise<object> {
  const beside: WindowStart[] = [];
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
    alone.push(await startAloneMs(folder.path));
    beside.push(await startWithWindow(folder.path, context));
  }
  for (let round = 0; round < options.rounds; round++) {
    elections.own.push(await restartMs(cluster, false));
    elections.quick.push(await restartMs(cluster, true));
    elections.regions.push(await restartMs(regions, true));
  }
  const shown = beside.map(({ shownMs }) => shownMs);
  const ready = beside.map(({ readyMs }) => readyMs);
  const writable = beside.map(({ writableMs }) => writableMs);
  const againstAlone = (times: number[]) => Number((median(times) / median(alone)).toFixed(2));
  return {
    unit: 'ms',
    untilWindowShowsStreams: { ...spread(shown, 0), wanted: '≤ 1000' },
    untilReady: { ...spread(ready, 0), wanted: '< 2000' },
    untilReadyWithoutWindow: { ...spread(alone, 0), wanted: '< 2000' },
    ratioToReadyWithoutWindow: { ready: againstAlone(ready), showsStreams: againstAlone(shown), wanted: '≤ 1.15' },
    untilAllWritable: spread(writable, 0),
    cluster: {
      ownElections: spread(elections.own, 0),
      quickElections: spread(elections.quick, 0),
      twoRegions: { ...spread(elections.regions, 0), wanted: '< 3000' },
      ratioOfMedians: Number((median(elections.quick) / median(elections.own)).toFixed(2)),
    },
  };
}

async function startAloneMs(workspace: string): Promise<number> {
  const startedAt = performance.now();
  await using lab = await WebLab.start(workspace);
  const readyMs = performance.now() - startedAt;
  // Both kinds of start leave the lab in the same state for the next one.
  await untilWritable(lab.clientUrls);
  return readyMs;
}

/** Starts the lab, and opens a new tab when the host asks for one. */
async function startWithWindow(workspace: string, context: BrowserContext): Promise<WindowStart> {
  const startedAt = performance.now();
  const since = () => performance.now() - startedAt;
  const address = Promise.withResolvers<string>();
  const shown = address.promise.then(async (url) => {
    const page = await context.newPage();
    await page.goto(url.replace('/#', '/streams#'));
    await untilStreamsPainted(page);
    return { page, shownMs: since() };
  });
  await using lab = await WebLab.start(workspace, undefined, address.resolve);
  const readyMs = since();
  const [writableMs, { page, shownMs }] = await Promise.all([untilWritable(lab.clientUrls).then(since), shown]);
  await page.close();
  return { shownMs, readyMs, writableMs };
}

/**
 * Waits for the frame that shows the first stream. A locator would notice it up to 500 ms late, and its search by role
 * would take processor time from the start that is measured.
 */
function untilStreamsPainted(page: Page): Promise<void> {
  return page.evaluate(
    () =>
      new Promise<void>((resolve, reject) => {
        const check = (): void => {
          if (![...document.querySelectorAll('[role="row"]')].some((row) => row.textContent.startsWith('S1'))) return;
          observer.disconnect();
          requestAnimationFrame(() => setTimeout(resolve));
        };
        const observer = new MutationObserver(check);
        observer.observe(document, { childList: true, subtree: true });
        setTimeout(() => reject(new Error('The page shows no streams')), 30_000);
        check();
      }),
  );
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
