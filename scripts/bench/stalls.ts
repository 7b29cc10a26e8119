import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { fillLab } from './fill-lab.ts';
import { openBrowser } from './open-browser.ts';
import { spread } from './statistics.ts';
import { WebLab } from './web-lab.ts';

const WANTED_MS = 100;
const PROBE_EVERY_MS = 5;
/** How long the benchmark stays on each screen, which is enough for the screen's data to arrive. */
const DWELL_MS = 700;
/** The most screens under one parent path, such as the individual lessons, that the benchmark visits. */
const MAX_SIBLINGS = 10;
/**
 * Screens that are opened by a row or a button, not by a link. The benchmark finds all other screens by following
 * links.
 */
const UNLINKED = [
  '/streams/S1/messages',
  '/streams/S1/consumers/c1',
  '/new-stream',
  '/kv/settings',
  '/kv/settings/key.1',
  '/objects/files',
  '/designer/orders',
];

/**
 * Measures the longest time for which the host is unresponsive while a window visits every screen. The host is freshly
 * started, so nothing is cached. A second client sends a no-op command in a loop, and its longest wait for an answer is
 * the result.
 */
export async function stalls(options: { rounds: number; streams: number; messages: number }): Promise<object> {
  using folder = tempFolder('jetlab-stalls-');
  cpSync(join(import.meta.dirname, '../../resources/designs'), join(folder.path, 'designs'), { recursive: true });
  await using browser = await openBrowser();
  {
    await using lab = await WebLab.start(folder.path);
    await fillLab(lab.clientUrls, { ...options, objects: 50 });
  }
  const tours: Map<string, number>[] = [];
  for (let round = 0; round < options.rounds; round++) {
    await using lab = await WebLab.start(folder.path);
    await using page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });
    tours.push(await tour(lab, page));
  }
  const longest = tours.map((waits) => Math.max(...waits.values()));
  const slowest = tours.flatMap((waits) => [...waits]).toSorted(([, a], [, b]) => b - a);
  return {
    unit: 'ms',
    screens: Math.min(...tours.map((waits) => waits.size)),
    longestStall: { ...spread(longest, 0), wanted: `≤ ${WANTED_MS}` },
    slowest: slowest.slice(0, 8).map(([path, ms]) => `${path}: ${ms.toFixed(0)}`),
  };
}

/**
 * Visits every screen. Returns, by path, the longest time that the host took to answer a no-op command during that
 * visit.
 */
async function tour(lab: WebLab, page: Page): Promise<Map<string, number>> {
  const waits = new Map<string, number>();
  waits.set(
    '/',
    await longestWait(
      lab,
      page.goto(lab.url).then(() => settle(page)),
    ),
  );
  const paths = new Set([...(await linksOf(page)), ...UNLINKED]);
  for (const path of paths) {
    waits.set(
      path,
      await longestWait(
        lab,
        navigate(page, path).then(() => settle(page)),
      ),
    );
    for (const link of await linksOf(page)) {
      const siblings = [...paths].filter((known) => parentOf(known) === parentOf(link));
      if (parentOf(link) === '' || siblings.length < MAX_SIBLINGS) paths.add(link);
    }
  }
  return waits;
}

async function longestWait(lab: WebLab, visit: Promise<void>): Promise<number> {
  const state = { isOver: false };
  const visited = visit.finally(() => (state.isOver = true));
  let longest = 0;
  while (!state.isOver) {
    const askedAt = performance.now();
    // This lab has no auth callout, so the host answers `null` and does nothing else.
    await lab.control.call('access.callout', null);
    longest = Math.max(longest, performance.now() - askedAt);
    await delay(PROBE_EVERY_MS);
  }
  await visited;
  return longest;
}

async function settle(page: Page): Promise<void> {
  await page.getByRole('main').first().waitFor();
  await delay(DWELL_MS);
}

/** Navigates as the browser's back and forward buttons do, without reloading the page. */
function navigate(page: Page, path: string): Promise<void> {
  return page.evaluate((to) => {
    history.pushState(null, '', to);
    dispatchEvent(new PopStateEvent('popstate'));
  }, path);
}

function linksOf(page: Page): Promise<string[]> {
  return page
    .locator('a[href^="/"]:not([download])')
    .evaluateAll((links) => links.map((link) => (link as HTMLAnchorElement).pathname));
}

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/'));
}
