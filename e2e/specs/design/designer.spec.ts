import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '../../fixtures.ts';
import { savedFile } from '../../pages/saved-file.ts';

test('a user creates, fixes, applies, loads, changes and exports a design by keyboard @everyday', async ({
  app,
  lab,
}) => {
  const { page } = app;
  const { keyboard } = page;
  await app.ready();

  await app.command('New design');
  const dialog = page.getByRole('dialog', { name: 'New design' });
  await expect(dialog.getByRole('textbox', { name: 'Name' })).toBeFocused();
  await keyboard.press('ControlOrMeta+a');
  await keyboard.type('shop');
  await keyboard.press('Enter');
  await expect(page.getByRole('application', { name: 'System map' })).toBeVisible();
  await keyboard.press('Alt+1');
  await expect(page.getByText('No subjects yet')).toBeVisible();

  await keyboard.press('ControlOrMeta+Enter');
  await expect(page.getByRole('textbox', { name: 'New subject' })).toBeFocused();
  await keyboard.type('orders.{region}.{orderId}.(created|paid|cancelled)');
  await keyboard.press('Enter');
  await keyboard.press('ControlOrMeta+a');
  await keyboard.type('payments.{provider}.settled');
  await keyboard.press('Enter');
  await keyboard.press('Escape');
  const map = page.getByRole('treegrid', { name: 'Map of subjects' });
  await expect(map.getByRole('row', { name: /^payments\.\{provider\}\.settled, critical, core only/ })).toBeFocused();

  await keyboard.press('Home');
  await expect(map.getByRole('row', { name: 'orders, 3 subjects' })).toBeFocused();
  await keyboard.press('Alt+s');
  await expect(page.getByRole('complementary', { name: 'Planned stream ORDERS' })).toBeVisible();
  await keyboard.press('PageDown');
  await expect(map.getByRole('row', { name: /^payments\.\{provider\}\.settled/ })).toBeFocused();
  await keyboard.press('ArrowUp');
  await keyboard.press('Alt+s');
  await expect(
    map.getByRole('row', { name: /cancelled, critical, overlap of ORDERS and ORDERS_CANCELLED/ }),
  ).toBeVisible();

  const violations = page.getByRole('grid', { name: 'Violations' });
  await expect(violations.getByRole('row', { name: /Overlap/ })).toBeVisible();
  await keyboard.press('F8');
  await expect(violations.getByRole('row').first()).toBeFocused();
  await keyboard.press('Space');
  await expect(violations.getByRole('row', { name: /Overlap/ })).toBeHidden();
  await keyboard.press('F8');
  await expect(violations.getByRole('row').first()).toBeFocused();
  await keyboard.press('Space');
  await expect(page.getByRole('region', { name: 'Lint' }).getByText(/errors?$/)).toBeHidden();

  await keyboard.press('Alt+2');
  const table = page.getByRole('grid', { name: 'Subjects' });
  await expect(table.getByRole('gridcell').first()).toBeFocused();
  for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight', 'Shift+ArrowDown', 'Shift+ArrowDown']) {
    await keyboard.press(key);
  }
  await keyboard.type('40');
  await keyboard.press('Enter');
  await expect(table.getByRole('gridcell', { name: '40', exact: true })).toHaveCount(3);

  await keyboard.press('Alt+5');
  await expect(page.getByRole('heading', { name: /^3 steps to apply/ })).toBeVisible();
  await keyboard.press('ControlOrMeta+Shift+Enter');
  await expect(page.getByRole('heading', { name: 'Plan applied' })).toBeVisible();
  await expect(page.getByRole('heading', { name: 'The cluster matches the plan' })).toBeVisible();

  await app.command('Simulate load');
  const simulate = page.getByRole('dialog', { name: 'Simulate load from the plan' });
  await expect(simulate.getByRole('textbox', { name: 'Rate multiplier' })).toBeFocused();
  await keyboard.press('Enter');
  await expect(simulate).toBeHidden();
  await keyboard.press('Alt+1');
  await expect(map.getByRole('row', { name: /created.* [1-9]\d* messages per second$/ })).toBeVisible();

  await keyboard.press('End');
  await keyboard.press('ArrowLeft');
  await keyboard.press('ArrowLeft');
  await keyboard.press('F2');
  await keyboard.type('billing');
  await keyboard.press('Enter');
  await expect(map.getByRole('row', { name: /^billing\.\{provider\}\.settled/ })).toBeVisible();
  await keyboard.press('Alt+5');
  await expect(page.getByRole('heading', { name: /^\d steps? to apply$/ })).toBeVisible();
  await keyboard.press('ControlOrMeta+Shift+Enter');
  await expect(page.getByRole('heading', { name: 'Plan applied' })).toBeVisible();

  await app.command('Export the design');
  await page.getByRole('dialog', { name: 'Export' }).getByRole('button', { name: 'Save apply.sh' }).focus();
  expect((await savedFile(page, lab, () => keyboard.press('Enter'))).name).toBe('apply.sh');
  await page.getByRole('dialog', { name: 'Export' }).getByRole('button', { name: 'Format' }).press('Enter');
  await page.getByRole('option', { name: /\.conf/ }).press('Enter');
  await expect(page.getByText('The export enables JetStream for each account.')).toBeVisible();
  await expect(page.getByRole('option')).toHaveCount(0);
  await keyboard.press('Escape');

  await test.step('a new role opens in its name, and renaming or Esc leaves the focus in the form', async () => {
    await keyboard.press('Alt+1');
    await page.getByRole('button', { name: 'Plan', exact: true }).press('Enter');
    await page.getByRole('menuitem', { name: 'Role', exact: true }).press('Enter');
    await expect(page.getByRole('textbox', { name: 'Name', exact: true })).toBeFocused();
    await keyboard.type('till');
    await keyboard.press('Tab');
    const role = page.getByRole('complementary', { name: 'Role till' });
    await expect(role.getByRole('textbox', { name: 'Description' })).toBeFocused();
    const allowed = role.getByRole('textbox', { name: 'Allow' }).first();
    await allowed.fill('wrong');
    await keyboard.press('Escape');
    await expect(allowed).toHaveValue('');
    await expect(allowed).toBeFocused();
  });
});

test('opens broken, newer and hostile design files and shows their problems', async ({ app }) => {
  const { page } = app;
  await app.ready();
  const opened = async (name: string, text: string): Promise<void> => {
    await app.open('Designer');
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'Open file' }).click();
    await (await chooser).setFiles({ name, mimeType: 'application/yaml', buffer: Buffer.from(text) });
  };
  const problems = page.getByRole('region', { name: 'Problems in the text' });

  await opened('cycle.yaml', 'version: 1\nname: c\nsubjects: &a\n  - subject: a.b\n    more: *a\n');
  await expect(problems).toContainText('inside its own anchor');
  await expect(page.getByRole('textbox', { name: 'Text of cycle' })).toContainText('more: *a');

  await opened('deep.yaml', `name: d\nsubjects: ${'['.repeat(5_000)}${']'.repeat(5_000)}\n`);
  await expect(problems).toContainText('More than 100 levels');

  await opened('newer.yaml', 'version: 99\nname: n\nsubjects:\n  - { subject: a.b, shiny: yes }\nplans: [x]\n');
  const lint = page.getByRole('region', { name: 'Lint' });
  await lint.getByRole('button', { name: /problems in the text/ }).click();
  await expect(problems).toContainText('A newer Jetlab wrote this design');
  await expect(page.getByRole('textbox', { name: 'Text of newer' })).toContainText('plans: [x]');

  await opened('half.yaml', 'name: half\nroles:\n  - name: till\n    publish: { allow: orders.> }\n');
  await expect(page.getByRole('button', { name: /^half/ })).toBeVisible();
  await page.keyboard.press('Alt+5');
  const incomplete = page.getByRole('alert').filter({ hasText: 'line 4, column 16: publish.allow: it must be a list' });
  await incomplete.getByRole('button', { name: 'Open text' }).click();
  await expect(problems).toContainText('publish.allow');

  const hostile = '<img src=x onerror=alert(1)>';
  await opened(
    'hostile.yaml',
    `name: "${hostile}"\nsubjects:\n  - subject: "<script>.{__proto__}.b"\n  - subject: a..b\n`,
  );
  const map = page.getByRole('treegrid', { name: 'Map of subjects' });
  await expect(map.getByRole('row', { name: /<script>\.\{__proto__\}\.b/ })).toBeVisible();
  await expect(page.getByRole('grid', { name: 'Violations' })).toContainText('Token 2 is empty');
  await expect(page.locator('img[src="x"]')).toHaveCount(0);
});

test('the user says what the columns of a table have, and the next file of this form is understood', async ({
  app,
  page,
}) => {
  await app.open('Designer');
  const dialog = page.getByRole('dialog', { name: 'Import a design' });
  const open = async (text: string): Promise<void> => {
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'Open file' }).click();
    await (await chooser).setFiles({ name: 'events.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
    await expect(dialog).toBeVisible();
  };

  await open('What,Who,Since\nOrderPaid,till,2031\nOrderOpen,shop,2032\n');
  await expect(dialog).toContainText('Say which column has the subjects');
  await dialog.getByRole('button', { name: /What has/ }).click();
  await page.getByRole('option', { name: 'Subject', exact: true }).click();
  await expect(dialog.getByText('2 subjects', { exact: true })).toBeVisible();
  await dialog.getByRole('button', { name: /Who has/ }).click();
  await page.getByRole('option', { name: 'Publisher', exact: true }).click();
  await expect(dialog.getByRole('button', { name: /Who has/ })).toContainText('Publisher');
  await expect(dialog).toContainText('Jetlab left out the columns Since.');
  await page.keyboard.press('Escape');

  await open('Since,What,Who\n2033,OrderLost,shop\n');

  await expect(dialog.getByText('1 subject', { exact: true })).toBeVisible();
  await expect(dialog.getByRole('button', { name: /Who has/ })).toContainText('Publisher');
});

test('imports a table, adds pasted subjects with a stream, and shows what an editor changes', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  await app.open('Designer');
  const open = async (name: string, text: string): Promise<void> => {
    const chooser = page.waitForEvent('filechooser');
    await page.getByRole('button', { name: 'Open file' }).click();
    await (await chooser).setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  };

  await open('notes.txt', 'Call the shop tomorrow.');
  await expect(
    page.getByText('Jetlab cannot make a design from notes.txt. Jetlab finds nothing to import'),
  ).toBeVisible();
  await expect(page.getByText('No designs yet')).toBeVisible();

  await open('topics.csv', 'Topic;Owner;Partitions\norders/{id}/paid;billing;3\n');
  const dialog = page.getByRole('dialog', { name: 'Import a design' });
  await expect(dialog.getByText('1 subject', { exact: true })).toBeVisible();
  const refusal = await page.getByRole('region', { name: 'Notifications' }).boundingBox();
  const button = await dialog.getByRole('button', { name: 'Use it' }).boundingBox();
  expect(refusal!.y + refusal!.height).toBeLessThan(button!.y);
  await expect(dialog).toContainText('Jetlab left out the columns Partitions.');
  await expect(dialog.getByRole('row', { name: '2 orders/{id}/paid orders.{id}.paid' })).toBeVisible();
  await dialog.getByRole('button', { name: 'Use it' }).click();
  const map = page.getByRole('treegrid', { name: 'Map of subjects' });
  await expect(map.getByRole('row', { name: /^orders\.\{id\}\.paid/ })).toBeVisible();

  await page.keyboard.press('ControlOrMeta+Enter');
  const field = page.getByRole('textbox', { name: 'New subject' });
  await field.evaluate((input, text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', text);
    input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  }, 'Events\n- stock.counted\n- stock.moved\n- stock.lost\n');
  await page.getByRole('button', { name: 'Add 3' }).click();
  for (const name of ['counted', 'moved', 'lost'])
    await expect(map.getByRole('row', { name: new RegExp(`^stock\\.${name}`) })).toBeVisible();

  const violation = page.getByRole('grid', { name: 'Violations' }).getByRole('row', { name: /3 subjects of stock/ });
  await violation.getByRole('button', { name: 'Add stream STOCK' }).click();
  await expect(violation).toBeHidden();
  await expect(map.getByRole('row', { name: /^stock\.counted, critical, stored by STOCK/ })).toBeVisible();

  const file = join(lab.workspace, 'designs', 'topics.yaml');
  await expect.poll(() => readFileSync(file, 'utf8')).toContain('name: STOCK');
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replace('- subject: stock.lost', '- subject: stock.found # in the hall'),
  );
  await expect(map.getByRole('row', { name: /^stock\.found/ })).toBeVisible();
  await map.getByRole('row', { name: /^stock\.moved/ }).click();
  await page.keyboard.press('F2');
  await page.keyboard.type('sent');
  await page.keyboard.press('Enter');
  await expect.poll(() => readFileSync(file, 'utf8')).toContain('- subject: stock.sent');
  expect(readFileSync(file, 'utf8')).toContain('- subject: stock.found # in the hall');
});
