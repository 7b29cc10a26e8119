import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { median } from '../statistics.ts';

/** The screens that show data of a lab from `fillLab`, each with a text of its first rows. */
const SCREENS = {
  '/cluster': 'n3',
  '/streams': 'S1',
  '/streams/S1/messages': '{"order"',
  '/streams/S1/consumers': 'c2',
  '/streams/S1/consumers/c1': 'c1',
  '/consumers': 'c2',
  '/kv/settings': 'key',
  '/objects/files': 'file-1',
  '/live/programs/shop': 'acked',
  '/live/traces': 's1.',
  '/monitor/history': 'was created',
  '/designer/plan': 'domain0',
};
/** A screen with none of these texts. */
const BETWEEN = '/new-stream/cluster';
const GIVE_UP_MS = 30_000;

/** The median milliseconds from opening each screen to the frame with its first rows. */
export async function timeScreens(page: Page, rounds: number): Promise<Map<string, number>> {
  const medians = new Map<string, number>();
  for (const [path, text] of Object.entries(SCREENS)) {
    const times: number[] = [];
    // The first round loads the code of the screen.
    for (let round = 0; round <= rounds; round++) {
      await open(page, BETWEEN, text, false);
      await delay(300);
      times.push(await open(page, path, text, true));
    }
    medians.set(path, median(times.slice(1)));
  }
  return medians;
}

/** Opens a screen, and returns the milliseconds until it shows a text, or no longer does. */
function open(page: Page, path: string, text: string, isShown: boolean): Promise<number> {
  return page.evaluate(
    async (wanted) => {
      const startedAt = performance.now();
      history.pushState(null, '', wanted.path);
      dispatchEvent(new PopStateEvent('popstate'));
      const shown = () => document.querySelector('main')?.textContent ?? '';
      do {
        await new Promise(requestAnimationFrame);
        if (performance.now() - startedAt > wanted.withinMs) throw new Error(`${wanted.path} shows: ${shown()}`);
      } while (shown().includes(wanted.text) !== wanted.isShown);
      return performance.now() - startedAt;
    },
    { path, text, isShown, withinMs: GIVE_UP_MS },
  );
}
