import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Dialed, Owner } from './socket.ts';
import { ownerInProc } from './sockets-in-proc.ts';

const run = promisify(execFile);

/** Whether `ownerOfSocket` takes only milliseconds. On other systems than Linux, it runs a command. */
export const FINDS_OWNERS_QUICKLY = process.platform === 'linux';

/**
 * Finds the process in these groups that has opened a connection; `null` if none has, or the connection has ended.
 *
 * @param groups the pids of their leaders. On Windows, a group is a process with its descendants
 */
export function ownerOfSocket(dialed: Dialed, groups: readonly number[]): Promise<Owner | null> {
  const find = process.platform === 'linux' ? ownerInProc : process.platform === 'win32' ? ownerOnWindows : ownerByLsof;
  return find(dialed, groups).catch(() => null);
}

/** Asks lsof, as on macOS. */
export async function ownerByLsof({ from, to }: Dialed, groups: readonly number[]): Promise<Owner | null> {
  const { stdout } = await run('lsof', ['-nP', '-a', `-iTCP:${from}`, `-g${groups.join(',')}`, '-Fgn']);
  const owner = stdout.split(/^p/m).find((lines) => new RegExp(`:${from}->.*:${to}$`, 'm').test(lines));
  const [, pid, group] = /^(\d+)\ng(\d+)/.exec(owner ?? '') ?? [];
  return group === undefined ? null : { pid: Number(pid), group: Number(group) };
}

/** Not tested on Windows. */
async function ownerOnWindows({ from, to }: Dialed, groups: readonly number[]): Promise<Owner | null> {
  const script =
    `$id = (Get-NetTCPConnection -LocalPort ${from} -RemotePort ${to}).OwningProcess; ` +
    `1..8 | ForEach-Object { $id; $id = (Get-CimInstance Win32_Process -Filter "ProcessId=$id").ParentProcessId }`;
  const { stdout } = await run('powershell.exe', ['-NoProfile', '-NonInteractive', '-Command', script], {
    windowsHide: true,
  }).catch((error: { stdout?: string }) => ({ stdout: error.stdout ?? '' }));
  const [pid = 0, ...parents] = stdout.split(/\s+/).map(Number);
  const group = [pid, ...parents].find((each) => groups.includes(each));
  return group === undefined ? null : { pid, group };
}
