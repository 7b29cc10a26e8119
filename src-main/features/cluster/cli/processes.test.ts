import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { isAlive } from './processes.ts';

test.runIf(process.platform === 'linux')(
  'a process that has ended is not alive, even if nobody collects it',
  async () => {
    // The shell starts a child, then replaces itself with `sleep`. As a parent, `sleep` never reaps that child.
    const parent = spawn('sh', ['-c', 'sleep 600 & echo $!; exec sleep 600']);
    onTestFinished(() => void parent.kill());
    const child = Number(String(await once(parent.stdout, 'data')));
    expect(isAlive(child)).toBe(true);

    process.kill(child, 'SIGKILL');

    await expect.poll(() => isAlive(child), { timeout: 60_000 }).toBe(false);
  },
);
