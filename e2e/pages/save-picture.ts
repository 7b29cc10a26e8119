import { join } from 'node:path';
import type { Page } from '@playwright/test';

/** Writes a picture of the manual. */
export async function savePicture(page: Page, name: string): Promise<void> {
  await page.mouse.move(0, 0);
  await page.screenshot({ path: join(import.meta.dirname, `../../resources/screenshots/${name}.png`) });
}
