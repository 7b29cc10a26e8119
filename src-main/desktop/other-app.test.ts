import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { startDesktopApp } from './other-app.ts';

test.runIf(process.platform === 'linux').each([
  ['is that of an editor', 'elsewhere', 'program'],
  ['is its own', '', 'image'],
])('another project opens in Jetlab when the AppImage in the environment %s', async (_, mounted, wanted) => {
  using folder = tempFolder();
  const started = join(folder.path, 'started');
  for (const name of ['program', 'image']) {
    writeFileSync(join(folder.path, name), `#!/bin/sh\necho ${name} "$@" > '${started}'\n`, { mode: 0o755 });
  }
  const { execPath } = process;
  onTestFinished(() => {
    process.execPath = execPath;
    vi.unstubAllEnvs();
  });
  process.execPath = join(folder.path, 'program');
  vi.stubEnv('APPIMAGE', join(folder.path, 'image')).stubEnv('APPDIR', join(folder.path, mounted));

  startDesktopApp('/lab', '/requests');

  await expect
    .poll(() => existsSync(started) && readFileSync(started, 'utf8'), { timeout: 30_000 })
    .toBe(`${wanted} --workspace /lab jetlab://open/requests\n`);
});
