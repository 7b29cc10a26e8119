import { join } from 'node:path';
import type { AfterPackContext } from 'electron-builder';
import { bundleServer } from './bundle-server.ts';
import { buildWindowsCommand } from './windows-command.ts';

/**
 * electron-builder calls this before it packs the app for each CPU architecture. Creates the files in `build/` that
 * electron-builder.yml refers to.
 */
export default async function beforePack(context: AfterPackContext): Promise<void> {
  await bundleServer(context);
  if (context.electronPlatformName === 'win32') {
    await buildWindowsCommand(join(import.meta.dirname, '../../build/command/jetlab.exe'));
  }
}
