import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import type { Page } from '@playwright/test';
import { cacheDir } from '#broker/cluster/provision/index.ts';
import { until } from '#broker/testing/index.ts';
import { openBrowser } from './open-browser.ts';
import { WebLab } from './web-lab.ts';

const STREAM = 'BENCH_MESSAGES';
const BYTES = 256;
const PAGE = 200;

/**
 * Measures browsing a large stream through the host, compared in alternating rounds with a bare client
 * that does the same reads. The stream (R1, file, 256 B) is built once for each size and kept in the cache folder.
 */
export async function messages(options: { count: number; jumps: number; scrollSeconds: number }): Promise<object> {
  const workspace = join(cacheDir(process.env), 'bench', `messages-${options.count}`);
  await mkdir(workspace, { recursive: true });
  await using lab = await WebLab.start(workspace);
  const leader = await build(lab, options.count);
  await using closing = new AsyncDisposableStack();
  // Connect directly to the leader's own port, as the host does for its reads.
  const ports = lab.snapshot.nodes.find((node) => node.name === leader)?.ports;
  const bare = await connect({ servers: `127.0.0.1:${ports?.directClient}`, ignoreClusterUpdates: true });
  closing.defer(() => bare.close());
  return {
    messages: { count: options.count, bytes: BYTES, page: PAGE },
    page: await pages(lab, bare, options),
    scroll: await scroll(lab, options),
  };
}

/** Publishes the missing messages without acks. The count at the end proves that all are stored. Returns the leader. */
async function build(lab: WebLab, count: number): Promise<string> {
  const connection = await connect({ servers: lab.clientUrls });
  const manager = await jetstreamManager(connection);
  const config = { name: STREAM, subjects: ['bench.*'], num_replicas: 1, allow_direct: true };
  await until('the stream is there', () => manager.streams.add(config).catch(() => null), { withinMs: 30_000 });
  const body = new Uint8Array(BYTES).fill(0x78);
  const text = new TextEncoder();
  for (;;) {
    const { state, cluster } = await manager.streams.info(STREAM);
    if (state.messages >= count) {
      await connection.close();
      return cluster?.leader ?? '';
    }
    const part = Math.min(50_000, count - state.messages);
    process.stderr.write(`  building ${state.messages} of ${count}\r`);
    for (let i = 0; i < part; i += 1) {
      body.set(text.encode(`{"n":${state.messages + i + 1},"body":"`));
      connection.publish(`bench.${i % 16}`, body);
      if (i % 1_000 === 999) await connection.flush();
    }
    await until(
      'all of it is stored',
      async () => (await manager.streams.info(STREAM)).state.messages >= state.messages + part,
      { withinMs: 60_000 },
    );
  }
}

async function pages(lab: WebLab, bare: NatsConnection, options: { count: number; jumps: number }): Promise<object> {
  const { direct } = await jetstreamManager(bare);
  const host: number[] = [];
  const client: number[] = [];
  for (let i = 0; i < options.jumps; i += 1) {
    const [ours, theirs] = [randomSeq(options.count), randomSeq(options.count)];
    let at = performance.now();
    const page = await lab.control.call('message.page', {
      stream: STREAM,
      seq: ours,
      towards: 'newer',
      filter: null,
      limit: PAGE,
      columns: [],
      withPreview: false,
    });
    host.push(performance.now() - at);
    if (page.rows.length !== PAGE) throw new Error(`a page of ${page.rows.length} messages`);
    at = performance.now();
    // Read the same fields of each message as the host does, to keep the comparison fair.
    const read: [number, string, string, number][] = [];
    for await (const message of await direct.getBatch(STREAM, { seq: theirs, batch: PAGE })) {
      read.push([message.seq, message.subject, message.timestamp, message.data.length]);
    }
    client.push(performance.now() - at);
    if (read.length !== PAGE) throw new Error(`a batch of ${read.length} messages`);
  }
  const figures = (all: number[]) => ({ medianMs: quantile(all, 0.5), p95Ms: quantile(all, 0.95), n: all.length });
  return {
    host: figures(host),
    bareBatchGet: figures(client),
    ratioOfMedians: round(quantile(host, 0.5) / quantile(client, 0.5)),
    ratioOfP95: round(quantile(host, 0.95) / quantile(client, 0.95)),
    wanted: 'ratio of p95 ≤ 1.5, p95 < 150 ms',
  };
}

async function scroll(lab: WebLab, options: { count: number; scrollSeconds: number }): Promise<object> {
  await using browser = await openBrowser();
  const page: Page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(lab.url);
  await page.getByRole('navigation', { name: 'Screens' }).getByRole('link', { name: 'Streams' }).click();
  await page.goto(`${new URL(lab.url).origin}/streams/${STREAM}/messages/${Math.floor(options.count / 2)}`);
  await page.getByRole('grid', { name: `Messages of ${STREAM}` }).hover();
  await page.getByRole('row', { name: /bench/ }).first().waitFor();
  await page.evaluate(() => {
    const times: number[] = [];
    const frame = (at: number): void => {
      times.push(at);
      requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
    Object.assign(window, { frameTimes: times });
  });
  const startedAt = performance.now();
  while (performance.now() - startedAt < options.scrollSeconds * 1_000) {
    await page.mouse.wheel(0, 120);
    await page.waitForTimeout(8);
  }
  const times = await page.evaluate(() => (window as unknown as { frameTimes: number[] }).frameTimes);
  const steps = times.slice(1).map((at, i) => at - (times[i] ?? at));
  const seconds = ((times.at(-1) ?? 0) - (times[0] ?? 0)) / 1_000;
  return {
    framesPerSecond: round(steps.length / seconds),
    p95FrameMs: quantile(steps, 0.95),
    wanted: '≥ 50 frames/s',
  };
}

function randomSeq(count: number): number {
  return 1 + Math.floor(Math.random() * (count - PAGE));
}

function quantile(values: number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return round(sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN);
}

function round(value: number): number {
  return Number(value.toFixed(2));
}
