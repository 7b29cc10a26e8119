import { setTimeout as delay } from 'node:timers/promises';
import { connect } from '@nats-io/transport-node';
import type { Page } from '@playwright/test';
import { Pacer } from '#broker/cluster/load/index.ts';
import { until } from '#broker/testing/index.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { openBrowser } from './open-browser.ts';
import { countFrames, framesOf, heapOf } from './page-figures.ts';
import { listProcesses } from './processes.ts';
import { WebLab } from './web-lab.ts';

const RATE = 20_000;
const PAYLOAD = 256;
const SUBJECTS = 500;

/**
 * Measures the Live screen while a client in this process publishes 20,000 messages a second: whether every message is
 * counted, the page's frame rate, and the resources that host and page use.
 */
export async function liveTail({ seconds }: { seconds: number }): Promise<object> {
  using folder = tempFolder('jetlab-live-');
  await using browser = await openBrowser();
  await using lab = await WebLab.start(folder.path);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(lab.url);
  await startTail(page);
  const pid = lab.process.pid ?? 0;
  const before = { host: residentBytes(pid), page: await heapOf(page) };
  await countFrames(page);
  await delay(3_000);
  const idle = await framesOf(page);
  await countFrames(page);
  const watching = watchMemory(pid);
  const startedAt = performance.now();
  const sent = await publish(lab.clientUrls, seconds);
  const tookSeconds = (performance.now() - startedAt) / 1_000;
  const frames = await framesOf(page);
  const figures = await untilReceived(page, sent);
  const peak = watching.stop();
  return {
    sent,
    perSecond: Math.round(sent / tookSeconds),
    ...figures,
    isExact: figures.received === sent && figures.kept + figures.skipped === sent,
    fps: {
      ...frames,
      beforeTraffic: idle.mean,
      ratio: Math.round((frames.mean / idle.mean) * 100) / 100,
      wanted: '≥ 50',
    },
    hostMB: { before: mb(before.host), peak: mb(peak), end: mb(residentBytes(pid)) },
    pageHeapMB: { before: mb(before.page), end: mb(await heapOf(page)) },
    wanted: 'received = sent, kept + skipped = received, memory bounded by 200,000 messages',
  };
}

export async function startTail(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Live' }).click();
  await page.getByPlaceholder('orders.>').fill('bench.>');
  await page.getByRole('button', { name: 'Subscribe', exact: true }).click();
  await page.getByRole('grid', { name: 'Messages' }).waitFor();
}

export function untilReceived(page: Page, sent: number): ReturnType<typeof figuresOf> {
  return until(
    'all are reported',
    async () => {
      const reported = await figuresOf(page);
      return reported.received >= sent ? reported : null;
    },
    { withinMs: 20_000, lastSeen: () => sent },
  );
}

export async function publish(servers: string[], seconds: number): Promise<number> {
  const client = await connect({ servers });
  const payload = new Uint8Array(PAYLOAD).fill(120);
  const pacer = new Pacer(RATE, performance.now());
  const until = performance.now() + seconds * 1_000;
  let sent = 0;
  while (performance.now() < until) {
    const due = pacer.take(performance.now(), RATE);
    for (let i = 0; i < due; i++) client.publish(`bench.${sent++ % SUBJECTS}`, payload);
    await delay(2);
  }
  await client.flush();
  await client.close();
  return sent;
}

async function figuresOf(page: Page): Promise<{ received: number; kept: number; skipped: number }> {
  const read = async (term: string): Promise<number> => {
    const text = await page
      .locator('dl[aria-label="Tail figures"] > div', { hasText: term })
      .first()
      .locator('dd')
      .innerText();
    return Number(text.replaceAll(',', ''));
  };
  return { received: await read('Received'), kept: await read('Kept'), skipped: await read('Skipped') };
}

function residentBytes(pid: number): number {
  return listProcesses().find((figures) => figures.pid === pid)?.residentBytes ?? 0;
}

function watchMemory(pid: number): { stop(): number } {
  let peak = 0;
  const check = (): void => {
    peak = Math.max(peak, residentBytes(pid));
  };
  const timer = setInterval(check, 2_000);
  return {
    stop() {
      clearInterval(timer);
      check();
      return peak;
    },
  };
}

function mb(bytes: number): number {
  return Math.round(bytes / 1e5) / 10;
}
