import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';

export interface ProcessFigures {
  pid: number;
  parent: number;
  cpuSeconds: number;
  residentBytes: number;
  command: string;
}

/** Lists every process of this machine with `ps`, so it works only on POSIX systems. */
export function listProcesses(): ProcessFigures[] {
  const listing = execFileSync('ps', ['-eo', 'pid=,ppid=,cputimes=,rss=,args='], { encoding: 'utf8', maxBuffer: 16e6 });
  return listing.split('\n').flatMap((line) => {
    const found = /^\s*(\d+)\s+(\d+)\s+(\d+)\s+(\d+)\s+(.*)$/.exec(line);
    if (!found) return [];
    const [, pid, parent, cpu, rss, command = ''] = found;
    return [
      { pid: Number(pid), parent: Number(parent), cpuSeconds: Number(cpu), residentBytes: Number(rss) * 1024, command },
    ];
  });
}

/** The pid of the leader of this process's group. */
export function ownGroup(): number {
  return Number(execFileSync('ps', ['-o', 'pgid=', '-p', String(process.pid)], { encoding: 'utf8' }));
}

/** A process and its descendants. */
export function familyOf(pid: number): ProcessFigures[] {
  const all = listProcesses();
  const family = all.filter((figures) => figures.pid === pid);
  for (const member of family) family.push(...all.filter((figures) => figures.parent === member.pid));
  return family;
}

/**
 * User and system time of a process in hundredths of a second (fields 14 and 15 of /proc/<pid>/stat; the name can
 * contain spaces).
 */
export async function cpuTicks(pid: number): Promise<number> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return Number(fields[11]) + Number(fields[12]);
}
