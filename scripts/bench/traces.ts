import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager, type JsMsg } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { until } from '#broker/testing/until.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { openBrowser } from './open-browser.ts';
import { countFrames, framesOf } from './page-figures.ts';
import { spread } from './statistics.ts';
import { WebLab } from './web-lab.ts';

const BURST = 100;

/** Measures how soon a trace is on screen with a full call log, and how one with 5,000 spans opens and scrolls. */
export async function traces({
  megabytes,
  rounds,
  seconds,
}: {
  megabytes: number;
  rounds: number;
  seconds: number;
}): Promise<object> {
  using folder = tempFolder('jetlab-traces-');
  await using browser = await openBrowser();
  await using lab = await WebLab.start(folder.path);
  await lab.control.call('settings.update', { callLogMegabytes: megabytes });
  await using shop = await startShop(lab.clientUrls);
  let orders = 0;
  const isFull = async () =>
    (await lab.control.call('calls.summary', null)).programs.some(({ droppedUntil }) => droppedUntil !== null);
  do {
    for (let burst = 0; burst < 20; burst++, orders += BURST)
      await Promise.all(Array.from({ length: BURST }, () => shop.order(1)));
    await until('all are shipped', () => shop.shipped >= orders);
  } while (!(await isFull()));
  const [lines, calls] = [2_000, (await lab.control.call('calls.list', { filter: { all: true }, limit: 0 })).total];
  await shop.order(lines);
  await until('the large order is shipped', () => shop.shipped >= orders + lines);

  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(lab.url);
  await page.getByRole('region', { name: 'Your programs' }).waitFor();
  const open = (sequence: number) =>
    page.evaluate(
      (own) =>
        new Promise<number>((resolve) => {
          const startedAt = performance.now();
          const isShown = () =>
            document.querySelector('h1')?.textContent.endsWith(`#${own}`) &&
            document.querySelector('[role=treegrid] [aria-level]');
          const look = () => (isShown() ? resolve(performance.now() - startedAt) : requestAnimationFrame(look));
          history.pushState(null, '', `/live/traces/stream/ORDERS/${own}`);
          dispatchEvent(new PopStateEvent('popstate'));
          requestAnimationFrame(look);
        }),
      sequence,
    );
  const firstMs = await open(orders);
  const openMs: number[] = [];
  for (let round = 1; round <= rounds; round++) {
    await delay(150 + ((round * 37) % 100));
    openMs.push(await open(orders - round * 47));
  }
  const largeMs = await open(orders + 1);
  const grid = page.getByRole('treegrid', { name: 'Spans' });
  await grid.hover();
  await countFrames(page);
  for (const end = performance.now() + seconds * 1_000; performance.now() < end; await delay(8))
    await page.mouse.wheel(0, 120);
  const large = {
    spans: Number(await grid.getAttribute('aria-rowcount')) - 1,
    openMs: Math.round(largeMs),
    fps: await framesOf(page),
  };
  return { calls, firstMs: Math.round(firstMs), openMs: spread(openMs, 0), large, wanted: 'openMs ≤ 100, fps ≥ 50' };
}

/** An order goes through a stream to payments, and each of its lines through another to shipping and on to the mailer. */
async function startShop(servers: string[]) {
  const ends = new AsyncDisposableStack();
  const open = async (name: string) => ends.adopt(await connect({ servers, name }), (nc) => nc.close());
  const [api, payments, shipping, mailer] = [
    await open('api'),
    await open('payments'),
    await open('shipping'),
    await open('mailer'),
  ];
  const manager = await jetstreamManager(api);
  const work = async (nc: typeof api, stream: string, handle: (message: JsMsg) => unknown) => {
    await manager.streams.add({ name: stream, subjects: [`${stream.toLowerCase()}.>`] });
    await manager.consumers.add(stream, { durable_name: 'work', ack_policy: 'explicit' });
    const consumer = await jetstream(nc).consumers.get(stream, 'work');
    await consumer.consume({ callback: (message) => void Promise.resolve(handle(message)).then(() => message.ack()) });
  };
  const shop = Object.assign(ends, {
    shipped: 0,
    order: (lines: number) =>
      jetstream(api).publish('orders.placed', JSON.stringify({ id: randomUUID(), lines, customer: 'c-17' })),
  });
  mailer.subscribe('mail.send', {
    callback: () => {
      shop.shipped++;
    },
  });
  await work(payments, 'ORDERS', async (message) => {
    const { id, lines } = message.json<{ id: string; lines: number }>();
    for (let line = 0; line < lines; line++)
      await jetstream(payments).publish(`payments.${id}`, JSON.stringify({ payment: randomUUID() }));
  });
  await work(shipping, 'PAYMENTS', (message) => shipping.publish('mail.send', message.data));
  return shop;
}
