import type { Page } from '@playwright/test';
import { Boxes } from '../../desktop/boxes.ts';
import { closeWindow, expect, test } from '../../desktop/fixtures.ts';
import { App } from '../../pages/app.ts';
import { replaceText } from '../../pages/replace-text.ts';

/**
 * Waits until the main process has received the page's reports of unsaved work. It opens the Settings screen and waits
 * for its data. The main process handles calls in order, so the earlier reports have arrived by then.
 */
async function reportsArrived(app: App): Promise<void> {
  await app.open('Settings');
  await expect(app.page.getByRole('switch', { name: 'Start with the app' })).toBeChecked();
}

const requestText = (page: Page) => page.getByRole('textbox', { name: 'Text of request.yaml' });

test('the app asks before a reload, a close or a quit loses a text, and does what the user answers', async ({
  startApp,
  user,
}) => {
  const desktop = await startApp();
  const page = await desktop.window();
  const app = new App(page);
  await app.ready();
  const boxes = await Boxes.of(desktop, user);
  await app.open('Requests');
  await page.getByRole('button', { name: 'New request' }).first().click();
  await requestText(page).press('ControlOrMeta+End');
  await page.keyboard.type('# mine');
  await reportsArrived(app);

  await test.step('a reload keeps a request and asks nothing', async () => {
    await Promise.all([page.waitForEvent('load'), user.press('ctrl+r')]);
    await reportsArrived(app);
    expect(await boxes.open()).toEqual([]);
  });

  await test.step('closing asks about it, also before its screen was open again', async () => {
    await closeWindow(user);
    expect(await boxes.answer('Cancel')).toMatch(/request/);
    await app.open('Requests');
    await expect(requestText(page)).toContainText('# mine');
  });

  await test.step('a reload asks about a text that it would lose', async () => {
    await page.keyboard.press('ControlOrMeta+Shift+e');
    await replaceText(page.getByRole('textbox', { name: 'Payload', exact: true }), 'hello');
    await reportsArrived(app);
    await user.press('ctrl+r');
    const [asked] = await Promise.all([boxes.answer('Discard and continue'), page.waitForEvent('load')]);
    expect(asked).toBe('Discard what is not saved?\nThe message to publish');
    await reportsArrived(app);
  });

  await closeWindow(user);
  await boxes.answer('Discard and quit');
  expect(await desktop.ended).toBe(0);
});
