import type { Page } from '@playwright/test';
import type { DesktopApp } from '../../desktop/desktop-app.ts';
import { answer, asked, closeWindow } from '../../desktop/user.ts';
import { expect, test } from '../../fixtures.ts';
import { App } from '../../pages/app.ts';

const reload = (desktop: DesktopApp) =>
  desktop.evaluate(({ BrowserWindow, Menu }) => {
    BrowserWindow.getAllWindows()[0]?.focus();
    const entries = Menu.getApplicationMenu()?.items.flatMap((item) => item.submenu?.items ?? []);
    entries?.find(({ label }) => label === 'Reload')?.click();
  });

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
}) => {
  const desktop = await startApp();
  const page = await desktop.window();
  const app = new App(page);
  await app.ready();
  await answer(desktop, 'Cancel');
  await app.open('Requests');
  await page.getByRole('button', { name: 'New request' }).first().click();
  await requestText(page).press('ControlOrMeta+End');
  await page.keyboard.type('# mine');
  await reportsArrived(app);

  await test.step('a reload keeps a request and asks nothing', async () => {
    await Promise.all([page.waitForEvent('load'), reload(desktop)]);
    await reportsArrived(app);
    expect(await asked(desktop)).toBe('');
  });

  await test.step('closing asks about it, also before its screen was open again', async () => {
    await closeWindow(desktop);
    await expect.poll(() => asked(desktop)).toMatch(/request/);
    await app.open('Requests');
    await expect(requestText(page)).toContainText('# mine');
  });

  await test.step('a reload asks about a text that it would lose', async () => {
    await page.keyboard.press('ControlOrMeta+Shift+e');
    await page.getByRole('textbox', { name: 'Payload', exact: true }).fill('hello');
    await reportsArrived(app);
    await reload(desktop);
    await expect.poll(() => asked(desktop)).toBe('The message to publish');
    await answer(desktop, 'Discard and continue');
    await Promise.all([page.waitForEvent('load'), reload(desktop)]);
    await reportsArrived(app);
  });

  await answer(desktop, 'Discard and quit');
  await closeWindow(desktop);
  expect(await desktop.ended).toBe(0);
});
