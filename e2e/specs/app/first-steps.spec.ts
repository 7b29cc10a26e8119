import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import { CanvasPage } from '../../pages/canvas-page.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

test('each first step gives way once it is taken, also after a reload', async ({ app, lab }) => {
  const { page } = app;
  const steps = page.getByRole('complementary', { name: 'Inspector' }).getByRole('heading', { level: 3 });
  await app.ready();
  await expect(steps).toHaveText(['Connect your program', 'Design before it is live', 'See a failover']);
  await meetsAA(page, 'first steps');

  await page.getByRole('button', { name: /Language of the sample/ }).click();
  await page.getByRole('option', { name: 'Python' }).click();
  await page.getByRole('button', { name: 'Show a sample' }).click();
  await expect(page.getByRole('region', { name: /^Python program/ })).toContainText(String(lab.firstPort));
  const status = page.getByRole('status', { name: 'Your program' });
  await expect(status).toHaveText('Waiting for a program');
  await (await connect({ name: 'short-lived', servers: `127.0.0.1:${lab.firstPort}` })).drain();
  await expect(status).toContainText('short-lived connected at');

  await app.open('Cluster');
  await page.getByRole('button', { name: 'Draw a system' }).click();
  await page.getByRole('button', { name: /^Sample: shop/ }).dblclick();
  await expect(new CanvasPage(page).box('Stream ORDERS')).toBeVisible();
  await expect(page.getByText('could not create the design')).toBeHidden();

  await app.open('Cluster');
  await page.reload();
  await expect(steps).toHaveText(['See a failover', 'Address for programs']);
  await page.setViewportSize({ width: 1100, height: 760 });
  await page.getByRole('region', { name: 'Get started' }).getByRole('button', { name: 'Show me a failover' }).click();
  await expect(page.getByRole('status', { name: 'Failover guide' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Get started' })).toBeHidden();
});

test('the empty list of object buckets offers an example', async ({ app }) => {
  await app.ready();
  await app.open('Objects');
  await meetsAA(app.page, 'an empty screen');

  await app.page.getByRole('button', { name: 'Create documents example' }).click();

  await expect(app.page.getByRole('row', { name: /welcome\.txt.*SHA-256/ })).toBeVisible();
});

test('in a narrow window the inspector of Live waits until it is asked for', async ({ app }) => {
  const { page } = app;
  const inspector = page.getByRole('complementary', { name: 'Live inspector' });
  await page.setViewportSize({ width: 1100, height: 760 });
  await app.ready();
  await app.open('Live');

  await page.getByRole('button', { name: 'Subscribe to all subjects' }).click();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await expect(inspector).toBeHidden();

  await page.getByRole('button', { name: 'Details' }).click();
  await expect(inspector).toBeVisible();
});
