import { expect, test } from '../../fixtures.ts';

test('screens, palette, timeline and a kill work by keyboard', async ({ app }) => {
  const { page } = app;
  await app.ready();

  await page.keyboard.press('ControlOrMeta+3');
  await expect(page.getByRole('main', { name: 'Streams' })).toBeVisible();
  await page.keyboard.press('ControlOrMeta+1');
  await expect(page.getByRole('main', { name: 'Cluster' })).toBeVisible();

  await page.keyboard.press('ControlOrMeta+j');
  await expect(app.timeline.region.getByRole('button', { name: 'Expand the timeline' })).toBeVisible();
  await page.keyboard.press('ControlOrMeta+j');
  await expect(app.timeline.region.getByRole('button', { name: 'Collapse the timeline' })).toBeVisible();

  await test.step('Enter alone does not kill: it must be held', async () => {
    await page.keyboard.press('ControlOrMeta+k');
    await expect(app.palette.getByRole('combobox')).toBeFocused();
    await page.keyboard.type('kill n2');
    await page.keyboard.press('Enter');
    await expect(app.palette).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(app.cluster.node('n2')).toHaveAccessibleName(/, Up/);
  });

  await app.command('stop n3');
  await expect(app.cluster.node('n3')).toHaveAccessibleName(/, (Down|Stopped)/);
  await app.command('start n3');
  await expect(app.cluster.node('n3')).toHaveAccessibleName(/, Up/);

  await app.command('kill n2', { hold: true });
  await expect(app.cluster.node('n2')).toHaveAccessibleName(/, Down/);
});

test('the title of a screen does not take the focus from a control of that screen', async ({ app }) => {
  const { page } = app;
  const card = page.getByRole('button', { name: /^Event log/ });
  await app.ready();
  await page.evaluate(() => {
    document.addEventListener('focusin', ({ target, relatedTarget }) => {
      const isFromCard = relatedTarget instanceof Element && relatedTarget.matches('main li > button');
      if (isFromCard && target instanceof HTMLHeadingElement) document.body.dataset['taken'] = 'yes';
    });
  });

  // Repeats the steps, because the timing differs from the second time on: the screen's code is then cached, so the
  // screen renders before the palette has closed.
  for (let time = 0; time < 3; time += 1) {
    await app.open('Cluster');
    await app.command('new stream');
    await expect(card).toBeFocused();
  }

  expect(await page.locator('body').getAttribute('data-taken')).toBeNull();
});
