import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

test('a user edits logins as a table, asks what they allow, and connects with a password', async ({
  app,
  lab,
}, info) => {
  const { page } = app;
  await app.ready();
  await app.open('Connect');
  await page.getByRole('link', { name: 'Logins' }).click();

  await test.step('by keys: a new row has the focus, and a removed one takes its permissions with it', async () => {
    for (const [at, name] of ['amy', 'bob'].entries()) {
      await page.getByRole('button', { name: 'Add a user' }).press('Enter');
      await expect(page.getByRole('textbox', { name: 'Name', exact: true }).nth(at)).toBeFocused();
      await page.keyboard.type(name);
      await page.getByRole('textbox', { name: `${name}: publish, allow` }).fill(`${name}.>`);
    }
    await page.getByRole('button', { name: 'Remove amy' }).press('Enter');
    await expect(page.getByRole('textbox', { name: 'bob: publish, allow' })).toHaveValue('bob.>');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('textbox', { name: 'Name of a new account' })).toBeFocused();
  });

  await test.step('a user with permissions, whom the running servers take over', async () => {
    await page.getByRole('button', { name: 'Add a user' }).click();
    await page.getByRole('textbox', { name: 'Name', exact: true }).fill('web-shop');
    await page.getByRole('textbox', { name: 'New password of web-shop' }).fill('s3cret');
    await page.getByRole('textbox', { name: 'web-shop: publish, allow' }).fill('orders.>');
    await page.getByRole('textbox', { name: 'web-shop: publish, deny' }).fill('orders.secret');
    await page.getByRole('button', { name: 'Save logins' }).click();
    await expect(page.getByText('All nodes use them.').first()).toBeVisible();
    await meetsAA(page, 'Logins');
  });

  await test.step('the rules and a server tell what it may do', async () => {
    await page.getByRole('textbox', { name: 'Subject', exact: true }).fill('orders.secret');
    const answer = page.getByText(/web-shop may not publish on orders\.secret/);
    await expect(answer).toHaveText(/orders\.secret is denied\. n1 refuses it\./);
    await page.screenshot({ path: info.outputPath('logins.png') });
  });

  await test.step('the page Connect shows how to log in', async () => {
    await page.getByRole('link', { name: 'Connect', exact: true }).click();
    await page.getByRole('button', { name: /Log in as/ }).click();
    await page.getByRole('option', { name: 'web-shop' }).click();
    await expect(page.getByRole('region', { name: 'line for bash and zsh' })).toContainText("NATS_PASSWORD='s3cret'");
    await expect(page.getByRole('region', { name: 'nats CLI context' })).toContainText('--user web-shop');
    await expect(page.getByText(/web-shop may not publish to \$JS\.API\.INFO/)).toBeVisible();
    const application = await connect({ servers: `127.0.0.1:${lab.firstPort}`, user: 'web-shop', pass: 's3cret' });
    await application.close();
  });
});

test('a draft of the logins does not silently delete a user who was added in a terminal', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  await app.open('Connect');
  await page.getByRole('link', { name: 'Logins' }).click();
  await page.getByRole('button', { name: 'Add a user' }).click();
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('amy');
  const save = page.getByRole('button', { name: 'Save logins' });
  await expect(save).toBeEnabled();

  await lab.jetlab('access', 'user', 'web', '--publish', 'web.>');

  await expect(page.getByRole('alert').filter({ hasText: 'Somebody else has changed this' })).toBeVisible();
  await expect(save).toBeDisabled();
  await page.getByRole('button', { name: 'Keep my version' }).click();
  await expect(save).toBeEnabled();
  await page.getByRole('button', { name: 'Discard changes' }).click();
  await expect(page.getByRole('button', { name: 'Remove web' })).toBeVisible();
});

test('the window warns before a stop empties a stream in memory', async ({ app, lab }) => {
  const { page } = app;
  await app.ready();
  const application = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  const { streams } = await jetstreamManager(application);
  await streams.add({ name: 'CACHE', subjects: ['cache'], storage: 'memory' });
  await application.request('cache', 'mine');
  await application.close();
  const warning = /empties the streams in memory: CACHE \(1 message\)/;

  await app.command('stop all');
  await expect(page.getByText(/This stops the lab/)).toHaveText(warning);
});
