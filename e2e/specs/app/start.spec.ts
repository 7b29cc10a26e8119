import { expect, test } from '../../fixtures.ts';

test('a window that waits for its host raises no alarm, and says so only after a while', async ({ app }) => {
  const { page } = app;
  const health = page.getByRole('group', { name: 'Cluster health' });
  const note = page.getByText('Connecting to Jetlab’s host.');
  await app.ready();
  await page.routeWebSocket('**/control', () => undefined);
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);

  await page.reload();

  await expect(health).toBeVisible();
  await expect(health).not.toContainText('No connection');
  await expect(note).toBeHidden();
  // The timeline must not render before the settings arrive, or it would open and close again.
  await expect(page.locator('[aria-label$=" the timeline"]')).toHaveCount(0);
  await expect(async () => {
    await page.clock.runFor(2_000);
    await expect(note).toBeVisible({ timeout: 200 });
  }).toPass();
});
