import { fstatSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { claimFreeBlock } from '#broker/cluster/ports/index.ts';
import type { Cli } from '#cli/cli.ts';
import { upInForeground } from './foreground.ts';
import type { UpOptions } from './up-options.ts';

/**
 * Runs a temporary lab for the tests of the user's application, in any language. The user's usual lab is not touched.
 */
export async function upTemporary(cli: Cli, options: UpOptions): Promise<void> {
  const workspaceDir = await mkdtemp(join(tmpdir(), 'jetlab-up-'));
  const ports = typeof options.portBase === 'number' ? null : await claimFreeBlock(['n1', 'n2', 'n3']);
  const input = watchInput();
  try {
    const temporary = { firstPort: ports?.block.base ?? null, inputClosed: input.closed };
    await upInForeground({ ...cli, workspaceDir }, { ...options, ephemeral: true }, temporary);
  } finally {
    input.stop();
    await rm(workspaceDir, { recursive: true, force: true, maxRetries: 5 });
    ports?.release();
  }
}

/**
 * Watches stdin to detect that the parent process has exited: `closed` resolves when the pipe closes. If stdin is not a
 * pipe, it is not watched and `closed` never resolves. The reason is that a shell gives a background process
 * `/dev/null` as stdin, which ends at once.
 */
function watchInput(): { closed: Promise<void>; stop(): void } {
  const kind = fstatSync(0);
  // Do not use `isFIFO` to detect a pipe, because it is never true on Windows.
  const isPipe = !kind.isCharacterDevice() && !kind.isFile();
  if (!isPipe) return { closed: new Promise(() => undefined), stop: () => undefined };
  const { stdin } = process;
  const closed = new Promise<void>((resolve) => stdin.once('close', resolve).once('end', resolve).resume());
  return { closed, stop: () => void stdin.destroy() };
}
