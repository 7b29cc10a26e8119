import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import type { Locator, Page } from '@playwright/test';
import { expect, test } from '../../fixtures.ts';
import type { App } from '../../pages/app.ts';

/**
 * How to open a dialog with the keyboard. `at` is the path of its screen. `by` is the text to type into the command
 * palette, or a menu and one of its entries.
 */
interface DialogLocation {
  at: string;
  by: string | readonly [menu: string, entry: string];
}

const DIALOGS: Record<string, DialogLocation> = {
  'Lab states': { at: '/', by: 'lab states' },
  'Save the state of the lab': { at: '/', by: 'save the state of the lab' },
  'Run this cluster elsewhere': { at: '/', by: 'run this cluster elsewhere' },
  Recordings: { at: '/', by: 'recordings' },
  'Diagnostics for a bug report': { at: '/', by: 'diagnostics' },
  'Version of nats-server on n1': { at: '/', by: ['More for n1', 'Another nats-server'] },
  'Diagnosis of n1': { at: '/', by: ['More for n1', 'Diagnose n1'] },
  'New connection': { at: '/connections/clusters', by: 'connect to another cluster' },
  'New design': { at: '/designer', by: 'new design' },
  'Create a design from the cluster': { at: '/designer', by: 'create a design from the cluster' },
  'Import a design': { at: '/designer', by: 'import a design' },
  'Put load on ORDERS': { at: '/streams/ORDERS/overview', by: ['More for ORDERS', 'Put load'] },
  'Export messages of ORDERS': { at: '/streams/ORDERS/overview', by: ['More for ORDERS', 'Export messages'] },
  'Import messages into ORDERS': { at: '/streams/ORDERS/overview', by: ['More for ORDERS', 'Import messages'] },
  'Back up ORDERS': { at: '/streams/ORDERS/overview', by: ['More for ORDERS', 'Back up'] },
  'Purge ORDERS': { at: '/streams/ORDERS/overview', by: ['More for ORDERS', 'Purge'] },
  'Seal ORDERS': { at: '/streams/ORDERS/overview', by: ['More for ORDERS', 'Seal'] },
  'Reset billing': { at: '/', by: 'reset billing' },
  'Import keys into app': { at: '/kv/app', by: ['More on app', 'Import keys'] },
  'Export keys of app': { at: '/kv/app', by: ['More on app', 'Export keys'] },
  'Compare app': { at: '/kv/app', by: ['More on app', 'Compare'] },
  'Purge deleted markers of app': { at: '/kv/app', by: ['More on app', 'Purge deleted markers'] },
  'Bucket as a stream': { at: '/kv/app', by: ['More on app', 'Show bucket as a stream'] },
  'Two writers change one key': { at: '/kv/app', by: ['More on app', 'Show two writers'] },
  'Delete app': { at: '/kv/app', by: ['More on app', 'Delete bucket'] },
  'New object bucket': { at: '/objects', by: 'new object bucket' },
  'Export files as a folder': { at: '/objects/files', by: ['More for files', 'Export as a folder'] },
  'Link from files to another bucket': { at: '/objects/files', by: ['More for files', 'Link to another bucket'] },
  'Leftover chunks in files': { at: '/objects/files', by: ['More for files', 'Look for leftover chunks'] },
  'Settings of files': { at: '/objects/files', by: ['More for files', 'Change settings'] },
  'Delete files': { at: '/objects/files', by: ['More for files', 'Delete bucket'] },
};

/** Navigates without reloading the page. */
async function visit(page: Page, path: string): Promise<void> {
  await page.evaluate((to) => {
    history.pushState(null, '', to);
    dispatchEvent(new PopStateEvent('popstate'));
  }, path);
}

/** Connects a NATS client to the address that the window shows. */
async function connectTo(app: App) {
  await app.open('Connect');
  const address = /nats:\/\/127\.0\.0\.1:\d+/;
  const shown = await app.page.getByText(address).first().innerText();
  return connect({ servers: address.exec(shown)?.[0] ?? '' });
}

async function openBy({ page, palette, paletteMatch }: App, { at, by }: DialogLocation): Promise<Locator | null> {
  await visit(page, at);
  if (typeof by === 'string') {
    await page.keyboard.press('ControlOrMeta+k');
    await expect(palette.getByRole('combobox')).toBeFocused();
    await page.keyboard.type(by);
    await expect(paletteMatch).toBeVisible();
    await page.keyboard.press('Enter');
    return null;
  }
  const [menu, entry] = by;
  const button = page.getByRole('button', { name: menu, exact: true }).first();
  await button.focus();
  await page.keyboard.press('Enter');
  // Accepts the focus on any menu entry: the first can be disabled until its screen has loaded, and a later entry then
  // gets the focus.
  await expect(page.getByRole('menuitem').and(page.locator(':focus'))).toBeVisible();
  await expect(page.getByRole('menuitem', { name: entry }).first()).toBeEnabled();
  // Selects the menu entry by typing its first letters, as a keyboard user would.
  await page.keyboard.type(entry);
  await expect(page.getByRole('menuitem', { name: entry }).first()).toBeFocused();
  await page.keyboard.press('Enter');
  return button;
}

test('every dialog begins in its first field, and Esc closes it and gives the focus back', async ({ app }) => {
  test.slow();
  await app.ready();
  const { page } = app;
  const client = await connectTo(app);
  const manager = await jetstreamManager(client);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'], num_replicas: 3 });
  await manager.consumers.add('ORDERS', { durable_name: 'billing' });
  await manager.streams.add({ name: 'KV_app', subjects: ['$KV.app.>'], max_msgs_per_subject: 1, allow_direct: true });
  await jetstream(client).publish('$KV.app.title', 'Shop', { timeout: 20_000 });
  const chunks = ['$O.files.C.>', '$O.files.M.>'];
  await manager.streams.add({ name: 'OBJ_files', subjects: chunks, allow_rollup_hdrs: true, allow_direct: true });
  await client.close();

  for (const [name, way] of Object.entries(DIALOGS)) {
    await test.step(name, async () => {
      const opener = await openBy(app, way);
      const dialog = page.getByRole('dialog', { name }).or(page.getByRole('alertdialog', { name }));

      await expect(dialog).toBeVisible();
      await expect(dialog.locator('input, textarea, button, [data-typing]').and(page.locator(':focus'))).toBeVisible();
      await page.keyboard.press('Escape');

      await expect(dialog).toBeHidden();
      if (opener === null) await expect(page.locator('body')).not.toBeFocused();
      else await expect(opener).toBeFocused();
    });
  }
});

test('Enter does what the main button says, and a menu closes by Esc after its own button was used', async ({
  app,
}) => {
  await app.ready();
  const { page } = app;

  await app.command('new object bucket');
  const bucket = page.getByRole('dialog', { name: 'New object bucket' });
  await expect(bucket.getByRole('textbox', { name: 'Name' })).toBeFocused();
  await page.keyboard.type('photos');
  await page.keyboard.press('Enter');
  await expect(bucket).toBeHidden();
  await app.open('Objects');
  await expect(page.getByRole('row', { name: /^photos/ })).toBeVisible();

  await page.keyboard.press('ControlOrMeta+k');
  await page.keyboard.type('connect');
  await expect(app.palette.getByRole('option').first()).toHaveAccessibleName(/^Connect my program/);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('main', { name: 'Connect' })).toBeVisible();

  // The dialog proposes a name, and typing must replace it.
  await app.command('new design');
  await expect(page.getByRole('dialog', { name: 'New design' }).getByRole('textbox')).toBeFocused();
  await page.keyboard.type('shop');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/designer\/shop\/system$/);
  await expect(page.getByRole('application', { name: 'System map' })).toBeFocused();

  await app.command('new key-value bucket');
  await expect(page.getByRole('form', { name: 'New bucket' }).getByRole('textbox').first()).toBeFocused();
  await page.keyboard.type('settings');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/kv\/settings/);

  await page.keyboard.press('ControlOrMeta+Shift+e');
  const drawer = page.getByRole('complementary', { name: 'Publish' });
  await expect(drawer.getByPlaceholder('orders.eu.created')).toBeFocused();
  await page.keyboard.type('orders.new');
  await drawer.getByRole('button', { name: 'Saved' }).press('Enter');
  await expect(page.getByRole('textbox', { name: 'Template name' })).toBeFocused();
  await page.keyboard.type('an order');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(page.getByRole('button', { name: /^an order/ })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(drawer).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(drawer).toBeHidden();
});

test('keys reach a form from its choices too, and the focus is never lost', async ({ app }) => {
  await app.ready();
  const { page } = app;
  const { keyboard } = page;
  const client = await connectTo(app);
  const manager = await jetstreamManager(client);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'] });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  await manager.streams.add({ name: 'KV_app', subjects: ['$KV.app.>'], max_msgs_per_subject: 1, allow_direct: true });

  await test.step('Tab reaches the editor of a dialog, and leaves it', async () => {
    await visit(page, '/kv/app');
    await page.getByRole('button', { name: 'Key', exact: true }).press('Enter');
    const dialog = page.getByRole('dialog', { name: 'New key in app' });
    const value = dialog.getByRole('textbox', { name: 'Value of the new key' });
    await expect(value).toBeVisible();
    await keyboard.type('db');
    await keyboard.press('Tab');
    await keyboard.press('Tab');
    await expect(value).toBeFocused();
    await keyboard.type('{"port":1}');
    await keyboard.press('Tab');
    await expect(dialog.getByRole('button', { name: 'Cancel' })).toBeFocused();
    await keyboard.press('Shift+Tab');
    await keyboard.press('ControlOrMeta+Enter');
    await expect(dialog).toBeHidden();
    expect((await manager.streams.getMessage('KV_app', { last_by_subj: '$KV.app.db' }))?.string()).toBe('{"port":1}');
    await client.close();
  });

  await test.step('Enter on the chosen option presses the main button', async () => {
    await openBy(app, { at: '/streams/ORDERS/consumers/billing', by: 'reset billing' });
    const dialog = page.getByRole('dialog', { name: 'Reset billing' });
    await expect(dialog.getByRole('radio', { checked: true })).toBeFocused();
    await keyboard.press('Enter');
    await expect(dialog).toBeHidden();
  });

  await test.step('the form of a change has the focus, and Ctrl Enter goes on from a button', async () => {
    await page.getByRole('button', { name: 'Edit billing' }).press('Enter');
    const form = page.getByRole('form', { name: 'Edit billing' });
    const step = form.getByRole('heading').first();
    await expect(step).toBeFocused();
    const first = await step.innerText();
    await form.getByRole('button', { disabled: false }).first().press('ControlOrMeta+Enter');
    await expect(step).not.toHaveText(first);
  });

  await test.step('a form that disappears gives the focus to the screen', async () => {
    await app.command('show dead letters');
    await page.getByRole('textbox', { name: 'Stream name' }).press('Enter');
    await expect(page.getByText('No dead letters')).toBeVisible();
    await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  });
});
