import { spawn } from 'node:child_process';
import type { RunMark } from './run-mark.ts';

/**
 * Gets the process group as $0 and the pattern of the mark as $1. Passes each signal that it reads to the marked
 * processes outside the group. When its standard input closes, it kills all.
 */
const POSIX = `
group=$0 mark=$1
outside() {
  if [ -r /proc/self/stat ]; then
    for pid in $(grep -lsaE "$mark" /proc/[0-9]*/environ /proc/[0-9]*/limits | cut -d/ -f3 | sort -u); do
      stat=$(cat "/proc/$pid/stat") || continue
      set -- \${stat##*) }
      [ "$1" = Z ] || [ "$3" = "$group" ] || echo "$pid"
    done
  else
    ps -axEww -o pid= -o pgid= -o command= | grep -E "$mark" | awk -v group="$group" '$2 != group { print $1 }'
  fi
}
while read -r signal; do
  found=$(outside)
  kill -s "$signal" $found
  waited=0
  while [ "$signal" = TERM ] && [ -n "$found" ] && [ $((waited += 1)) -le 10 ]; do sleep 0.2; found=$(outside); done
done
kill -9 "-$group"
killed=
while found=$(outside); [ "$found" != "$killed" ]; do kill -9 $found; killed=$found; done`;

/** The same on Windows, for the pid of a shell. That shell has exited with its parent by then, so it kills its children. */
const WINDOWS = `
process.stdin.resume().on('close', () => {
  const line = 'Get-CimInstance Win32_Process | Where-Object ParentProcessId -eq ' + Number(process.argv[1]) + ' | ForEach-Object { taskkill /pid $_.ProcessId /t /f }';
  require('node:child_process').spawnSync('powershell', ['-NoProfile', '-Command', line], { windowsHide: true });
});`;

export interface Watchdog {
  /** Passes a signal to the processes that have left the group. After SIGTERM, they get two seconds to end. */
  signal(signal: NodeJS.Signals): void;
  /** Kills all that is left of the program. Resolves when that is done, and never rejects. */
  end(): Promise<void>;
}

/**
 * Starts a small process that finds all processes of the user's program. It kills them too if this process is killed
 * and cannot ask for that: the system then closes its input pipe.
 *
 * @param pid of the leader of the program's process group; on Windows, of its shell
 */
export function startWatchdog(pid: number, mark: RunMark): Watchdog {
  // Drops `NODE_OPTIONS`, which is meant for the user's program and not for the watchdog.
  const { NODE_OPTIONS: _, ...env } = process.env;
  const isWindows = process.platform === 'win32';
  const [program, ...args] = isWindows
    ? [process.execPath, '--input-type=commonjs', '--eval', WINDOWS]
    : ['/bin/sh', '-c', POSIX];
  const watchdog = spawn(program, [...args, String(pid), mark.pattern], {
    detached: true,
    windowsHide: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    env: {
      ...env,
      ELECTRON_RUN_AS_NODE: '1',
      ...(!isWindows && { PATH: `/usr/bin:/bin:${env['PATH']}`, LC_ALL: 'C' }),
    },
  });
  const ended = new Promise<void>((resolve) => watchdog.on('error', () => resolve()).on('exit', () => resolve()));
  watchdog.stdin?.on('error', () => undefined);
  watchdog.unref();
  return {
    signal: (signal) => {
      if (!isWindows) watchdog.stdin?.write(`${signal.slice(3)}\n`);
    },
    end() {
      watchdog.ref();
      // On Windows, the caller has already killed the whole tree.
      if (isWindows) watchdog.kill('SIGKILL');
      else watchdog.stdin?.end();
      return ended;
    },
  };
}
