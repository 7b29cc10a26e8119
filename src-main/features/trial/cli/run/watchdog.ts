import { spawn } from 'node:child_process';

/**
 * The watchdog's script. It waits until its standard input closes, and then kills the process group whose id is its
 * argument. On Windows the argument is the pid of a shell. That shell has exited with its parent by then, so the script
 * kills the shell's children.
 */
const SCRIPT = `
const pid = Number(process.argv[1]);
process.stdin.resume().on('close', () => {
  if (process.platform !== 'win32') return process.kill(-pid, 'SIGKILL');
  const line = 'Get-CimInstance Win32_Process | Where-Object ParentProcessId -eq ' + pid +
    ' | ForEach-Object { taskkill /pid $_.ProcessId /t /f }';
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
  const watchdog = spawn(process.execPath, ['--input-type=commonjs', '--eval', SCRIPT, String(pid)], {
    detached: true,
    windowsHide: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    env: { ...env, ELECTRON_RUN_AS_NODE: '1' },
  });
  watchdog.on('error', () => undefined).unref();
  return () => void watchdog.kill('SIGKILL');
}
