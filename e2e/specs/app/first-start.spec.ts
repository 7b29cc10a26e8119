import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { findTestBlock } from '#broker/testing/index.ts';
import { userPath } from '../../../scripts/test/user-path.ts';
import { App } from '../../pages/app.ts';

// This test clones the repository, so it does not see uncommitted changes.
test('`npm start` in a clean clone needs no compiler, prints a few lines, and the first failover works', async ({
  page,
}) => {
  test.skip(process.platform !== 'linux', 'It needs process groups, and a PATH of symbolic links.');
  await using cleanup = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), 'jetlab first start '));
  cleanup.defer(() => rm(folder, { recursive: true, force: true, maxRetries: 3 }));
  const clone = join(folder, 'clone');
  execFileSync('git', ['clone', '--quiet', join(import.meta.dirname, '../../..'), clone]);
  const env = {
    ...process.env,
    PATH: userPath(join(folder, 'bin')),
    JETLAB_WORKSPACE: join(folder, 'workspace'),
    JETLAB_FIRST_PORT: String((await findTestBlock(['n1', 'n2', 'n3'])).base),
    npm_config_prefer_offline: 'true',
  };

  const npm = spawn('npm', ['start', '--', '--web', '--no-open'], { cwd: clone, env, detached: true });
  const closed = once(npm, 'close');
  cleanup.defer(async () => {
    // Signal the whole process group, as Ctrl C does.
    if (npm.exitCode === null && npm.pid !== undefined) process.kill(-npm.pid, 'SIGINT');
    await closed;
  });
  let output = '';
  for (const stream of [npm.stdout, npm.stderr]) stream.on('data', (text: Buffer) => (output += text.toString()));
  await expect.poll(() => output, { timeout: 400_000 }).toMatch(/JetStream: |failed/);

  expect(output).toContain('JetStream: n1 n2 n3 are ready');
  expect(output).not.toMatch(/npm (?:warn|error)/i);
  expect(existsSync(join(clone, 'node_modules/vitest'))).toBe(false);

  await page.goto(/http:\S+/.exec(output)?.[0] ?? '');
  const app = new App(page);
  await app.ready();
  await page.getByRole('button', { name: 'Show me a failover' }).click();
  const guide = page.getByRole('status', { name: 'Failover guide' });
  await expect(guide).toContainText(/n\d leads ORDERS\. Hold its Kill/);
  await app.cluster.kill(await app.cluster.leaderName('ORDERS'));

  await expect(guide).toContainText(/leads ORDERS now\. Publishers waited \d/);
});
