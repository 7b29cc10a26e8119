import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

test('an import that is added to a design keeps its wildcard, and names what differs first', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  await app.open('Designer');
  const dialog = page.getByRole('dialog', { name: 'Import a design' });
  const choose = async (opener: Locator, name: string, text: string): Promise<void> => {
    const chooser = page.waitForEvent('filechooser');
    await opener.click();
    await (await chooser).setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  };
  await choose(page.getByRole('button', { name: 'Open file' }), 'shop.csv', 'Subject,Owner\nchat.all,support\n');
  await dialog.getByRole('button', { name: 'Use it' }).click();
  await expect(page.getByRole('row', { name: /^chat\.all/ }).first()).toBeVisible();

  await page.getByRole('button', { name: 'Design menu' }).click();
  await choose(
    page.getByRole('menuitem', { name: 'Open file' }),
    'more.csv',
    'Subject,Owner\nchat.>,-\nchat.all,sales\n',
  );

  await expect(dialog).toContainText('If you add it to shop');
  await expect(dialog).toContainText(/line 3: The design has the subject chat\.all too.* They differ in owner\./);
  await meetsAA(page, 'import into an open design');

  await dialog.getByRole('button', { name: 'Add to shop' }).click();

  const saved = () => readFileSync(join(lab.workspace, 'designs', 'shop.yaml'), 'utf8');
  await expect.poll(saved).toContain('chat.>');
  expect(saved()).toContain('owner: support');
});

test('a part that is chosen right before Use it counts, and one that fails can be taken back', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  await app.open('Designer');
  const dialog = page.getByRole('dialog', { name: 'Import a design' });
  const takePart = async (name: string): Promise<void> => {
    await dialog.getByRole('button', { name: 'Part of the file' }).click();
    await page.getByRole('option', { name }).click();
  };
  const texts = { 'a.csv': 'Subject\nchat.all\n', 'b.csv': 'Subject\nmail.sent\n', 'c.txt': '' };
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Open file' }).click();
  await (
    await chooser
  ).setFiles(
    Object.entries(texts).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
  );

  await takePart('Only a.csv');
  await takePart('Only c.txt');
  await expect(dialog).toContainText('It is empty');
  await takePart('Take everything');
  await takePart('Only b.csv');
  await dialog.getByRole('button', { name: 'Use it' }).click();

  await expect(page.getByRole('row', { name: /^mail\.sent/ }).first()).toBeVisible();
  expect(readFileSync(join(lab.workspace, 'designs', 'a.yaml'), 'utf8')).not.toContain('chat.all');
});

test('a page with a script shows what came and what is missing, and folds the rest away', async ({ app }) => {
  const { page } = app;
  await app.ready();
  await app.open('Designer');
  const script = 'nats stream add ORDERS --subjects "orders.>" --defaults\nnats stream add $NAME --subjects a';
  const text = `# Orders &amp; more\n\n\`\`\`sh\n${script}\n\`\`\`\n`;
  const chooser = page.waitForEvent('filechooser');

  await page.getByRole('button', { name: 'Open file' }).click();
  await (await chooser).setFiles({ name: 'README.md', mimeType: 'text/plain', buffer: Buffer.from(text) });

  const dialog = page.getByRole('dialog', { name: 'Import a design' });
  await expect(dialog.getByText('1 stream, 1 subject')).toBeVisible();
  await expect(dialog.getByText(/^Left out, line 5: nats stream add \$NAME/)).toBeVisible();
  await expect(dialog.getByText(/^Changed, line 4: allow_direct/)).toBeHidden();
  await dialog.getByText('2 minor remarks').click();
  await expect(dialog.getByText(/^Changed, line 4: allow_direct/)).toBeVisible();
  await meetsAA(page, 'the account of an import');
});
