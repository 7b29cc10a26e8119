import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { BRIEF_MS, Turns } from '../wait/turns.ts';
import type { Dialed, Owner } from './socket.ts';

/** A line of /proc/net/tcp that belongs to a process: its local port, its remote port and its inode. */
const SOCKET = /^ *\d+: \w+:(\w+) \w+:(\w+)(?: +\S+){6} +([1-9]\d*)/gm;

type Owners = Map<string, Owner>;

/** The scan that has not begun yet, and the groups that it will look at. */
let next: { groups: Set<number>; owners: Promise<Owners> } | null = null;
let running: Promise<unknown> = Promise.resolve();

/** Finds the owner of a connection on Linux. One scan of /proc answers for all connections that came during the last. */
export async function ownerInProc({ from, to }: Dialed, groups: readonly number[]): Promise<Owner | null> {
  if (next === null) {
    const wanted = new Set<number>();
    const owners = running.then(() => {
      next = null;
      return scan(wanted);
    });
    running = owners.catch(() => undefined);
    next = { groups: wanted, owners };
  }
  for (const group of groups) next.groups.add(group);
  const owner = (await next.owners).get(`${from} ${to}`);
  return owner !== undefined && groups.includes(owner.group) ? owner : null;
}

/** The owners of the sockets of these process groups, by local and remote port. */
async function scan(groups: ReadonlySet<number>): Promise<Owners> {
  const turns = new Turns(BRIEF_MS);
  const byFile = new Map<string, Owner>();
  for (const pid of (await readdir('/proc')).filter((name) => /^\d/.test(name))) {
    if (turns.isDue) await turns.give();
    // By proc(5), the group is the third field after the name, which can have spaces and parentheses.
    const stat = unlessEnded(() => readFileSync(`/proc/${pid}/stat`, 'latin1'));
    const group = Number(stat?.split(') ').at(-1)?.split(' ')[2]);
    if (!groups.has(group)) continue;
    for (const fd of unlessEnded(() => readdirSync(`/proc/${pid}/fd`)) ?? []) {
      const file = unlessEnded(() => readlinkSync(`/proc/${pid}/fd/${fd}`));
      if (file?.startsWith('socket:') && !byFile.has(file)) byFile.set(file, { pid: Number(pid), group });
      if (turns.isDue) await turns.give();
    }
  }
  const owners: Owners = new Map();
  if (byFile.size === 0) return owners;
  const tables = await Promise.all(
    ['tcp', 'tcp6'].map((name) => readFile(`/proc/net/${name}`, 'latin1').catch(() => '')),
  );
  for (const [, from = '', to = '', inode] of tables.join('').matchAll(SOCKET)) {
    const owner = byFile.get(`socket:[${inode}]`);
    if (owner !== undefined) owners.set(`${Number.parseInt(from, 16)} ${Number.parseInt(to, 16)}`, owner);
    if (turns.isDue) await turns.give();
  }
  return owners;
}

/** A process can end while it is read. */
function unlessEnded<T>(read: () => T): T | null {
  try {
    return read();
  } catch {
    return null;
  }
}
