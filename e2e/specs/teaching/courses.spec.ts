import type { Page } from '@playwright/test';
import { COURSES } from '#features/teaching/model/lesson/courses.ts';
import type { LessonRun } from '#features/teaching/model/lesson/lesson.ts';
import { expect, test } from '../../fixtures.ts';
import { whatCovers } from '../../pages/covered.ts';
import { HostSocket } from '../../pages/host-socket.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

/** Without `JETLAB_E2E_LONG=1`, only the first lesson of one course runs. With it, each step leaves a screenshot. */
const IS_LONG = process.env['JETLAB_E2E_LONG'] === '1';
const STEP = { timeout: 90_000 };

test.use({ viewport: { width: 1_280, height: 720 } });

for (const course of COURSES.filter(({ id }) => IS_LONG || id === 'delivery')) {
  test(`a learner goes through the course ${course.title} without looking for anything`, async ({ app, lab }, info) => {
    if (IS_LONG) test.setTimeout(15 * 60_000);
    const { lesson, page } = app;
    const shoot = (name: string) => IS_LONG && page.screenshot({ path: info.outputPath(`${name}.png`) });
    await app.ready();
    const host = await HostSocket.open(lab.url);
    let run = null as LessonRun | null;
    host.watch('lesson.run', (now) => (run = now));
    const card = page.getByRole('region', { name: course.title });
    const spans = page.getByRole('treegrid', { name: 'Spans' });
    await app.open('Learn');
    await expect(card).toContainText(`0 of ${course.lessons.length} done`);
    await card.getByRole('button', { name: /^Start / }).click();

    const ids = IS_LONG ? course.lessons : course.lessons.slice(0, 1);
    for (const [number, id] of ids.entries()) {
      await expect.poll(() => `${run?.id} ${run?.at}`, STEP).toBe(`${id} step`);
      while (run?.at === 'step') {
        const { step } = run;
        await expect(lesson.step(step.title).first()).toBeVisible();
        await expect(page.getByRole('heading', { level: 1, name: 'Learn' })).toBeHidden();
        if (step.point !== null && step.doneBy === null) await expectMarked(page, step.point);
        if (step.prediction) await predict(page, step.prediction.asks);
        if (step.point === 'live.slowTrace') await expect(spans).toContainText(/had no leader|duplicate/);
        await shoot(`${number + 1}-${id}-${String(step.index + 1).padStart(2, '0')}`);
        if (step.kind === 'do' && step.doneBy === null) {
          await expect(lesson.state).toHaveText(/^Waiting /);
          await expect(lesson.doForMe).toBeInViewport({ ratio: 1 });
          await lesson.doForMe.click();
        }
        await expect(lesson.next).toBeEnabled(STEP);
        if (step.kind === 'do') await shoot(`${number + 1}-${id}-${String(step.index + 1).padStart(2, '0')}-done`);
        await lesson.next.click();
        await expect.poll(() => run?.step.id, STEP).not.toBe(step.id);
      }
      await expect(lesson.step('The lesson is done')).toBeVisible(STEP);
      await page.getByRole('button', { name: id === ids.at(-1) ? 'Close the lesson' : /^Next: / }).click();
    }
    host.close();

    await expect(card).toContainText(`${ids.length} of ${course.lessons.length} done`);
    if (IS_LONG) await expect(card).toContainText('You have finished this course.');
    else await expect(card.getByRole('button', { name: 'Start Publish first, read later' })).toHaveText('Continue');
    await meetsAA(page, 'courses');
  });
}

test('a learner does the steps by hand, and finds each form filled in', async ({ app }) => {
  const { lesson, page } = app;
  const main = page.getByRole('main');
  const press = (name: RegExp) => main.getByRole('button', { name }).first().click();
  const goOn = async (title: string) => {
    await expect(lesson.state).toHaveText('Done by you.');
    await lesson.next.click();
    await expect(lesson.step(title)).toBeVisible();
  };
  await app.ready();
  await app.open('Learn');
  await page.getByRole('link', { name: 'Publish first, read later' }).click();
  await lesson.begin.click();
  await expect(lesson.step('Create a stream')).toBeVisible();

  await press(/^New stream/);
  await expectMarked(page, 'streams.new');
  await press(/^Create /);
  await goOn('Publish while nobody listens');
  await page.getByRole('button', { name: /^Publish 10 times/ }).click();
  await expect(lesson.state).toHaveText('Done by you.');
  await lesson.next.click();
  await predict(page, { kind: 'number', unit: 'messages', min: 1, max: 1, within: 0 });
  await lesson.next.click();
  await press(/^New consumer/);
  await press(/^Create /);
  await goOn('Read six and ack them');
  await expect(main.getByRole('textbox', { name: /messages/i })).toHaveValue('6');
  await lesson.leave();
});

/** Expects that the step has opened the screen of the element that it points at, and that nothing covers the element. */
async function expectMarked(page: Page, point: string): Promise<void> {
  const ring = page.locator('[data-lesson-ring]');
  const wanted = new RegExp(`^${point.replace(/\.(?:leader|follower|named|down)\b/, '.n\\d+')}$`);
  await expect.soft(ring).toHaveAttribute('data-lesson-ring', wanted);
  const marked = `[data-point="${await ring.getAttribute('data-lesson-ring')}"]`;
  await expect.soft.poll(() => whatCovers(page, marked)).toEqual([]);
}

async function predict(page: Page, asks: NonNullable<LessonRun['step']['prediction']>['asks']): Promise<void> {
  const form = page.getByRole('group', { name: 'Prediction' });
  if (asks.kind === 'choice') return form.getByText(asks.choices[0]!.text, { exact: true }).click();
  await form.getByRole('textbox').fill(String(asks.min));
  await form.getByRole('textbox').press('Enter');
}
