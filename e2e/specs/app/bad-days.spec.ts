import { expect, test } from '../../fixtures.ts';
import { hold } from '../../pages/hold.ts';

test('the window works and shows that there is no quorum while two of three nodes are down', async ({ app }) => {
  await app.ready();
  await app.cluster.kill('n1');
  await app.cluster.kill('n2');

  await expect(app.page.getByRole('group', { name: 'Cluster health' })).toContainText(/no quorum/i);
  await expect(app.cluster.node('n3')).toBeVisible();
  await app.open('Monitor');
  await app.open('Cluster');

  await app.cluster.start('n1');
  await expect(app.page.getByRole('group', { name: 'Cluster health' })).not.toContainText(/no quorum/i);
  await expect(app.page.getByRole('group', { name: 'Cluster health' })).toContainText('2/3 up');
});

test('explains why it refuses a short press, a bad name and overlapping subjects', async ({ app }) => {
  await app.ready();

  await test.step('a short press on a hold button only shows a hint', async () => {
    await app.cluster
      .node('n1')
      .getByRole('button', { name: /Kill −9/ })
      .click();
    await expect(app.page.getByRole('tooltip', { name: 'Hold to kill n1' })).toBeVisible();
    await expect(app.page.getByRole('tooltip')).toBeHidden();
    await expect(app.cluster.node('n1')).toHaveAccessibleName(/, Up/);
  });

  await app.open('Streams');
  await app.page.getByRole('button', { name: 'Create ORDERS example' }).click();
  await expect(app.streams.row('ORDERS')).toBeVisible();
  await app.streams.openForm();

  await test.step('the form shows the error in an invalid name while the user types', async () => {
    await app.streams.fill({ name: 'my stream', subjects: 'a..b' });
    await app.page.keyboard.press('Tab');
    await expect(app.streams.form).toContainText(/space/i);
    await expect(app.streams.form).toContainText(/token 2 is empty/i);
  });

  await test.step('the form names the overlapping stream and keeps its values', async () => {
    await app.streams.fill({ name: 'EU', subjects: 'orders.eu' });
    await app.page.keyboard.press('Tab');
    await expect(app.streams.form).toContainText(/overlap/i);
    await expect(app.streams.form).toContainText('ORDERS');
    await expect(app.streams.form.getByRole('textbox', { name: 'Name' })).toHaveValue('EU');
  });
});

test('wiping a node needs a hold and its typed name, and lists the affected streams', async ({ app }) => {
  await app.ready();
  await app.open('Streams');
  await app.page.getByRole('button', { name: 'Create ORDERS example' }).click();
  await expect(app.streams.row('ORDERS')).toBeVisible();
  await app.open('Cluster');
  await app.cluster.kill('n3');

  await hold(app.page, app.cluster.node('n3').getByRole('button', { name: /Wipe storage/ }));
  const dialog = app.page.getByRole('alertdialog', { name: 'Wipe storage of n3' });
  await expect(dialog).toContainText('ORDERS');
  const wipe = dialog.getByRole('button', { name: /Wipe/ });
  await dialog.getByRole('textbox').fill('n2');
  await expect(wipe).toBeDisabled();
  await dialog.getByRole('textbox').fill('n3');
  await wipe.click();

  await expect(dialog).toBeHidden();
  await app.cluster.start('n3');
  await expect(app.cluster.node('n3')).toHaveAccessibleName(/, Up/);
});

test('an open tab comes back after the app was killed, with a complete timeline', async ({ app, lab }) => {
  await app.ready();
  await app.cluster.kill('n2');

  await lab.kill();
  await expect(app.page.getByText(/connection|lost/i).first()).toBeVisible();
  await lab.start();
  // The open tab must reconnect to the restarted host without a reload.
  await app.ready();

  await expect(app.timeline.region.getByRole('option', { name: /n2 killed/ })).toHaveCount(1);
});

test('a hold ends when the pointer leaves, but not when the button moves away', async ({ app }) => {
  await app.ready();
  const { mouse } = app.page;
  const kill = app.cluster.node('n3').getByRole('button', { name: /Kill −9|Keep holding/ });
  await kill.hover();
  await Promise.all([mouse.down(), mouse.move(0, 0)]);
  await expect(app.page.getByRole('tooltip')).toContainText('Hold to kill n3');
  await mouse.up();
  await expect(app.cluster.node('n3')).toHaveAccessibleName(/, Up/);

  await kill.hover();
  await kill.evaluate((button) =>
    button.addEventListener('pointerdown', () => button.animate({ translate: ['0 -60px', '0 -60px'] }, 5_000)),
  );
  await mouse.down();
  await expect(app.cluster.node('n3')).toHaveAccessibleName(/, Down/);
  await mouse.up();
});

test('a window from before an update says so, and a reload shows the screen', async ({ lab, page }) => {
  // Simulates an update, after which the old chunk names no longer exist.
  await page.route('**/assets/SettingsScreen-*.js', (route) => route.fulfill({ status: 404 }));
  await page.goto(lab.url.replace('/#', '/settings#'));
  await expect(page.getByRole('alert').filter({ hasText: 'Jetlab was updated or stopped' })).toBeVisible();

  await page.unrouteAll();
  await page.getByRole('button', { name: 'Reload the window' }).click();
  await expect(page.getByRole('main', { name: 'Settings' })).toContainText('nats-server');
});
