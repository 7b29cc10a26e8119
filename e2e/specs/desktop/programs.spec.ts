import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from '../../desktop/fixtures.ts';
import { App } from '../../pages/app.ts';

test('started from its icon, the app gives a program the PATH of the login shell, and three descriptors', async ({
  startApp,
  lab,
}) => {
  const [home, folder] = [join(lab.workspace, 'home'), join(lab.workspace, 'work')];
  for (const dir of [join(home, 'tools'), folder]) await mkdir(dir, { recursive: true });
  await writeFile(join(home, '.bash_profile'), 'PATH=$HOME/tools:$PATH\n');
  await writeFile(join(home, 'tools/only-here'), '#!/bin/sh\nenv > env\nexec ls /proc/self/fd > fds\n', {
    mode: 0o755,
  });
  await writeFile(join(folder, 'jetlab.yaml'), 'jetlab: project\nprograms:\n  probe:\n    run: only-here\n');
  const env = {
    HOME: home,
    SHELL: '/bin/bash',
    TERM: undefined,
    JETLAB_CACHE: join(process.env['HOME'] ?? '', '.cache/jetlab'),
  };
  const app = new App(await (await startApp({ env, args: [], cwd: folder })).window());
  await app.ready();

  await app.page.getByRole('button', { name: /^Start (probe|1 program)/ }).click();
  await app.page.getByRole('dialog').getByRole('button', { name: 'Run' }).click();

  // The fourth is the folder that `ls` reads.
  await expect.poll(() => readFile(join(folder, 'fds'), 'utf8').catch(() => '')).toBe('0\n1\n2\n3\n');
  expect(await readFile(join(folder, 'env'), 'utf8')).not.toContain('ELECTRON_RUN_AS_NODE');
});
