import { expect, test } from '../../fixtures.ts';
import { App } from '../../pages/app.ts';

test('the audience window follows screen, spotlight, captions, replay and the blank screen', async ({ app, page }) => {
  await app.ready();
  await app.page.keyboard.press('ControlOrMeta+Shift+p');
  await expect(page.locator('html')).toHaveAttribute('data-projector');

  const [audiencePage] = await Promise.all([page.context().waitForEvent('page'), app.command('open the audience')]);
  const audience = new App(audiencePage);
  const panel = page.getByRole('complementary', { name: 'Presenter' });
  await expect(panel).toContainText('1 audience window follows this one.');
  expect(audiencePage.url()).not.toContain('token');
  await expect(audiencePage.getByRole('navigation', { name: 'Screens' })).toHaveCount(0);
  await expect(audiencePage.locator('html')).toHaveAttribute('data-projector');

  await app.cluster.node('n2').press('Enter');
  await page.keyboard.press('ControlOrMeta+Shift+o');
  await expect(audiencePage.locator('html')).toHaveAttribute('data-spotlight');
  await expect(audiencePage.locator('[data-spot]')).toContainText('n2');
  await page.keyboard.press('Escape');
  await expect(audiencePage.locator('html')).not.toHaveAttribute('data-spotlight');

  await app.cluster.kill('n3');
  await expect(audiencePage.getByTestId('caption')).toContainText('n3');

  await page.evaluate(() => {
    WebSocket.prototype.send = new Proxy(Reflect.get(WebSocket.prototype, 'send'), {
      apply(send, socket, [frame]: [string]) {
        if (frame.includes('"presenter.end"')) document.body.dataset['hasEnded'] = 'yes';
        Reflect.apply(send, socket, [frame]);
      },
    });
  });
  await page.keyboard.press('PageUp');
  await expect(page.getByText(/, not live/).first()).toBeVisible();
  await expect(audiencePage.getByText(/, not live/).first()).toBeVisible();
  await audiencePage.keyboard.press('F5');
  await expect(audiencePage.getByText(/, not live/)).toHaveCount(0);

  // The clicker also works while the audience's window has the focus.
  await audiencePage.keyboard.press('b');
  await expect(audiencePage.getByText('Blank', { exact: true })).toBeAttached();
  await page.keyboard.press('b');
  await expect(audiencePage.getByText('Blank', { exact: true })).toHaveCount(0);

  // The presentation must never have ended, not even briefly while switching between live and replay.
  expect(await page.locator('body').getAttribute('data-has-ended')).toBeNull();

  await app.open('Streams');
  await expect(audiencePage.getByRole('heading', { name: 'Streams', exact: true })).toBeAttached();
  expect(audience.page.isClosed()).toBe(false);
});

test('a presenter saves the lab, replaces it with a ready-made state, and restores it', async ({ app, page }) => {
  await app.ready();
  await app.command('save the state of the lab');
  const saving = page.getByRole('dialog', { name: 'Save the state of the lab' });
  await saving.getByRole('textbox', { name: 'Name' }).fill('Before the lecture');
  await saving.getByRole('textbox', { name: 'Note' }).fill('Begin with n2');
  await saving.getByRole('button', { name: 'Save the state' }).click();
  await expect(saving).toBeHidden({ timeout: 60_000 });

  await app.command('lab states');
  await page.getByRole('button', { name: 'Begin from Three streams with R1, R2 and R3' }).click();
  await page.getByRole('button', { name: 'Replace the lab' }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await app.open('Streams');
  await expect(app.streams.row('THREE')).toBeVisible();

  await app.command('lab states');
  await page.getByRole('button', { name: 'Restore Before the lecture', exact: true }).click();
  await page.getByRole('button', { name: 'Restore the state' }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(app.streams.row('THREE')).toHaveCount(0);
  await app.command('presenter');
  await expect(page.getByRole('textbox', { name: 'Notes' })).toHaveValue('Begin with n2');
});
