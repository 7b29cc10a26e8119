import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { promisify } from 'node:util';

const run = promisify(execFile);

/** A connection on loopback, by the port of the client and that of the listener. */
export interface Dialed {
  from: number;
  to: number;
}

/** A process, and the pid of the leader of its group. */
export interface Owner {
  pid: number;
  group: number;
}

/**
 * Finds the process in these groups that has opened a connection; `null` if none has. On Linux the answer comes at once. On
 * other systems it takes a command, and a connection that has ended by then has no owner.
 *
 * @param groups the pids of their leaders. On Windows, a group is a process with its descendants
 */
export function ownerOfSocket(dialed: Dialed, groups: readonly number[]): Owner | null | Promise<Owner | null> {
  if (process.platform === 'linux') return ownerInProc(dialed, groups);
  return (process.platform === 'win32' ? ownerOnWindows(dialed, groups) : ownerByLsof(dialed, groups)).catch(
    () => null,
  );
}

function ownerInProc({ from, to }: Dialed, groups: readonly number[]): Owner | null {
  const hex = (port: number) => port.toString(16).toUpperCase().padStart(4, '0');
  const line = new RegExp(String.raw`^ *\d+: \w+:${hex(from)} \w+:${hex(to)}(?: +\S+){6} +([1-9]\d*)`, 'm');
  const [, inode] = line.exec(read('/proc/net/tcp')) ?? line.exec(read('/proc/net/tcp6')) ?? [];
  if (inode === undefined) return null;
  for (const pid of readdirSync('/proc').filter((name) => /^\d/.test(name))) {
    // By proc(5), the group is the third field after the name, which can have spaces and parentheses.
    const group = Number(read(`/proc/${pid}/stat`).split(') ').at(-1)?.split(' ')[2]);
    if (groups.includes(group) && filesOf(pid).includes(`socket:[${inode}]`)) return { pid: Number(pid), group };
  }
  return null;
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

/** A process can end while it is read. */
function read(path: string): string {
  try {
    return readFileSync(path, 'latin1');
  } catch {
    return '';
  }
}

function filesOf(pid: string): string[] {
  const target = (fd: string): string => {
    try {
      return readlinkSync(`/proc/${pid}/fd/${fd}`);
    } catch {
      return '';
    }
  };
  try {
    return readdirSync(`/proc/${pid}/fd`).map(target);
  } catch {
    return [];
  }
}
