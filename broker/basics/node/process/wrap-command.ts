import { accessSync, constants, existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { RunMark } from './run-mark.ts';

const BASH = '/bin/bash';
/** Only bash can close a descriptor above 9. With `-p` it reads no file of the user first. */
const CLOSE_OTHERS = 'for fd in /proc/self/fd/*; do fd=${fd##*/}; ((fd > 2)) && exec {fd}>&-; done; exec "$@"';

/**
 * The words that run a command with its mark, and with three descriptors: on Linux, Electron's files would stay open in
 * it. A program that is missing is left to fail with its own error.
 */
export function wrapCommand(
  words: readonly string[],
  mark: RunMark,
  place: { cwd?: string | undefined; env: NodeJS.ProcessEnv },
): readonly string[] {
  if (!isProgram(words[0] ?? '', place)) return words;
  const inherits = process.platform === 'linux' && 'electron' in process.versions && existsSync(BASH);
  return [...(inherits ? [BASH, '--norc', '-pc', CLOSE_OTHERS, 'jetlab'] : []), ...mark.limiting, ...words];
}

function isProgram(file: string, { cwd = '.', env }: { cwd?: string | undefined; env: NodeJS.ProcessEnv }): boolean {
  const folders = file.includes('/') ? ['.'] : (env['PATH']?.split(':') ?? []);
  return folders.some((folder) => {
    try {
      accessSync(resolve(cwd, folder, file), constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}
