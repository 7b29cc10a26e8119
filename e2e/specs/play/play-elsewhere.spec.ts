import { ConfiguredServer } from '#broker/testing/index.ts';
import { expect, test } from '../../fixtures.ts';
import { CanvasPage } from '../../pages/canvas-page.ts';

test('a window on other servers says that Play runs on the lab, and shows the address for an own program', async ({
  app,
  lab,
}) => {
  await using server = await ConfiguredServer.start('');
  await lab.addContext('shop', { url: `nats://127.0.0.1:${server.clientPort}` });
  const { page } = app;
  const canvas = new CanvasPage(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await app.ready();
  await page.getByRole('button', { name: 'Local cluster' }).click();
  await page.getByRole('navigation', { name: 'Other clusters' }).getByRole('button', { name: 'shop' }).click();
  await expect(page.getByRole('button', { name: /^shop/ })).toBeVisible();
  await app.command('New design');
  await button('Create design').click();
  await button('New service').click();
  await canvas.name('web');

  await button('Play').click();

  await expect(page.getByText(/^Playing for/)).toBeVisible();
  await expect(page.getByText(/Play runs on the lab/)).toBeVisible();
  await expect(page.getByRole('button', { name: /Kill/ })).toHaveCount(0);
  await canvas.box('Service web').click();
  await button('Use my own program').click();
  await expect(page.getByText(/It needs no login/)).toBeVisible();
  await expect(page.getByText(/^nats:\/\/127\.0\.0\.1:/)).toBeVisible();
  await button('Stop').click();
  await expect(button('Play')).toBeVisible();
});
