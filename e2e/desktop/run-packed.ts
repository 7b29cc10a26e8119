import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { findChromium } from '../../scripts/chromium.ts';
import { startStandIn } from './desktop-app.ts';

/*
 *   node e2e/desktop/run-packed.ts FOLDER
 *
 * Starts the desktop app from a packed folder that contains Node in place of Electron. For such a folder, this script
 * does the job of the `jetlab-desktop` executable. The app's windows are opened as Chromium pages.
 */
const [folder = ''] = process.argv.slice(2);
const resources = join(folder, 'resources');
const found = findChromium();
if (found === null) throw new Error('There is no Chromium. `npm test` fetches one.');
const browser = await chromium.launch({ executablePath: found.executablePath, args: found.args });
const app = startStandIn(
  {
    workspace: process.env['JETLAB_WORKSPACE'] ?? '',
    env: { STAND_IN_RESOURCES: resources },
    context: await browser.newContext(),
  },
  {
    execPath: join(folder, 'jetlab-desktop'),
    main: join(resources, 'app.asar/out/main/desktop.js'),
    onOutput: (text) => process.stderr.write(text),
  },
);
process.once('SIGTERM', () => void app.quit());
const code = await app.ended;
await browser.close();
process.exit(code ?? 1);
