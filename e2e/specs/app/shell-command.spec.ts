import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { testServerProgram } from '#broker/testing/index.ts';
import { expect, test } from '../../fixtures.ts';

test('Settings makes jetlab a command of the shell, and takes that back', async ({ lab, page }) => {
  test.skip(process.platform === 'win32', 'It needs a POSIX shell');
  const home = join(lab.workspace, 'home');
  mkdirSync(join(home, 'bin'), { recursive: true });
  symlinkSync(process.execPath, join(home, 'bin/node'));
  const env = { HOME: home, PATH: join(home, 'bin'), JETLAB_NATS_SERVER: testServerProgram().path };
  const status = () => spawnSync('/bin/sh', ['-c', 'jetlab shell status'], { env, encoding: 'utf8' });
  await lab.stop();
  Object.assign(lab.env, env);
  await lab.start();
  await page.goto(lab.url);
  await page.getByRole('link', { name: 'Settings' }).click();
  const section = page.getByRole('region', { name: 'Command line' });

  await section.getByRole('button', { name: 'Install the command' }).click();
  await expect(section).toContainText(`installed as ${home}/bin/jetlab`);
  expect(status()).toMatchObject({ status: 0, stdout: expect.stringContaining('jetlab is installed') });

  await section.getByRole('button', { name: 'Remove the command' }).click();
  await expect(section).toContainText('not a command of your shell');
  expect(status().status).toBe(127);
});
