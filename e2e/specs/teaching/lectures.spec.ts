import { inRotation } from '#broker/testing/in-rotation.ts';
import { expect, test } from '../../fixtures.ts';
import { LecturePage } from '../../pages/lecture-page.ts';

/** Plays each lecture several times, to reveal rare failures. CI has the time for one lecture, once. */
const TIMES = Number(process.env['JETLAB_LECTURE_TIMES'] ?? (process.env['JETLAB_TEST_ROUND'] ? 1 : 3));

/** Plays every lecture that comes with Jetlab from start to end, with one key. Run with `npm test -- e2e lecture`. */
for (const title of inRotation(['What happens when a broker dies', 'Delivery guarantees by breaking them'], 1)) {
  test(`${title}: runs by a clicker alone, ${TIMES === 1 ? 'once' : `${TIMES} times in a row`}`, async ({ app }) => {
    const lecture = new LecturePage(app.page);
    await app.ready();
    for (let time = 1; time <= TIMES; time += 1) {
      const startedAt = Date.now();
      await app.open('Learn');
      await lecture.open(title);
      await lecture.begin(title);

      expect(await lecture.playByClicker()).toHaveLength(10);

      await lecture.next.click();
      await expect(lecture.panel).toHaveCount(0);
      await app.ready();
      console.log(`${title}, ${time}: ${Math.round((Date.now() - startedAt) / 1_000)} s`);
    }
  });
}

test('A server never comes back: runs by a clicker alone, and leaves three nodes', async ({ app }) => {
  test.slow();
  const title = 'A server never comes back, in ten minutes';
  const lecture = new LecturePage(app.page);
  await app.ready();
  await app.open('Learn');
  await lecture.open(title);
  await lecture.begin(title);

  expect(await lecture.playByClicker()).toHaveLength(4);

  await lecture.next.click();
  await expect(app.page.getByRole('group', { name: /^n\d+, / })).toHaveCount(3);
});
