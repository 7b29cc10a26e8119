import { appendFile, cp, mkdir, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';
import { replaceText } from '../../pages/replace-text.ts';

const CHARGE = `jetlab: request
name: Charge
subject: payments.charge
how: request
body: { total: 5 }
expect: { answer: { charged: 5 } }
`;

const PAYMENTS = `jetlab: mock
name: Payments
subject: payments.charge
service: { name: payments, version: 1.0.0 }
answers: [{ body: { charged: '{{request.total}}', id: '{{uuid}}' } }]
`;

// The shop has a WebSocket listener.
test.use({ opensListeners: true });

test('a user sends a saved request to a mock, and edits it here and in another editor', async ({ app, lab }) => {
  const folder = join(lab.workspace, 'requests');
  await mkdir(folder, { recursive: true });
  await mkdir(join(lab.workspace, 'mocks'), { recursive: true });
  await writeFile(join(folder, 'charge.yaml'), CHARGE);
  await writeFile(join(lab.workspace, 'mocks/payments.yaml'), PAYMENTS);
  const { page } = app;
  await app.ready();
  const places = page.getByRole('navigation', { name: 'Requests' });
  const result = page.getByRole('region', { name: 'Result' });

  await test.step('two presses after the window is open, the request is sent', async () => {
    await app.open('Requests');
    await page.getByRole('button', { name: 'Send', exact: true }).click();
    await expect(result).toContainText('No service answered: No client subscribes to payments.charge');
    await expect(page.getByTitle(join(folder, 'charge.yaml'))).toBeVisible();
  });

  await test.step('a mock answers in place of the service', async () => {
    await places.getByRole('link', { name: /^Mocks/ }).click();
    await page.getByText('Payments', { exact: true }).click();
    await expect(page.getByRole('switch', { name: 'Payments' })).toBeChecked();
    await places.getByRole('link', { name: /^Services/ }).click();
    await expect(page.getByRole('row', { name: /payments.*1\.0\.0/ })).toBeVisible();
    await meetsAA(page, 'services');
    await places.getByRole('link', { name: /^Requests/ }).click();
    await page.getByRole('button', { name: 'Send', exact: true }).click();
    await expect(result.getByText('as expected', { exact: true })).toBeVisible();
    await expect(result).toContainText('"charged": 5');
    await expect(result).toContainText('The mock Payments answered.');
    await meetsAA(page, 'requests');
  });

  await test.step('a change by another program is there at once, and not lost under an own one', async () => {
    const text = page.getByRole('textbox', { name: 'Text of charge.yaml' });
    await writeFile(join(folder, 'charge.yaml'), CHARGE.replace('total: 5', 'total: 6'));
    await expect(text).toContainText('total: 6');
    await expect(result).toContainText('This run sent another text');
    await expect(result.getByText('as expected', { exact: true })).toHaveCount(0);
    await text.press('ControlOrMeta+End');
    await page.keyboard.type('# mine');
    await writeFile(join(folder, 'charge.yaml'), CHARGE.replace('total: 5', 'total: 7'));
    await expect(page.getByRole('alert')).toContainText('Another program has changed this file');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await expect(page.getByRole('region', { name: 'Theirs' })).toContainText('total: 7');
    await page.getByRole('button', { name: 'Save merged text' }).click();
    await expect
      .poll(() => readFile(join(folder, 'charge.yaml'), 'utf8'))
      .toBe(`${CHARGE.replace('total: 5', 'total: 7')}# mine`);
    await expect(page.getByRole('alert')).toHaveCount(0);
  });

  await test.step('a new request becomes a file when it is saved', async () => {
    await page.getByRole('button', { name: 'New request' }).press('Enter');
    await expect(page.getByRole('textbox', { name: 'Name of the file' })).toBeFocused();
    await page.keyboard.type('orders/create');
    await page.keyboard.press('Tab');
    const created = page.getByRole('region', { name: 'orders/create.yaml' });
    await expect(created.getByRole('button', { name: 'Discard' })).toBeFocused();
    await page.getByRole('button', { name: 'Save' }).click();
    await expect(page.getByRole('treeitem', { name: 'create' })).toBeVisible();
    await expect
      .poll(() => readFile(join(folder, 'orders/create.yaml'), 'utf8').catch(String))
      .toContain('jetlab: request');
  });
});

test('a user writes a mock, changes it while it runs, and sends a folder', async ({ app, lab }) => {
  await mkdir(join(lab.workspace, 'requests/pay'), { recursive: true });
  await writeFile(join(lab.workspace, 'requests/pay/charge.yaml'), CHARGE);
  await writeFile(join(lab.workspace, 'requests/pay/notes.yaml'), 'todo: refunds');
  const { page } = app;
  await app.ready();
  const places = page.getByRole('navigation', { name: 'Requests' });
  const dialog = page.getByRole('dialog');
  const sendFolder = async () => {
    await places.getByRole('link', { name: /^Requests/ }).click();
    await page.getByRole('button', { name: 'Send a folder' }).click();
    await dialog.getByRole('button', { name: 'Send', exact: true }).click();
  };
  await app.open('Requests');
  await places.getByRole('link', { name: /^Mocks/ }).click();
  await page.getByRole('button', { name: 'New mock' }).click();
  await dialog.getByLabel('File name').fill('payments');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await expect(dialog).toHaveCount(0);
  await page.getByText('Payments', { exact: true }).click();
  await expect(page.getByRole('switch', { name: 'Payments' })).toBeChecked();

  await sendFolder();
  await expect(dialog).toContainText('1 of 1 request not as expected. 1 of 2 expectations held.');
  await expect(dialog).toContainText('The answer is not as expected: charged: missing');
  await expect(dialog).toContainText('pay/notes.yaml');
  await meetsAA(page, 'folder of requests');
  await dialog.getByRole('button', { name: 'Close' }).click();

  await places.getByRole('link', { name: /^Mocks/ }).click();
  await page.getByRole('button', { name: 'Edit Payments' }).click();
  await replaceText(dialog.getByRole('textbox', { name: 'Text of payments.yaml' }), PAYMENTS);
  await meetsAA(page, 'mock editor');
  const [file = ''] = await readdir(join(lab.workspace, 'mocks'));
  await appendFile(join(lab.workspace, 'mocks', file), '# from another editor\n');
  await dialog.getByRole('textbox').press('ControlOrMeta+s');
  await dialog.getByRole('button', { name: 'Overwrite with my text' }).click();
  await expect(dialog).toHaveCount(0);
  expect(await readFile(join(lab.workspace, 'mocks', file), 'utf8')).toBe(PAYMENTS);

  await test.step('a draft can be saved after its file is gone', async () => {
    await page.getByRole('button', { name: /^Edit / }).click();
    await replaceText(dialog.getByRole('textbox'), `${PAYMENTS}\n# draft`);
    await rename(join(lab.workspace, 'mocks', file), join(lab.workspace, 'stashed.txt'));
    await dialog.getByLabel('File name').press('ControlOrMeta+s');
    await expect(dialog).toHaveCount(0);
    expect(await readFile(join(lab.workspace, 'mocks', file), 'utf8')).toContain('# draft');
  });
  await places.getByRole('link', { name: /^Services/ }).click();
  await expect(page.getByRole('row', { name: /payments.*1\.0\.0/ })).toBeVisible();
  await sendFolder();
  await expect(dialog).toContainText('1 request as expected. 2 expectations held.');
});

test('a folder shows what was not checked, and the warnings of its files', async ({ app, lab }) => {
  await mkdir(join(lab.workspace, 'requests'), { recursive: true });
  await writeFile(join(lab.workspace, 'requests/note.yaml'), 'jetlab: request\nsubject: a\nhow: core\nowner: me\n');
  const dialog = app.page.getByRole('dialog');
  await app.ready();
  await app.open('Requests');

  await app.page.getByRole('button', { name: 'Send a folder' }).click();
  await dialog.getByRole('button', { name: 'Send', exact: true }).click();

  await expect(dialog.getByText('not checked', { exact: true })).toBeVisible();
  await expect(dialog).not.toContainText('as expected');
  await expect(dialog).toContainText(/Line 4: .*owner/);
});

test('one press saves a new request under the typed name, and a refused name saves nothing', async ({ app, lab }) => {
  const { page } = app;
  const name = page.getByRole('textbox', { name: 'Name of the file' });
  const save = page.getByRole('button', { name: 'Save', exact: true });
  const files = () => readdir(join(lab.workspace, 'requests')).catch(() => []);
  const create = async (typed: string) => {
    await page.getByRole('button', { name: 'New request' }).first().click();
    await expect(name).toBeFocused();
    await name.fill(typed);
  };
  await app.ready();
  await app.open('Requests');

  await create('good.yaml');
  await save.click();
  await expect.poll(files).toEqual(['good.yaml']);

  await create('other');
  for (const [typed, reason] of [
    ['good', 'There is a request good.yaml already'],
    ['../../out/new.yaml', 'must stay in its folder'],
    ['../x.yaml', 'must stay in its folder'],
    ['.hidden', 'begin with a dot'],
    ['a//b', 'A folder needs a name'],
  ] as const) {
    await name.fill(typed);
    await save.click();
    await expect(name).toHaveAccessibleDescription(new RegExp(reason));
    await expect(name).toHaveValue(typed);
  }
  await name.fill('second');
  await name.press('ControlOrMeta+S');
  await expect.poll(files).toEqual(['good.yaml', 'second.yaml']);
});

test('a user switches to a project, works with its schemas, services and branches, and saves a case', async ({
  app,
  lab,
}) => {
  const shop = join(lab.workspace, 'shop');
  const workspace = join(lab.workspace, 'projects/shop-1');
  await cp(join(import.meta.dirname, '../../../docs/examples/shop'), shop, { recursive: true });
  await mkdir(workspace, { recursive: true });
  await writeFile(join(workspace, 'project.json'), JSON.stringify({ file: join(shop, 'jetlab.yaml') }));
  const { page } = app;
  const places = page.getByRole('navigation', { name: 'Requests' });
  const dialog = page.getByRole('dialog');
  const switcher = page.getByRole('button', { name: /^Local cluster/ });
  await app.ready();

  await test.step('the window goes to the project, whose design is in the Designer', async () => {
    await switcher.click();
    await page.getByRole('button', { name: 'Start shop' }).click();
    await expect(switcher).toContainText('shop');
    await app.ready();
    await switcher.click();
    await expect(page.getByRole('button', { name: 'Open No project' })).toBeVisible();
    await page.getByRole('button', { name: 'Open the design of this project' }).click();
    await expect(page.getByRole('main')).toContainText('payments');
    await app.open('Requests');
    await page.getByRole('button', { name: 'Set up the lab' }).click();
    await expect(page.getByRole('list', { name: 'Differences' })).toContainText('stream ORDERS');
    await page.getByRole('button', { name: 'Create what is missing' }).click();
    await expect(page.getByText(/^Made the stream ORDERS/)).toBeVisible();
  });

  await test.step('the window notices a pull, and applies it after a preview', async () => {
    const design = join(shop, 'design.yaml');
    const before = await readFile(design, 'utf8');
    await writeFile(design, before.replace('name: ORDERS,', '$& max_msgs: 5000,'));
    await expect(switcher).toContainText('1 difference');
    await switcher.click();
    await page.getByRole('button', { name: 'Compare the lab with the project' }).click();
    await expect(dialog).toContainText('max_msgs no limit → 5,000');
    await dialog.getByRole('button', { name: 'Apply 1 change' }).click();
    await expect(page.getByRole('button', { name: 'Undo in History' })).toBeVisible();
    await expect(switcher).not.toContainText('difference');
  });

  await test.step('a confirmation ends when the file asks for another change', async () => {
    const design = join(shop, 'design.yaml');
    const before = await readFile(design, 'utf8');
    const anyway = dialog.getByRole('checkbox', { name: /Change ORDERS anyway/ });
    await writeFile(design, before.replace('name: ORDERS,', '$& deny_delete: true,'));
    await switcher.click();
    await page.getByRole('button', { name: 'Compare the lab with the project' }).click();
    await dialog.getByText(/Change ORDERS anyway/).click();
    await expect(anyway).toBeChecked();
    await meetsAA(page, 'set-up dialog');
    await writeFile(design, before.replace('name: ORDERS,', '$& deny_delete: true, deny_purge: true,'));
    await expect(dialog).toContainText('deny_purge');
    await expect(anyway).not.toBeChecked();
    await writeFile(design, before);
    await dialog.getByRole('button', { name: 'Cancel' }).click();
  });

  await test.step('the editor completes subjects, and the fields of their schema', async () => {
    await page.getByRole('button', { name: 'New request' }).click();
    const text = page.getByRole('textbox', { name: 'Text of request.yaml' });
    await replaceText(text, 'jetlab: request\nsubject: orders');
    await page.keyboard.type('.cr');
    await page
      .getByRole('option', { name: /^orders\.create/ })
      .first()
      .click();
    await page.keyboard.type('\nbody: { tot');
    await expect(page.getByRole('option', { name: /^total/ })).toContainText('number, required');
    await page.getByRole('option', { name: /^total/ }).click();
    await expect(text).toContainText('subject: orders.createbody: { total: ');
    await page.getByRole('button', { name: 'Discard' }).click();
  });

  await test.step('an endpoint is called with its schema as a form, and its times are drawn', async () => {
    await places.getByRole('link', { name: /^Mocks/ }).click();
    await page.getByText('Payments', { exact: true }).click();
    await expect(page.getByRole('switch', { name: 'Payments' })).toBeChecked();
    await places.getByRole('link', { name: /^Services/ }).click();
    await page.getByRole('row', { name: /payments/ }).click();
    await page.getByRole('button', { name: 'Call charge' }).click();
    await dialog.getByRole('textbox', { name: 'total' }).fill('12.5');
    await dialog.getByRole('button', { name: 'Call', exact: true }).click();
    await expect(dialog).toContainText('id is missing');
    await dialog.getByRole('textbox', { name: 'id', exact: true }).fill('7');
    await dialog.getByRole('button', { name: 'Call', exact: true }).click();
    await expect(dialog.getByText('as expected', { exact: true })).toBeVisible();
    await expect(dialog).toContainText('"total": 12.5');
    await meetsAA(page, 'call');
    await dialog.getByRole('radio', { name: 'Text' }).first().click();
    await replaceText(dialog.getByRole('textbox', { name: 'Payload' }), '{"id":8,"total":12.5,"gift":true}');
    await dialog.getByRole('radio', { name: 'Form' }).click();
    await expect(dialog.getByRole('textbox', { name: 'id', exact: true })).toHaveValue('8');
    await expect(dialog).toContainText('The form lacks parts of your text.');
    await dialog.getByRole('radio', { name: 'Text' }).click();
    await expect(dialog.getByRole('textbox', { name: 'Payload' })).toContainText('"gift":true');
    await dialog.getByRole('radio', { name: 'Form' }).click();
    await dialog.getByRole('textbox', { name: 'Subject' }).fill('no.schema');
    await expect(dialog).toContainText('The fields are those of the subject before.');
    await expect(dialog.getByRole('textbox', { name: 'total' })).toHaveValue('12.5');
    await expect(dialog).toContainText('This run sent another text');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('img', { name: /^Mean time .* 2 requests/ })).toBeVisible();
  });

  await test.step('a new key says which field is wrong', async () => {
    await app.open('KV');
    await page.getByText('settings', { exact: true }).first().click();
    await page.getByRole('button', { name: 'Key', exact: true }).click();
    await dialog.getByRole('textbox', { name: 'Key', exact: true }).fill('paid.7');
    await replaceText(dialog.getByRole('textbox', { name: 'Value of the new key' }), '1');
    await expect(dialog).toContainText('It must be a boolean');
    await dialog.getByRole('button', { name: 'Create key' }).click();
  });

  await test.step('a branch without the folder of requests, and the way back', async () => {
    await app.open('Requests');
    await page.getByRole('treeitem', { name: 'create-order' }).click();
    await page.getByRole('button', { name: 'Send', exact: true }).click();
    await expect(page.getByRole('region', { name: 'Result' })).toContainText('No client subscribes');
    const project = await readFile(join(shop, 'jetlab.yaml'), 'utf8');
    await rename(join(shop, 'requests'), join(lab.workspace, 'stashed'));
    await writeFile(join(shop, 'jetlab.yaml'), project.replace('name: shop', 'name: old-shop'));
    await expect(page.getByText('No requests yet')).toBeVisible();
    await expect(switcher).toContainText('old-shop');
    await cp(join(lab.workspace, 'stashed'), join(shop, 'requests'), { recursive: true });
    await expect(page.getByRole('region', { name: 'Result' })).toContainText('No client subscribes');
    await writeFile(join(shop, 'requests/refund.yaml'), CHARGE);
    await expect(page.getByRole('treeitem', { name: 'refund' })).toBeVisible();
  });

  await test.step('a case is listed before it is written, and before it is opened', async () => {
    await page.getByRole('button', { name: 'More for requests' }).click();
    await page.getByRole('menuitem', { name: 'Save a case' }).click();
    await dialog.getByRole('textbox', { name: 'Masks' }).fill('$..customer');
    await expect(dialog).toContainText('a masked copy of 2 streams');
    await meetsAA(page, 'case');
    await dialog.getByRole('button', { name: 'Save the case' }).click();
    await expect(dialog).toContainText('Saved the case');
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'More for requests' }).click();
    await page.getByRole('menuitem', { name: 'Open a case' }).click();
    await dialog.getByRole('textbox', { name: 'Path of the file' }).fill(join(lab.downloads, 'old-shop.jetlab'));
    await expect(dialog).toContainText('create-order.yaml: No service answered');
    await dialog.getByRole('button', { name: 'Open in a lab of its own' }).click();
    await expect(page.getByRole('button', { name: 'Show its recording' })).toBeVisible();
    await expect(page.getByRole('region', { name: 'Result' })).toContainText('No client subscribes');
    await expect(page.getByText('Runs before that time are those of its author.', { exact: true })).toBeVisible();
  });
});
