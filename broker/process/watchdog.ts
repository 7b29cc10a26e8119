import { spawn } from 'node:child_process';

/** Waits until its standard input closes, and then kills the process group of its argument. */
const POSIX = 'read -r _; kill -9 "-$0"';

/** The same on Windows, for the pid of a shell. That shell has exited with its parent by then, so it kills its children. */
const WINDOWS = `
process.stdin.resume().on('close', () => {
  const line = 'Get-CimInstance Win32_Process | Where-Object ParentProcessId -eq ' + Number(process.argv[1]) + ' | ForEach-Object { taskkill /pid $_.ProcessId /t /f }';
  require('node:child_process').spawnSync('powershell', ['-NoProfile', '-Command', line], { windowsHide: true });
});`;

/**
 * Starts a small process that kills the user's program if this process is killed and cannot do so itself. The watchdog
 * notices that because the system closes its input pipe.
 *
 * @param pid of the leader of the program's process group; on Windows, of its shell
 * @returns a function that stops the watchdog and leaves the program running
 */
export function startWatchdog(pid: number): () => void {
  // Drops `NODE_OPTIONS`, which is meant for the user's program and not for the watchdog.
  const { NODE_OPTIONS: _, ...env } = process.env;
  const [program, ...args] =
    process.platform === 'win32'
      ? [process.execPath, '--input-type=commonjs', '--eval', WINDOWS]
      : ['/bin/sh', '-c', POSIX];
  const watchdog = spawn(program, [...args, String(pid)], {
    detached: true,
    windowsHide: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    env: { ...env, ELECTRON_RUN_AS_NODE: '1' },
  });
  watchdog.on('error', () => undefined).unref();
  return () => void watchdog.kill('SIGKILL');
}
