import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdtemp, readFile, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { findFirstPortForListeners } from '#broker/testing/free-block.ts';
import { testServerProgram } from '#broker/testing/index.ts';

const ROOT = join(import.meta.dirname, '../../..');

test('the shop runs by the commands of its README, and its page survives a killed node', async ({ page }) => {
  const home = await mkdtemp(join(tmpdir(), 'jetlab-shop-'));
  const cwd = join(home, 'shop');
  await cp(join(ROOT, 'docs/examples/shop'), cwd, { recursive: true });
  await symlink(join(ROOT, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  const port = await findFirstPortForListeners();
  const env = {
    ...process.env,
    NO_COLOR: '1',
    FORCE_COLOR: undefined,
    XDG_CONFIG_HOME: home,
    XDG_DATA_HOME: home,
    JETLAB_FIRST_PORT: String(port),
    JETLAB_NATS_SERVER: testServerProgram().path,
  };

  /** Runs a command of the README with the Jetlab of this checkout, and returns what it prints. */
  async function finish(command = ''): Promise<string> {
    const child = spawn(process.execPath, [join(ROOT, 'out/main/cli.js'), ...command.split(' ').slice(3)], {
      cwd,
      env,
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
    expect((await once(child, 'close'))[0], `${command}\n${output}`).toBe(0);
    return output;
  }

  const readme = await readFile(join(cwd, 'README.md'), 'utf8');
  const [[up, logs] = [], [check] = [], [trace] = [], again = [], [kill, restart] = []] = [
    ...readme.matchAll(/```sh\n(.*?)\n```/gs),
  ].map(([, block = '']) => block.split('\n'));
  try {
    await finish(up);
    const address = async () => /http:\/\/localhost:\d+/.exec(await finish(logs))?.[0];
    await expect.poll(address).toBeDefined();
    await page.goto((await address()) ?? '');
    // Retries the order, because it is refused while a service starts or a leader is elected.
    const order = () =>
      expect(async () => {
        await page.getByRole('button', { name: 'Order' }).click();
        await expect(page.getByRole('listitem').last()).toHaveText(/accepted, paid$/, { timeout: 5_000 });
      }).toPass({ timeout: 120_000 });

    await expect(page.getByRole('status')).toHaveText('Connected to n1');
    await order();
    await finish(check);
    expect(await finish(trace)).toMatch(/worker delivery 1/);
    const printed = [];
    for (const command of again) printed.push(await finish(command));
    expect(printed.join()).toMatch(/Charged .*worker delivered again/s);
    await finish(kill);
    await expect(page.getByRole('status')).toHaveText(/Connected to n[23]/);
    await order();
    await finish(restart);
  } finally {
    await finish('npx --no-install jetlab down');
    await rm(home, { recursive: true, force: true, maxRetries: 5 });
  }
});
