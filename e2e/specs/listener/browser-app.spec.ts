import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createServer } from 'vite';
import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

test.use({ opensListeners: true });

test('a user opens WebSocket, and the sample runs in a page of an allowed origin only', async ({
  app,
  lab,
  browser,
}, info) => {
  const { page } = app;
  await app.ready();
  await app.open('Connect');
  await page.getByRole('link', { name: 'Browsers and devices' }).click();
  const section = page.getByRole('region', { name: 'WebSocket', exact: true });
  await section.getByRole('heading').click();
  const sample = section.getByRole('region', { name: 'page.js' });
  await expect(sample).toContainText(`ws://127.0.0.1:${lab.firstPort + 10_000}`);

  const root = join(lab.workspace, 'web');
  await mkdir(root);
  await symlink(join(import.meta.dirname, '../../../node_modules'), join(lab.workspace, 'node_modules'), 'junction');
  await writeFile(join(root, 'page.js'), await sample.innerText());
  await writeFile(join(root, 'index.html'), '<script type="module" src="page.js"></script>');
  const vite = await createServer({
    root,
    cacheDir: join(root, 'cache'),
    logLevel: 'silent',
    server: { host: '127.0.0.1', port: 0 },
  });
  await vite.listen();
  const own = await browser.newPage();
  const printed: string[] = [];
  own.on('console', (message) => printed.push(message.text()));
  const [url = ''] = vite.resolvedUrls?.local ?? [];

  await test.step('the page gets its own message, and is listed among the programs', async () => {
    await own.goto(url);
    await expect.poll(() => printed).toContain('received orders.created: {"id":1}');
    await app.open('Cluster');
    await page.getByRole('region', { name: 'Your programs' }).getByRole('link', { name: 'my-page' }).click();
    await expect(page.getByRole('grid', { name: 'Calls' })).toContainText(
      /publish.*orders\.created.*received by my-page/,
    );
    await page.goBack();
    await page.goBack();
  });

  await test.step('with other origins the page is refused, and the window says why', async () => {
    await section.getByRole('textbox', { name: 'Allowed origins' }).fill('https://app.example.com');
    await section.getByRole('button', { name: 'Set' }).click();
    await expect(async () => {
      await own.reload();
      await expect(page.getByRole('main')).toContainText(`The origin ${new URL(url).origin} is not allowed.`, {
        timeout: 3_000,
      });
    }).toPass();
    await meetsAA(page, 'Browsers and devices');
    await page.screenshot({ path: info.outputPath('listeners.png') });
  });
  await own.close();
  await vite.close();
});
