import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { DesktopApp } from '../desktop/desktop-app.ts';

/** Writes a picture of the manual. */
export async function savePicture(page: Page, name: string): Promise<void> {
  const path = join(import.meta.dirname, `../../resources/screenshots/${name}.png`);
  await page.mouse.move(0, 0);
  await (DesktopApp.of(page)?.photograph(path) ?? page.screenshot({ path }));
}
