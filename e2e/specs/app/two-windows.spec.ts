import { expect, test } from '../../fixtures.ts';
import { App } from '../../pages/app.ts';

test('two windows show the same lab, and a crash of one does not affect the other', async ({ app, lab, page }) => {
  const secondPage = await page.context().newPage();
  await secondPage.goto(lab.url);
  const second = new App(secondPage);
  await app.ready();
  await second.ready();

  await app.open('Streams');
  await app.page.getByRole('button', { name: 'Create ORDERS example' }).click();
  await second.open('Streams');
  await expect(second.streams.row('ORDERS')).toBeVisible();
  await second.open('Cluster');
  await second.cluster.kill('n3');
  await expect(app.page.getByRole('group', { name: 'Cluster health' })).toContainText('2/3 up');
  await app.open('Cluster');
  await expect(app.timeline.event(/n3 killed/)).toHaveCount(1);

  // Crashes the second window's renderer process while it is connected to the host.
  const crashed = secondPage.waitForEvent('crash');
  await Promise.all([crashed, secondPage.goto('chrome://crash').catch(() => {})]);
  await app.cluster.start('n3');
  await expect(app.cluster.node('n3')).toHaveAccessibleName(/, Up/);

  const thirdPage = await page.context().newPage();
  await thirdPage.goto(lab.url);
  await new App(thirdPage).ready();
  await thirdPage.close();
  await expect(app.page.getByRole('group', { name: 'Cluster health' })).toContainText('3/3 up');
  await app.cluster.kill('n2');

  // Without its host, the window shows the last state and stops its timers.
  await lab.stop();
  await expect(app.page.getByText(/^The connection to Jetlab’s host was lost/)).toBeVisible();
  await expect(app.timeline.region).toContainText('Not live');
  const stateAfter = async (ms: number) => {
    await page.waitForFunction((until) => Date.now() > until, Date.now() + ms);
    return [await app.cluster.node('n1').innerText(), await app.cluster.node('n2').innerText()];
  };
  const atTheEnd = await stateAfter(3_000);
  expect(await stateAfter(2_500)).toEqual(atTheEnd);
});

test('the palette opens a past moment, and the top bar shows the state at that moment', async ({ app }) => {
  await app.ready();
  const health = app.page.getByRole('group', { name: 'Cluster health' });
  await app.cluster.kill('n1');
  await expect(health).toContainText('2/3 up');
  await app.cluster.start('n1');
  await expect(health).toContainText('3/3 up');

  await app.command('n1 killed,');
  await expect(health).toContainText('2/3 up');
  await expect(health).toContainText(/at \d\d:\d\d:\d\d/);
  await expect(app.page.getByRole('complementary', { name: 'Event' })).toContainText('n1 killed');
  await expect(app.page.getByRole('main')).toContainText('not live');

  await app.page.keyboard.press('Escape');
  await expect(health).toContainText('3/3 up');
  await expect(health).not.toContainText('at ');
});
