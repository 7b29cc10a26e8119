import { execFile } from 'node:child_process';
import { readFileSync, readlinkSync } from 'node:fs';
import { promisify } from 'node:util';

const run = promisify(execFile);

/**
 * What the operating system reports about a running process. A pid alone does not identify a process, because pids are
 * reused.
 */
export interface ProcessIdentity {
  /**
   * The start time, in the operating system's own format. Use it only to compare with start times from the same
   * machine.
   */
  startTime: string;
  /** The path of the process's executable; `null` if the operating system does not report it. */
  program: string | null;
  commandLine: string;
}

/** The identity of a running process; `null` if there is none with this pid, or only a zombie. */
export async function identifyProcess(pid: number): Promise<ProcessIdentity | null> {
  switch (process.platform) {
    case 'linux':
      return identifyOnLinux(pid);
    case 'win32':
      return identifyOnWindows(pid);
    default:
      return identifyWithPs(pid);
  }
}

/**
 * Identifies a process from /proc. By proc(5), field 3 of `stat` is the state, and field 22 the start time in clock
 * ticks since boot. The boot id is added to make the start time unique.
 */
function identifyOnLinux(pid: number): ProcessIdentity | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The second field is the program's name in parentheses. It can contain spaces and parentheses.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const [state, ticks] = [fields[0], fields[19]];
    if (state === 'Z' || state === 'X' || ticks === undefined) return null;
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
    const commandLine = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').join(' ').trim();
    return { startTime: `${boot}/${ticks}`, program: linkTarget(`/proc/${pid}/exe`), commandLine };
  } catch {
    return null;
  }
}

function linkTarget(path: string): string | null {
  try {
    return readlinkSync(path).replace(/ \(deleted\)$/, '');
  } catch {
    return null;
  }
}

/**
 * Identifies a process with BSD `ps`, for macOS and similar systems. `lstart` has 24 characters in the C locale. Not
 * tested on macOS.
 */
async function identifyWithPs(pid: number): Promise<ProcessIdentity | null> {
  try {
    const env = { ...process.env, LC_ALL: 'C' };
    const { stdout } = await run('ps', ['-ww', '-p', String(pid), '-o', 'stat=,lstart=,command='], { env });
    const match = /^\s*(\S+)\s+(\S{3} \S{3} [ \d]\d \d{2}:\d{2}:\d{2} \d{4})\s+(.*)$/.exec(stdout.trimEnd());
    if (!match?.[2] || match[1]?.startsWith('Z')) return null;
    return { startTime: match[2], program: null, commandLine: match[3] ?? '' };
  } catch {
    return null;
  }
}

/** Identifies a process with PowerShell. Not tested on Windows. */
async function identifyOnWindows(pid: number): Promise<ProcessIdentity | null> {
  const script =
    // Forces UTF-8. Otherwise the output is in the console's code page, and a path with non-ASCII letters would not
    // match.
    `[Console]::OutputEncoding = [Text.Encoding]::UTF8; ` +
    `$p = Get-CimInstance Win32_Process -Filter 'ProcessId=${pid}'; if ($p) { ` +
    `@{ s = $p.CreationDate.ToFileTimeUtc().ToString(); e = $p.ExecutablePath; c = $p.CommandLine } | ConvertTo-Json }`;
  try {
    const { stdout } = await run('powershell.exe', ['-NoProfile', '-NonInteractive', '-Command', script], {
      windowsHide: true,
    });
    if (stdout.trim() === '') return null;
    const reported = JSON.parse(stdout) as { s?: unknown; e?: unknown; c?: unknown };
    if (typeof reported.s !== 'string') return null;
    return {
      startTime: reported.s,
      program: typeof reported.e === 'string' ? reported.e : null,
      commandLine: typeof reported.c === 'string' ? reported.c : '',
    };
  } catch {
    return null;
  }
}
