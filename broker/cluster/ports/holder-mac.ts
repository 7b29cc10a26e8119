import { runTool } from './run-tool.ts';

/**
 * Finds the program on a port with `lsof`, which is part of macOS. Without root it lists only the processes of this
 * user.
 */
export async function describeHolderOnMac(port: number): Promise<string | null> {
  const output = await runTool('/usr/sbin/lsof', ['-nP', `-iTCP:${port}`, '-sTCP:LISTEN', '-Fpc']);
  return parseLsof(output);
}

/**
 * Names the first process in the output of `lsof -F pc`, which has one field per line: `p812` for the pid, then
 * `cnginx` for the command.
 */
export function parseLsof(output: string): string | null {
  const pid = /^p(\d+)$/m.exec(output)?.[1];
  const name = /^c(.+)$/m.exec(output)?.[1];
  return pid === undefined ? null : `${name ?? 'a program'} (pid ${pid})`;
}
