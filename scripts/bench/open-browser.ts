import { join } from 'node:path';
import { chromium, type Browser } from '@playwright/test';
import { ensureChromium } from '../chromium.ts';

/** Launches a headless Chromium; `await using` closes it. */
export async function openBrowser(): Promise<Browser> {
  const { executablePath, args } = await ensureChromium(join(import.meta.dirname, '../..'), () => undefined);
  return chromium.launch({ executablePath, args });
}
