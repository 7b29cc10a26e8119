import { basename } from 'node:path';
import type { Page } from '@playwright/test';
import { DesktopApp } from '../desktop/desktop-app.ts';
import type { Lab } from '../lab.ts';

/** Does something that saves a file: as a browser's download, or through the desktop app's dialog. */
export async function savedFile(
  page: Page,
  lab: Lab,
  save: () => Promise<unknown>,
): Promise<{ name: string; path: string }> {
  const path = await DesktopApp.of(page)?.save(save, lab.downloads);
  if (path !== undefined) {
    await page.getByText(path).first().waitFor();
    return { name: basename(path), path };
  }
  // Only the test's timeout applies: encoding a clip can take minutes while other tests run.
  const [download] = await Promise.all([page.waitForEvent('download', { timeout: 0 }), save()]);
  return { name: download.suggestedFilename(), path: await download.path() };
}
