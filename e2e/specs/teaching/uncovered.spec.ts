import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { NAMED_SHAPES } from '#broker/cluster/lab/model/lab-shape.ts';
import type { LectureRun } from '#features/teaching/model/lecture/lecture.ts';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { test as base, expect } from '../../fixtures.ts';
import { SIZES, whatCovers, whatIsUnreadable } from '../../pages/covered.ts';
import { HostSocket } from '../../pages/host-socket.ts';

/**
 * These tests check, at three window sizes, that nothing covers the elements that a lesson or lecture points at.
 * Without `JETLAB_E2E_LONG=1`, they check only one lesson and one lecture, and only the steps before the first
 * election.
 */
const IS_LONG = process.env['JETLAB_E2E_LONG'] === '1';
const RESOURCES = join(import.meta.dirname, '../../../resources');
const shipped = (folder: string) =>
  readdirSync(join(RESOURCES, folder)).flatMap((name) => /^(.+)\.yaml$/.exec(name)?.[1] ?? []);
const LESSONS = IS_LONG ? shipped('lessons') : ['kill-versus-stop'];
const LECTURES = IS_LONG ? shipped('lectures') : ['broker-dies-in-ten'];

const NODES = '[role="group"][data-point^="node."]';
/**
 * The smallest readable font size, as a share of the window's height: 20 of 720 pixels, or about 5 cm on a projection
 * that is 1.8 m high.
 */
const BACK_ROW = 1 / 36;

const test = base.extend<{ host: HostSocket }>({
  host: async ({ lab, app }, provide) => {
    await app.ready();
    const host = await HostSocket.open(lab.url);
    await provide(host);
    host.close();
  },
});

/**
 * Polls `look` at each window size until it finds no problem, because the layout needs a moment. If problems remain,
 * the test fails but still checks the other sizes.
 */
async function atEachSize(page: Page, where: string, look: () => Promise<string[]>): Promise<void> {
  for (const size of SIZES) {
    await page.setViewportSize(size);
    await expect.soft
      .poll(look, { message: `${where} at ${size.width} x ${size.height}`, intervals: [50, 100, 250], timeout: 30_000 })
      .toEqual([]);
  }
}

for (const id of LESSONS) {
  test(`nothing covers what the lesson ${id} points at`, async ({ page, host }) => {
    let run = null as LessonRun | null;
    host.watch('lesson.run', (now) => (run = now));
    const until = (fits: (now: LessonRun) => boolean) =>
      expect.poll(() => run !== null && fits(run), { intervals: [50], timeout: 180_000 }).toBe(true);
    const shape = /^lab: (\S+)/m.exec(readFileSync(join(RESOURCES, 'lessons', `${id}.yaml`), 'utf8'))?.[1];
    if (shape !== undefined) await host.call('lab.resize', { size: NAMED_SHAPES[shape as keyof typeof NAMED_SHAPES] });
    await host.call('lesson.start', { id, from: 'beginning' });
    await until(({ at }) => at !== 'preparing');

    const goThere = page.getByRole('button', { name: 'Go to what the lesson points at' });
    const look = async () => {
      if (!(await goThere.isVisible())) return run?.step.doneBy ? [] : ['the step is not shown yet'];
      await goThere.dispatchEvent('click');
      const point = await page.locator('[data-lesson-ring]').getAttribute('data-lesson-ring');
      const wanted = new RegExp(`^${run?.step.point?.replace(/\.(?:leader|follower|named|down)\b/, '.n\\d+')}$`);
      if (point === null || !wanted.test(point)) return [`the ring is at ${point}`];
      return whatCovers(page, `[data-point="${point}"]${point === 'stage' ? `, ${NODES}` : ''}`);
    };
    while (run?.at === 'step') {
      const { step } = run;
      await expect(page.getByRole('heading', { level: 3, name: step.title, exact: true })).toBeVisible();
      for (const projector of step.point === null ? [] : [false, true]) {
        await host.call('settings.update', { projector });
        await expect(page.locator('html[data-projector]')).toHaveCount(Number(projector));
        await atEachSize(page, `${step.id}${projector ? ' on a projector' : ''}`, look);
      }
      if (!IS_LONG && step.kind === 'do') break;
      const asks = step.prediction?.asks;
      if (asks) {
        await host.call('lesson.answer', {
          step: step.id,
          value: asks.kind === 'number' ? asks.min : asks.choices[0]!.id,
        });
      }
      if (step.kind === 'do') await host.call('lesson.doForMe', { step: step.id });
      await until((now) => now.step.next.can);
      await host.call('lesson.next', null);
      await until((now) => now.step.id !== step.id);
    }
    expect(run?.at).not.toBe('failed');
  });
}

for (const id of LECTURES) {
  test(`the lecture ${id} is whole in every window, and the back row can read it`, async ({ app, lab, page, host }) => {
    test.slow();
    let run = null as LectureRun | null;
    host.watch('lecture.run', (now) => (run = now));
    const alone = await page.context().newPage();
    const [audience] = await Promise.all([page.context().waitForEvent('page'), app.command('open the audience')]);
    await alone.goto(lab.url);
    await host.call('settings.update', { projector: true });
    await host.call('lecture.start', { id, scene: null, isTrial: false });

    const scene = 'aside[aria-label="Scene"]';
    for (;;) {
      await expect.poll(() => run?.at, { intervals: [50], timeout: 180_000 }).toMatch(/ready|over|failed/);
      if (run?.at !== 'ready' || (!IS_LONG && run.index > 0)) break;
      const { beat, index, scenes } = run;
      const where = `${scenes[index]?.id}, ${beat}`;
      const nodes = (window: Page) => (run?.scene.path === '/cluster' ? whatCovers(window, NODES) : []);
      const parts = async (window: Page, selector: string) => [
        ...(await nodes(window)),
        ...(await whatCovers(window, selector)),
      ];
      await expect(audience.locator(`${scene} h2`)).toHaveText(scenes[index]?.title ?? '');
      await Promise.all([
        atEachSize(page, `${where}: presenter`, () => parts(page, 'section[aria-label="Lecture"] > button')),
        atEachSize(alone, `${where}: projector`, async () => [
          ...(await parts(alone, `${scene}, [data-caption]`)),
          ...(await whatIsUnreadable(alone, `${scene}, [data-caption]`, 0)),
        ]),
        atEachSize(audience, `${where}: audience`, async () => [
          ...(await parts(audience, `${scene}, [data-caption]`)),
          ...(await whatIsUnreadable(audience, `main > *, ${scene}, [data-caption]`, BACK_ROW)),
        ]),
      ]);
      // Retries the key press: the measurements can keep a page so busy that it disconnects, and the key press is then
      // lost.
      await expect(async () => {
        const hasMoved = () => run?.beat !== beat || run.index !== index || run.at !== 'ready';
        if (!hasMoved()) await audience.keyboard.press('PageDown');
        await expect.poll(hasMoved, { timeout: 20_000 }).toBe(true);
      }).toPass();
    }
    expect(run?.at).not.toBe('failed');

    // Presses Escape until the lecture has ended, because the first press may only turn off the spotlight.
    if (run?.at === 'ready') {
      await expect.poll(async () => (await audience.keyboard.press('Escape'), run), { intervals: [300] }).toBeNull();
    }

    // Covers the caption on purpose, to prove that `whatCovers` and `whatIsUnreadable` can report a problem.
    await audience.evaluate(() => {
      const cover = Object.assign(document.createElement('p'), { textContent: 'In the way' });
      Object.assign(cover.style, { position: 'fixed', inset: '50% 0 0', zIndex: '99', pointerEvents: 'none' });
      document.querySelector('main')?.append(cover);
    });
    expect(await whatCovers(audience, '[data-caption]')).toEqual([expect.stringContaining('“In the way” covers')]);
    expect(await whatIsUnreadable(audience, 'main', BACK_ROW)).toContainEqual(expect.stringContaining(' px'));
  });
}
