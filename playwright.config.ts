import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from '@playwright/test';
import { findChromium } from './scripts/chromium.ts';

/** End-to-end tests of the built app. `npm test` builds it, and decides which of them run in Electron. */
const browser = findChromium();
// Each test starts Jetlab, so a compile cache pays off.
process.env['NODE_COMPILE_CACHE'] ??= join(import.meta.dirname, 'node_modules/.cache/compiled');
/** The tag of the tests that a plain `npm test` runs. They cover each main capability once. */
const EVERYDAY = /@everyday/;
const DESKTOP = '**/specs/desktop/*.spec.ts';
/** These specs scan every screen in both themes, and open every dialog by keyboard. */
const ACCESSIBILITY = '**/{accessibility,dialogs}.spec.ts';
/** These specs play whole lectures several times, which takes minutes. */
const LECTURES = '**/{lecture,lectures,presenter}.spec.ts';
/** These specs write the pictures of the manual. */
const PICTURES = '**/pictures.spec.ts';
const REPORT = process.env['JETLAB_TEST_REPORT'] ?? 'test-results/e2e.json';

export default defineConfig({
  testDir: 'e2e/specs',
  // Playwright empties this folder when it starts, so each suite has its own.
  outputDir: REPORT.replace(/\.json$/, ''),
  // More workers than cores, because each test has its own lab and ports, and mostly waits for the lab.
  workers: 1 + Math.max(2, availableParallelism()),
  fullyParallel: true,
  forbidOnly: process.env['CI'] !== undefined,
  retries: 0,
  // Long timeouts cost nothing when a test passes. An election takes 4-9 s, and as long again when the votes were
  // split.
  timeout: 600_000,
  expect: { timeout: 90_000 },
  reporter: [['line'], ['json', { outputFile: REPORT }]],
  use: {
    // Shorter than the test timeout, so that a failure names the unreachable control.
    actionTimeout: 90_000,
    viewport: { width: 1440, height: 900 },
    // Tracing is off because it costs a tenth of the processor time. `--trace on` records a trace.
    trace: 'off',
    screenshot: 'only-on-failure',
    // Without a GPU, animations double the processor time of a page.
    contextOptions: { reducedMotion: 'reduce' },
    ...(browser !== null && { launchOptions: { executablePath: browser.executablePath, args: browser.args } }),
  },
  projects: [
    { name: 'everyday', grep: EVERYDAY },
    { name: 'extended', grepInvert: EVERYDAY, testIgnore: [DESKTOP, ACCESSIBILITY, LECTURES, PICTURES] },
    { name: 'desktop', testMatch: DESKTOP },
    { name: 'accessibility', testMatch: ACCESSIBILITY },
    { name: 'lectures', testMatch: LECTURES, timeout: 2_400_000 },
    // A sequence keeps a core busy, and has time limits.
    { name: 'sequences', testDir: 'e2e/sequences/window', workers: availableParallelism() },
    { name: 'controls', testDir: 'e2e/controls', timeout: 1_800_000 },
    { name: 'pictures', testMatch: [PICTURES, '**/tutorial.spec.ts'] },
  ],
});
