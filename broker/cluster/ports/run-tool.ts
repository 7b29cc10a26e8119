import { execFile } from 'node:child_process';

/**
 * Runs a system tool and returns its output, whatever its exit code: `lsof` exits with 1 if it could not read
 * everything.
 */
export function runTool(program: string, args: readonly string[]): Promise<string> {
  return new Promise((resolve) => {
    execFile(program, args, { timeout: 3_000, windowsHide: true, maxBuffer: 8 << 20 }, (_error, stdout) => {
      resolve(stdout);
    });
  });
}
