import { setTimeout as delay } from 'node:timers/promises';
import { connect } from '@nats-io/transport-node';
import { formatCount } from '#basics/text/count.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { openBrowser } from './open-browser.ts';
import { countFrames, framesOf } from './page-figures.ts';
import { spread } from './statistics.ts';
import { WebLab } from './web-lab.ts';

/** Measures the tab Programs with a full list: how soon a new call is on screen, and how the list scrolls. */
export async function callsPage({
  rows,
  rounds,
  seconds,
}: {
  rows: number;
  rounds: number;
  seconds: number;
}): Promise<object> {
  using folder = tempFolder('jetlab-calls-');
  await using browser = await openBrowser();
  await using lab = await WebLab.start(folder.path);
  const nc = await connect({ servers: lab.clientUrls, name: 'bench' });
  for (let n = 0; n < rows; n++) {
    nc.publish(`orders.${n}.placed`, 'x'.repeat(128));
    if (n % 200 === 0) await delay(10);
  }
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(lab.url);
  await page.getByRole('region', { name: 'Your programs' }).waitFor();
  await page.getByRole('link', { name: 'Live' }).click();
  const grid = page.getByRole('grid', { name: 'Calls' });
  await grid.getByText(`orders.${rows - 1}.placed`).waitFor();

  // The first reading of the log finds out who has received each of its messages.
  await page.getByRole('list', { name: 'Mistakes' }).getByText(formatCount(rows)).waitFor();

  const shownMs: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const subject = `probe.${round}.sent`;
    const shown = grid.evaluate(
      (element, text) =>
        new Promise<number>((resolve) => {
          const look = () => (element.textContent.includes(text) ? resolve(Date.now()) : requestAnimationFrame(look));
          look();
        }),
      subject,
    );
    // Spreads the calls over the time between two polls.
    await delay(100 + ((round * 37) % 100));
    const sentAt = Date.now();
    nc.publish(subject);
    shownMs.push((await shown) - sentAt);
  }

  await grid.hover();
  await countFrames(page);
  // The same turns of the wheel as in the bench `messages`.
  for (const until = performance.now() + seconds * 1_000; performance.now() < until; await delay(8))
    await page.mouse.wheel(0, -120);
  const fps = await framesOf(page);
  const listed = Number(await grid.getAttribute('aria-rowcount')) - 1;
  await nc.close();
  return { rows: listed, shownMs: spread(shownMs, 0), fps, wanted: 'shownMs ≤ 250, fps ≥ 50' };
}
