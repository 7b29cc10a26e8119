import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '../../fixtures.ts';
import { CanvasPage } from '../../pages/canvas-page.ts';
import { meetsAA } from '../../pages/meets-aa.ts';
import { startShop } from '../../pages/shop-programs.ts';

test('a user draws an output under an input, plays the flow, and saves the instances that keep up', async ({
  app,
  lab,
}) => {
  const { page } = app;
  const canvas = new CanvasPage(page);
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const file = join(lab.workspace, 'designs', 'shop.yaml');
  const saved = () => readFileSync(file, 'utf8');
  await app.ready();
  await app.open('Designer');
  await button(/^Sample: shop/).click();
  await expect(page.getByRole('radio', { name: 'By flow' })).toBeChecked();
  await expect(canvas.box('Service mailer')).toBeInViewport({ ratio: 1 });

  await canvas.box('Input orders.{region}.placed').hover();
  await canvas.draw('the input orders.{region}.placed', canvas.box('Service mailer'));
  await canvas.name('mail.check');
  await expect.poll(saved).toContain('requests: [price.quote, mail.check]');
  await meetsAA(page, 'a drawing by flow');

  // On a busy machine, the two requests of payments are so slow that it would fall behind in place of shipping.
  writeFileSync(file, saved().replace(/(name: payments\n +instances:) 2/, '$1 8'));
  await expect(canvas.map).toContainText('× 8');

  await button('Play').click();
  await expect(page.getByText(/shipping falls behind by .*: it needs 2 instances/)).toBeVisible({ timeout: 30_000 });
  await expect(canvas.map).toContainText('End to end, api to mailer');
  await canvas.click(canvas.box('Service shipping'));
  await meetsAA(page, 'a flow that plays');
  await button('Run 2 instances').click();
  await button('Save in the design').click();
  await expect.poll(saved).toMatch(/name: shipping\n(.*\n)*? +instances: 2/);
  await expect(page.getByText(/falls behind/)).toBeHidden({ timeout: 30_000 });
  await button('Stop').click();
  await expect(canvas.balance).toContainText('Final balance');
});

test('running programs are drawn, become a design, and are held against it', async ({ app, lab }) => {
  const { page } = app;
  const canvas = new CanvasPage(page);
  const file = join(lab.workspace, 'designs', 'running.yaml');
  await app.ready();
  await using shop = await startShop(lab.firstPort);
  for (const number of [1, 2, 4, 5]) await shop.order(number);

  await app.open('Streams');
  await page.getByRole('button', { name: 'Show on canvas' }).click();
  await expect(canvas.box('Output mail.sent of mailer')).toBeVisible();
  await canvas.click(canvas.box('Service payments'));
  const program = page.getByRole('complementary', { name: 'Program payments' });
  await expect(program).toContainText(/For each orders\.us\.placed.*asks price\.quote4/s);
  await program.getByRole('button', { name: /^ORDERS #1/ }).click();
  await expect(program.getByRole('button', { name: 'Show trace' })).toBeVisible();
  await meetsAA(page, 'running programs');

  await page.getByRole('button', { name: 'Save as design' }).click();
  await expect(page.getByRole('radio', { name: 'By flow' })).toBeChecked();
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll('mail.sent', 'mail.done'));
  await expect(canvas.box('Output mail.done of mailer')).toBeVisible();
  await page.getByText('Programs', { exact: true }).click();
  await meetsAA(page, 'programs against a design');
  await page.getByRole('button', { name: 'Add to design', exact: true }).click();
  await page.getByRole('button', { name: 'Remove from design' }).click();

  await expect(page.getByText(/lines agree, 0 differ/)).toBeVisible();
  await expect.poll(() => readFileSync(file, 'utf8')).toContain('mail.sent');
});
