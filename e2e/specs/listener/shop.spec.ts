import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdir, mkdtemp, readFile, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { findFirstPortForListeners } from '#broker/testing/free-block.ts';
import { testServerProgram } from '#broker/testing/index.ts';

const ROOT = join(import.meta.dirname, '../../..');
const PROGRAMS: Record<string, string> = { jetlab: 'out/main/cli.js', vite: 'node_modules/vite/bin/vite.js' };

test('the shop runs by the commands of its README, and its page survives a killed node', async ({ page }) => {
  const home = await mkdtemp(join(tmpdir(), 'jetlab-shop-'));
  const cwd = join(home, 'shop');
  await cp(join(ROOT, 'docs/examples/shop'), cwd, { recursive: true });
  await mkdir(join(cwd, 'node_modules'));
  await symlink(join(ROOT, 'node_modules/@nats-io'), join(cwd, 'node_modules/@nats-io'), 'junction');
  const port = await findFirstPortForListeners();
  const env = {
    ...process.env,
    NO_COLOR: '1',
    FORCE_COLOR: undefined,
    XDG_CONFIG_HOME: home,
    XDG_DATA_HOME: home,
    JETLAB_FIRST_PORT: String(port),
    JETLAB_NATS_SERVER: testServerProgram().path,
    NATS_URL: `nats://127.0.0.1:${port}`,
    VITE_NATS_URL: `ws://127.0.0.1:${port + 10_000}`,
  };

  /** Starts a command from the shop example's README. A command with `npx` runs the tool from this checkout instead. */
  function start(command: string) {
    const [runner, name = '', ...args] = command.split(' ');
    const child = spawn(process.execPath, [runner === 'npx' ? join(ROOT, PROGRAMS[name] ?? '') : name, ...args], {
      cwd,
      env,
    });
    const run = { child, output: '', ended: once(child, 'close') };
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (run.output += String(chunk)));
    return run;
  }
  async function finish(command = ''): Promise<void> {
    const run = start(command);
    expect((await run.ended)[0], `${command}\n${run.output}`).toBe(0);
  }

  const readme = await readFile(join(cwd, 'README.md'), 'utf8');
  const [[up] = [], services = [], [check] = [], [kill, restart] = []] = [
    ...readme.matchAll(/```sh\n(.*?)\n```/gs),
  ].map(([, block = '']) => block.split('\n'));
  await finish(up);
  const running = services.map(start);
  try {
    const address = () => /http:\/\/localhost:\d+/.exec(running.map(({ output }) => output).join())?.[0];
    await expect.poll(address).toBeDefined();
    await page.goto(address() ?? '');
    // Retries the order, because it is refused while a service starts or a leader is elected.
    const order = () =>
      expect(async () => {
        await page.getByRole('button', { name: 'Order' }).click();
        await expect(page.getByRole('listitem').last()).toHaveText(/accepted, paid$/, { timeout: 5_000 });
      }).toPass({ timeout: 120_000 });

    await expect(page.getByRole('status')).toHaveText('Connected to n1');
    await order();
    await finish(check);
    await finish(kill);
    await expect(page.getByRole('status')).toHaveText(/Connected to n[23]/);
    await order();
    await finish(restart);
  } finally {
    for (const { child } of running) child.kill();
    await Promise.all(running.map(({ ended }) => ended));
    await finish('npx jetlab down');
    await rm(home, { recursive: true, force: true, maxRetries: 5 });
  }
});
