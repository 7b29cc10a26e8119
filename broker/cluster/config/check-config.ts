import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readCheck, type AdditionProblem } from './additions.ts';

const CHECK_MS = 10_000;

/**
 * Checks a configuration with `nats-server -t`. Returns the error, or `null` if the configuration is valid.
 *
 * @param program the path of the nats-server binary
 * @param whole the complete configuration text, which ends with the lines that the user has added
 * @param own only the user's lines. The line number in the result refers to this text.
 */
export async function checkConfig(program: string, whole: string, own: string): Promise<AdditionProblem | null> {
  const before = whole.split('\n').length - own.split('\n').length;
  const folder = await mkdtemp(join(tmpdir(), 'jetlab-config-'));
  const file = join(folder, 'nats-server.conf');
  try {
    await writeFile(file, whole, { mode: 0o600 });
    return await new Promise((resolve) => {
      execFile(program, ['-t', '-c', file], { timeout: CHECK_MS }, (error, stdout, stderr) =>
        resolve(error === null ? null : readCheck(`${stdout}\n${stderr}`, before)),
      );
    });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
