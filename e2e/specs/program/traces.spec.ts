import { readFile } from 'node:fs/promises';
import { expect, test } from '../../fixtures.ts';
import { CanvasPage } from '../../pages/canvas-page.ts';
import { meetsAA } from '../../pages/meets-aa.ts';
import { startShop } from '../../pages/shop-programs.ts';

test('a developer follows an order from the list, a call, a message and a key, and saves its trace', async ({
  app,
  lab,
}) => {
  const { page } = app;
  await app.ready();
  const paid = Promise.withResolvers<void>();
  await using shop = await startShop(lab.firstPort, () => paid.promise);
  await shop.order(1);
  await shop.order(2);
  const id = await shop.order(3);
  const summary = page.getByRole('region', { name: 'Summary' });
  const spans = page.getByRole('treegrid', { name: 'Spans' });
  const showTrace = async (name: string | RegExp = 'Show trace') => {
    await page.getByRole('button', { name }).click();
    await expect(summary).toContainText(/Reached mailer after .*payments nak'ed it twice/);
  };

  await app.open('Live');
  await page.getByRole('link', { name: 'Traces' }).click();
  const listed = page.getByRole('grid', { name: 'Traces' }).getByRole('row', { name: /ORDERS #/ });
  await expect(listed).toHaveCount(3);
  await page.getByRole('searchbox', { name: 'Search subjects, headers and payloads' }).fill(id);
  await expect(listed).toHaveText([/ORDERS #3/]);
  await meetsAA(page, 'traces');
  await listed.click();
  await expect(spans).toContainText(/delivery 3.*in the program/);
  paid.resolve();
  await expect(summary).toContainText('Reached mailer');
  await expect(spans.getByRole('row', { name: /put key status/ })).toContainText('same id in key');

  await spans.getByRole('row', { name: /payments delivery 2/ }).click();
  await expect(page.getByRole('complementary', { name: 'Call' })).toContainText(
    /same sequence.*nak 300 ms.*traceparent/s,
  );
  await meetsAA(page, 'trace');
  for (const [entry, start] of [
    [/^Picture/, 'PNG'],
    [/^OpenTelemetry/, '"resourceSpans"'],
  ] as const) {
    await page.getByRole('button', { name: 'Save as' }).click();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('menuitem', { name: entry }).click(),
    ]);
    expect((await readFile(await download.path(), 'latin1')).slice(0, 30)).toContain(start);
  }

  await page.getByRole('button', { name: 'Show in the list' }).click();
  await showTrace();
  await page.goto(new URL('/streams/ORDERS/messages', page.url()).href);
  await page.getByRole('main').getByText('placed').first().click();
  await showTrace();
  await page.goto(new URL(`/kv/status/${id}`, page.url()).href);
  await showTrace(/^Show trace of revision/);
});

test('Play shows the trace of the message that the user sends', async ({ app }) => {
  const { page } = app;
  const canvas = new CanvasPage(page);
  await app.ready();
  await app.open('Designer');
  await page.getByRole('button', { name: /^Sample: shop/ }).click();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(async () => (await canvas.figuresOf('payments')).handled).toBeGreaterThan(0);

  await page.getByRole('button', { name: 'Send one message' }).click();

  const dialog = page.getByRole('dialog', { name: /^Trace of/ });
  await expect(dialog).toContainText(/Reached .*api.*publish.*delivery 1.*acked/s);
});
