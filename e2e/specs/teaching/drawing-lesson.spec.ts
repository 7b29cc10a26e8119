import { expect, test } from '../../fixtures.ts';
import { CanvasPage } from '../../pages/canvas-page.ts';
import { hold } from '../../pages/hold.ts';

const TITLE = 'Draw it, then break it';

test('a learner draws, plays and breaks a system by hand, as the lesson says', async ({ app }) => {
  const { lesson, page } = app;
  const canvas = new CanvasPage(page);
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const nextStep = async (title: string) => {
    await lesson.next.click();
    await expect(lesson.step(title)).toBeVisible();
  };
  await app.ready();
  await lesson.openList();
  await lesson.row(TITLE).click();
  await lesson.begin.click();
  await expect(lesson.step('Draw a publisher')).toBeVisible();

  await button('New service').click();
  await canvas.name('checkout');
  await canvas.draw('checkout', 'subjects');
  await canvas.name('orders.paid');
  await nextStep('Draw a reader');
  await page.getByText('Do it for me', { exact: true }).click();
  await expect(canvas.box('Service shipping')).toBeVisible();
  await nextStep('No order may be lost');
  await canvas.box('Subject orders.paid').click();
  await button('Edit').click();
  await page.getByRole('radio', { name: 'Loss-critical' }).click();
  await canvas.draw('orders.paid', 'stores');
  await canvas.name('ORDERS');
  await nextStep('Play it');
  await button('Play').click();
  await nextStep('The reader stops');
  await lesson.panel(TITLE).getByText('Shipping never gets them').click();
  await nextStep('Stop the reader');
  await canvas.box('Service shipping').click();
  await button('Stop shipping').click();
  // Checks that the inspector does not cover what the learner is told to watch. Playwright's `trial` click fails on a
  // covered element.
  await canvas.balance.getByRole('columnheader', { name: 'lost', exact: true }).click({ trial: true });
  await canvas.box('Service shipping').click({ trial: true });
  await nextStep('Read through a consumer');
  await canvas.balance.getByRole('button', { name: 'Read it through a consumer' }).click();
  await canvas.box('Service shipping').click();
  await button('Start shipping').click();
  await nextStep('Stop the reader again');
  await canvas.box('Service shipping').click();
  await button('Stop shipping').click();
  await nextStep('The leader dies');
  await page.getByRole('textbox', { name: /How many orders does shipping lose/ }).fill('0');
  await page.keyboard.press('Enter');
  await nextStep('Kill the leader');
  const leader = /(n\d)\s+leads/.exec(await lesson.panel(TITLE).innerText())?.[1];
  await hold(page, page.getByRole('group', { name: `Node ${leader}` }).getByRole('button', { name: /Kill −9/ }));
  await nextStep('Start the reader');
  await canvas.box('Service shipping').click();
  await button('Start shipping').click();
  await nextStep('What you measured');
  await expect(lesson.result('Stopped, core NATS: lost')).toContainText(/[1-9]\d+ messages/);
  await expect(lesson.result('Leader killed, consumer: lost')).toContainText('0 messages');

  await lesson.leave();
  await expect(button('Stop')).toBeHidden();
});
