import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Locator, Page } from '@playwright/test';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { company } from '#features/design/model/system/testing/company.ts';
import { pipeline } from '#features/design/model/system/testing/pipeline.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import { madeUp } from './made-up-design.ts';
import { openBrowser } from './open-browser.ts';
import { countFrames, framesOf, heapOf } from './page-figures.ts';
import { spread } from './statistics.ts';
import { WebLab } from './web-lab.ts';

const TIMEOUT_MS = 60_000;
const FLOW_SERVICES = 30;
const MAP_SIZES = [10, 60, 500];

/**
 * Measures the Designer screen in a real browser: how long a large design takes to open, the frame rate while it is
 * scrolled and linted, and the time from an edit until its lint result is shown.
 */
export async function designPage({ edits, scrollSeconds }: { edits: number; scrollSeconds: number }): Promise<object> {
  using folder = tempFolder('jetlab-design-');
  const huge = printDesign(madeUp(100_000, 100, 500));
  await mkdir(join(folder.path, 'designs'), { recursive: true });
  await writeFile(join(folder.path, 'designs', 'huge.yaml'), huge);
  await writeFile(join(folder.path, 'designs', 'large.yaml'), printDesign(madeUp(10_000, 100, 500)));
  await using browser = await openBrowser();
  logStep('starting');
  await using lab = await WebLab.start(folder.path);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(lab.url);
  await page.getByRole('link', { name: 'Designer' }).click();
  await page.getByRole('grid', { name: 'Designs' }).waitFor();

  logStep('opening 10,000 subjects');
  // Loads the screen's code before anything is measured.
  await openDesign(page, 'large', 10_000);
  await linted(page);
  logStep('edits of a subject');
  const subject = await editTimes(page, edits, 'subject');
  logStep('edits of a stream');
  const stream = await editTimes(page, edits, 'stream');

  logStep('opening 100,000 subjects');
  await delay(3_000);
  const heapBefore = await heapOf(page);
  const opened = await openDesign(page, 'huge', 100_000);
  logStep('scrolling while lint runs');
  const whileLinting = await scrolled(page, scrollSeconds);
  await linted(page);
  logStep('scrolling');
  const still = await scrolled(page, scrollSeconds);
  return {
    editToLint: {
      of: '10,000 subjects, 100 streams, 500 consumers',
      subjectMs: spread(subject, 1),
      streamMs: spread(stream, 1),
      wanted: '< 50 ms',
    },
    open: {
      of: `100,000 subjects, ${Math.round(huge.length / 1e6)} MB of YAML`,
      ...opened,
      wanted: 'first paint < 500 ms, open < 1,000 ms',
    },
    scrollFps: { whileLinting, afterLint: still, wanted: '≥ 50' },
    heapMB: { before: mb(heapBefore), after: mb(await heapOf(page)) },
  };
}

/**
 * Measures the designer's canvas: the time from a gesture to the frame that shows it, and the frame rate during a drag.
 */
export async function designMap({ edits }: { edits: number }): Promise<object> {
  using folder = tempFolder('jetlab-map-');
  await mkdir(join(folder.path, 'designs'), { recursive: true });
  for (const size of MAP_SIZES)
    await writeFile(join(folder.path, 'designs', `company-${size}.yaml`), printDesign(company(size)));
  await writeFile(join(folder.path, 'designs', 'flow.yaml'), printDesign(pipeline(FLOW_SERVICES)));
  await using browser = await openBrowser();
  await using lab = await WebLab.start(folder.path);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(lab.url);
  const map = page.getByRole('application', { name: 'System map' });
  const gestureMs: Record<string, object> = {};
  const gestures = async (design: string, service: string): Promise<object> => {
    await page.getByRole('link', { name: 'Designer' }).first().click();
    await page.getByRole('row', { name: new RegExp(`^${design}\\b`) }).dblclick();
    await page.getByRole('radio', { name: 'System' }).click();
    // Duplicate a consuming service, which adds a box, consumers and lines. The loop then times undo and redo of that
    // change.
    await map.getByRole('button', { name: `Service ${service}` }).click({ position: { x: 8, y: 4 } });
    await page.keyboard.press('ControlOrMeta+d');
    await map.getByRole('button', { name: `Service ${service}-copy` }).waitFor();
    const all: number[] = [];
    for (let i = 0; i < 2 * Math.ceil(edits / 2) + 4; i += 1) all.push(await redrawn(page, i % 2 === 1));
    // Skips the first runs, in which the browser compiles the code.
    return spread(all.slice(4), 1);
  };
  const byFlowMs = { [`${FLOW_SERVICES} services`]: await gestures('flow', 'fraud'), wanted: '< 300 ms' };
  for (const size of MAP_SIZES) gestureMs[`${size} subjects`] = await gestures(`company-${size}`, 'analytics');
  const dragFps = {
    of: `${MAP_SIZES.at(-1)} subjects`,
    box: await dragged(page, map.getByRole('button', { name: /^Stream / }).first()),
    line: await dragged(page, map.getByTitle(/^Drag a line from/).nth(20)),
  };
  return { gestureMs: { ...gestureMs, wanted: '< 50 ms' }, byFlowMs, dragFps: { ...dragFps, wanted: '≥ 50' } };
}

/** Drags from an element in a circle for three seconds, and back to where it began. */
async function dragged(page: Page, from: Locator): Promise<Awaited<ReturnType<typeof framesOf>>> {
  const { x = 0, y = 0, width = 0, height = 0 } = (await from.boundingBox()) ?? {};
  const [left, top] = [x + width / 2, y + height / 2];
  await page.mouse.move(left, top);
  await page.mouse.down();
  await countFrames(page);
  for (let angle = 0, end = performance.now() + 3_000; performance.now() < end; angle += 0.05) {
    await page.mouse.move(left + 120 * Math.sin(angle), top + 120 * (1 - Math.cos(angle)));
  }
  const frames = await framesOf(page);
  await page.mouse.move(left, top);
  await page.mouse.up();
  return frames;
}

async function redrawn(page: Page, isRedo: boolean): Promise<number> {
  await delay(300);
  return page.evaluate(async (shiftKey) => {
    const boxes = (): number => document.querySelectorAll('[aria-label="System map"] g[role="button"]').length;
    const before = boxes();
    const startedAt = performance.now();
    const isMac = navigator.userAgent.includes('Mac');
    document.body.dispatchEvent(
      new KeyboardEvent('keydown', {
        key: 'z',
        code: 'KeyZ',
        ctrlKey: !isMac,
        metaKey: isMac,
        shiftKey,
        bubbles: true,
      }),
    );
    do {
      // Wait until the frame is painted: a timer that is set in the frame's callback fires only after that.
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
      if (performance.now() - startedAt > 30_000) throw new Error('the map did not change');
    } while (boxes() === before);
    return performance.now() - startedAt;
  }, isRedo);
}

/** Prints the current step of the benchmark, to show where it hangs if it does. */
function logStep(doing: string): void {
  process.stderr.write(`  ${Math.round(performance.now() / 1_000)} s ${doing}\n`);
}

/**
 * Opens a design, and returns the times from the click to the screen's first frame and to the first frame with
 * subjects.
 */
async function openDesign(page: Page, id: string, subjects: number): Promise<{ firstPaintMs: number; openMs: number }> {
  return page.evaluate(
    async ({ wanted, rows }) => {
      const frame = (): Promise<number> => new Promise((resolve) => requestAnimationFrame(resolve));
      // Check the number of rows too, because the previous design may still be on screen.
      const isOpen = (): boolean =>
        Number(document.querySelector('[role="treegrid"]')?.getAttribute('aria-rowcount')) > rows &&
        document.querySelectorAll('[role="treegrid"] [data-path]').length > 0;
      const isThere = (): boolean => document.querySelector(`[aria-label="Loading ${wanted}"]`) !== null || isOpen();
      const startedAt = performance.now();
      history.pushState(null, '', `/designer/${wanted}`);
      dispatchEvent(new PopStateEvent('popstate'));
      let firstPaintMs = 0;
      while (!isOpen()) {
        await frame();
        if (firstPaintMs === 0 && isThere()) firstPaintMs = performance.now() - startedAt;
        if (performance.now() - startedAt > 60_000) throw new Error(`${wanted} did not open`);
      }
      await frame();
      const openMs = performance.now() - startedAt;
      return { firstPaintMs: Math.round(firstPaintMs || openMs), openMs: Math.round(openMs) };
    },
    { wanted: id, rows: subjects },
  );
}

async function linted(page: Page): Promise<void> {
  const panel = page.getByRole('region', { name: 'Lint' });
  await panel
    .getByText(/warning|error|No problems found/)
    .first()
    .waitFor({ timeout: TIMEOUT_MS });
  await panel.getByText('checking').waitFor({ state: 'detached', timeout: TIMEOUT_MS });
}

/** Times a series of edits, each from the input to the frame that shows the new findings. */
async function editTimes(page: Page, count: number, of: 'subject' | 'stream'): Promise<number[]> {
  if (of === 'subject') await page.locator('[role="treegrid"] [data-path][aria-label*="created"]').first().click();
  else {
    await page.getByRole('button', { name: 'Plan', exact: true }).click();
    await page.getByRole('menuitem', { name: 'D0', exact: true }).click();
    await subjectsField(page).waitFor();
  }
  const times: number[] = [];
  for (let i = 0; i < count + 2; i += 1) {
    times.push(await (of === 'subject' ? timed(page, 'the other class') : subjectsEdit(page, i)));
    await linted(page);
  }
  // Skips the first runs, in which the browser compiles the code.
  return times.slice(2);
}

function subjectsField(page: Page): Locator {
  return page.getByRole('complementary', { name: 'Planned stream D0' }).getByRole('textbox', { name: 'Subjects' });
}

async function subjectsEdit(page: Page, round: number): Promise<number> {
  await subjectsField(page).fill(round % 2 === 0 ? 'elsewhere.>' : 'domain0.*.*.*.>');
  return timed(page, 'leave the field');
}

/**
 * Makes an edit inside the page: clicks another "Class" radio button, or leaves the focused field. Returns the
 * milliseconds until the frame in which the findings change.
 */
async function timed(page: Page, edit: 'the other class' | 'leave the field'): Promise<number> {
  return page.evaluate(async (how) => {
    const panel = document.querySelector('section[aria-label="Lint"]');
    const words = (): string => (panel?.textContent ?? '').replace(/checking( again)?/, '');
    const before = words();
    const startedAt = performance.now();
    if (how === 'leave the field') (document.activeElement as HTMLElement | null)?.blur();
    else document.querySelector<HTMLElement>('[aria-label="Class"] [role="radio"][aria-checked="false"]')?.click();
    while (words() === before) {
      await new Promise((resolve) => requestAnimationFrame(resolve));
      if (performance.now() - startedAt > 30_000) throw new Error(`lint did not change: ${before}`);
    }
    return performance.now() - startedAt;
  }, edit);
}

async function scrolled(
  page: Page,
  seconds: number,
): Promise<{ mean: number; worstSecond: number; longestMs: number }> {
  await page.locator('[role="treegrid"]').hover();
  await countFrames(page);
  const end = performance.now() + seconds * 1_000;
  while (performance.now() < end) {
    await page.mouse.wheel(0, 400);
    await delay(30);
  }
  return framesOf(page);
}

function mb(bytes: number): number {
  return Math.round(bytes / 1e5) / 10;
}
