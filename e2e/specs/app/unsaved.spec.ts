import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { expect, test } from '../../fixtures.ts';
import { replaceText } from '../../pages/replace-text.ts';

/** Reloads the page as F5 does. Returns whether the browser asked for confirmation first. */
async function reloadAsks(page: Page, choice: 'accept' | 'dismiss'): Promise<boolean> {
  const question = page.waitForEvent('dialog').then((dialog) => dialog[choice]().then(() => true));
  const loaded = page.waitForEvent('load').then(() => false);
  await page.evaluate('setTimeout(() => location.reload())');
  const asks = await Promise.race([question, loaded]);
  if (choice === 'accept') await loaded;
  return asks;
}

test('a reload keeps unsaved requests, stores no secret, and asks before it loses another text', async ({
  app,
  lab,
}) => {
  const { page } = app;
  const text = page.getByRole('textbox', { name: 'Text of request.yaml' });
  const stored = () => page.evaluate<string>('JSON.stringify([{ ...sessionStorage }, { ...localStorage }])');
  await app.ready();

  await test.step('a request is there after a reload, and can be saved', async () => {
    await app.open('Requests');
    await page.getByRole('button', { name: 'New request' }).first().click();
    await text.press('ControlOrMeta+End');
    await page.keyboard.type('# mine');
    await reloadAsks(page, 'accept');
    await expect(text).toContainText('# mine');
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    await expect
      .poll(() => readFile(join(lab.workspace, 'requests/request.yaml'), 'utf8').catch(String))
      .toContain('# mine');
    await expect.poll(stored).not.toContain('# mine');
  });

  await test.step('a request with a password stays out of the storage, and the browser asks', async () => {
    await text.press('ControlOrMeta+End');
    await page.keyboard.type('\nheaders: { Authorization: hunter2');
    await expect(text).toContainText('hunter2');
    expect(await stored()).not.toContain('hunter2');
    expect(await reloadAsks(page, 'dismiss')).toBe(true);
    await expect(text).toContainText('hunter2');
    expect(await reloadAsks(page, 'accept')).toBe(true);
  });

  await test.step('a message is unsaved until it is a template', async () => {
    await app.open('Cluster');
    await app.ready();
    await page.keyboard.press('ControlOrMeta+Shift+e');
    const drawer = page.getByRole('complementary', { name: 'Publish' });
    await drawer.getByRole('combobox', { name: 'Subject' }).fill('greetings');
    await replaceText(drawer.getByRole('textbox', { name: 'Payload', exact: true }), 'hello');
    expect(await reloadAsks(page, 'dismiss')).toBe(true);
    expect(await stored()).not.toContain('hello');
    await drawer.getByRole('button', { name: 'Saved' }).click();
    await page.getByRole('textbox', { name: 'Template name' }).fill('Hello');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: 'Remove the template Hello' })).toBeVisible();
    await expect.poll(() => page.evaluate("dispatchEvent(new Event('beforeunload', { cancelable: true }))")).toBe(true);
  });
});
