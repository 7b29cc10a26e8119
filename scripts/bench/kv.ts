import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import type { Page } from '@playwright/test';
import { until } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { newKvDraft } from '#features/kv/model/kv-config.ts';
import { openBrowser } from './open-browser.ts';
import { median, spread } from './statistics.ts';
import { WebLab } from './web-lab.ts';

const BUCKET = 'bench';

interface KvBenchOptions {
  rounds: number;
  keys: number;
  many: number;
  watchSeconds: number;
}

/**
 * Measures the KV screen: the time to list a bucket's keys, compared with a bare client in the same run; the memory for
 * a million keys; and whether it counts every change at 5,000 changes a second.
 */
export async function kv(options: KvBenchOptions): Promise<object> {
  using folder = tempFolder('jetlab-kv-bench-');
  await using browser = await openBrowser();
  await using lab = await WebLab.start(folder.path);
  const app = await connect({ servers: lab.clientUrls });
  try {
    await lab.control.call('kv.createBucket', newKvDraft({ bucket: BUCKET, storage: 'memory' }));
    await fill(app, 0, options.keys);
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await page.goto(lab.url);
    const listing = await listKeys(lab, app, page, options);
    const watched = await watchChanges(app, page, options.watchSeconds);
    const hostBefore = lab.hostBytes;
    await fill(app, options.keys, options.many);
    const many = await openBucket(page, options.many, 120_000);
    return {
      listing,
      watch: watched,
      many: {
        keys: options.many,
        firstRowsMs: Math.round(many.firstMs),
        allMs: Math.round(many.allMs),
        windowHeapMB: Math.round(many.heapBytes / 1e6),
        hostGrowthMB: Math.round((lab.hostBytes - hostBefore) / 1e6),
        scrollMs: Math.round(await scrollMs(page)),
      },
    };
  } finally {
    await app.close();
  }
}

const keyOf = (i: number): string => `fleet.${i % 100}.vehicle.v${i}`;

async function fill(app: NatsConnection, from: number, to: number): Promise<void> {
  const js = jetstream(app);
  let next = from;
  const worker = async (): Promise<void> => {
    while (next < to) {
      const i = next++;
      await js.publish(`$KV.${BUCKET}.${keyOf(i)}`, `{"i":${i}}`, { timeout: 30_000 });
    }
  };
  await Promise.all(Array.from({ length: 1_000 }, worker));
  const jsm = await jetstreamManager(app);
  await until('all keys are stored', async () => (await jsm.streams.info(`KV_${BUCKET}`)).state.num_subjects === to, {
    withinMs: 60_000,
  });
}

async function listKeys(lab: WebLab, app: NatsConnection, page: Page, options: KvBenchOptions): Promise<object> {
  const bare: number[] = [];
  const host: number[] = [];
  const first: number[] = [];
  const all: number[] = [];
  for (let round = 0; round < options.rounds; round += 1) {
    bare.push(await bareListing(app, options.keys));
    host.push(await hostListing(lab, options.keys));
    const opened = await openBucket(page, options.keys, 30_000);
    first.push(opened.firstMs);
    all.push(opened.allMs);
  }
  return {
    keys: options.keys,
    bareClientMs: spread(bare, 0),
    hostMs: spread(host, 0),
    ratioToBare: Number((median(host) / median(bare)).toFixed(2)),
    windowFirstRowsMs: spread(first, 0),
    windowAllMs: spread(all, 0),
    wanted: 'first rows < 300 ms, all < 2,000 ms, ratio ≤ 1.2',
  };
}

async function bareListing(app: NatsConnection, keys: number): Promise<number> {
  const kvm = await new Kvm(app).open(BUCKET);
  const startedAt = performance.now();
  let seen = 0;
  for await (const _ of await kvm.keys()) seen += 1;
  if (seen !== keys) throw new Error(`the client listed ${seen} of ${keys} keys`);
  return performance.now() - startedAt;
}

/** Times a listing of the keys as the command line does it: over the control socket, including the parsing. */
async function hostListing(lab: WebLab, keys: number): Promise<number> {
  const startedAt = performance.now();
  const done = Promise.withResolvers<void>();
  let seen = 0;
  const stop = lab.control.follow('kv.keys', { bucket: BUCKET }, ({ items }) => {
    for (const item of items) {
      if (item.kind === 'rows') seen += item.keys.length;
      if (item.kind === 'listed') done.resolve();
    }
  });
  await done.promise.finally(stop);
  if (seen !== keys) throw new Error(`the host listed ${seen} of ${keys} keys`);
  return performance.now() - startedAt;
}

/**
 * Navigates from the list of buckets to the bucket. Returns the milliseconds until the first key and until all keys are
 * shown, measured inside the page, and the page's heap size.
 */
async function openBucket(
  page: Page,
  keys: number,
  timeoutMs: number,
): Promise<{ firstMs: number; allMs: number; heapBytes: number }> {
  await page.evaluate(() => history.pushState(null, '', '/kv'));
  await page.evaluate(() => dispatchEvent(new PopStateEvent('popstate')));
  await page.getByRole('row', { name: new RegExp(`^${BUCKET}`) }).waitFor();
  return page.evaluate(
    async ([bucket, wanted, timeoutMs]) => {
      const startedAt = performance.now();
      history.pushState(null, '', `/kv/${bucket}`);
      dispatchEvent(new PopStateEvent('popstate'));
      const seen = (check: () => boolean): Promise<number> =>
        new Promise((resolve, reject) => {
          const tick = (): void => {
            const passed = performance.now() - startedAt;
            if (check()) resolve(passed);
            else if (passed > timeoutMs)
              reject(new Error(`not within ${timeoutMs} ms: ${document.body.innerText.slice(0, 400)}`));
            else requestAnimationFrame(tick);
          };
          tick();
        });
      const firstMs = await seen(() => document.querySelector('[role="treeitem"]') !== null);
      const text = `Watching ${wanted.toLocaleString('en-US')} keys`;
      const allMs = await seen(() => document.body.innerText.includes(text));
      const { memory } = performance as unknown as { memory?: { usedJSHeapSize: number } };
      return { firstMs, allMs, heapBytes: memory?.usedJSHeapSize ?? 0 };
    },
    [BUCKET, keys, timeoutMs] as const,
  );
}

/**
 * Writes 5,000 changes per second for some seconds. Returns how many of them the window counted, and its frame rate.
 */
async function watchChanges(app: NatsConnection, page: Page, seconds: number): Promise<object> {
  const js = jetstream(app);
  await page.evaluate(() => {
    const frames: number[] = [];
    let last = performance.now();
    const tick = (now: number): void => {
      frames.push(now - last);
      last = now;
      requestAnimationFrame(tick);
    };
    requestAnimationFrame(tick);
    Object.assign(window, { frames });
  });
  await page.evaluate(() => ((window as unknown as { frames: number[] }).frames.length = 0));
  const startedAt = performance.now();
  const total = 5_000 * seconds;
  let sent = 0;
  const acks: Promise<unknown>[] = [];
  while (sent < total) {
    const due = Math.min(total, Math.floor(((performance.now() - startedAt) / 1_000) * 5_000));
    for (; sent < due; sent += 1)
      acks.push(js.publish(`$KV.${BUCKET}.${keyOf(sent % 1_000)}`, String(sent), { timeout: 30_000 }));
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  const took = (performance.now() - startedAt) / 1_000;
  const frames = await page.evaluate(() => (window as unknown as { frames: number[] }).frames.slice());
  await Promise.all(acks);
  const counted = await page.waitForFunction(
    (wanted) => {
      const element = document.querySelector('[data-changes]');
      return Number(element?.getAttribute('data-changes')) >= wanted ? element?.getAttribute('data-arrived') : null;
    },
    total,
    { timeout: 20_000 },
  );
  return {
    perSecond: Math.round(total / took),
    sent: total,
    arrivedInWindow: Number(await counted.jsonValue()),
    framesPerSecond: Math.round(frames.length / took),
    longestFrameMs: Math.round(Math.max(...frames)),
    wanted: 'every change accounted for, ≥ 50 frames per second',
  };
}

/** Scrolls the list of keys to its end, and returns the milliseconds until the second animation frame after that. */
async function scrollMs(page: Page): Promise<number> {
  await page.getByRole('tree').focus();
  return page.evaluate(async () => {
    const tree = document.querySelector('[role="tree"]');
    const startedAt = performance.now();
    tree?.scrollTo({ top: tree.scrollHeight });
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
    return performance.now() - startedAt;
  });
}
