import { readFileSync } from 'node:fs';

/**
 * Whether the program at the other end of a loopback connection belongs to another user. Only Linux reports that; in
 * all other cases the answer is no. Root does not count as another user, because it can read everything anyway.
 */
export function isOfOtherUser(socket: { localPort?: number | undefined; remotePort?: number | undefined }): boolean {
  if (process.platform !== 'linux' || socket.localPort === undefined || socket.remotePort === undefined) return false;
  const user = userOfConnection(readTables(), socket.remotePort, socket.localPort);
  return user !== null && user !== 0 && user !== process.getuid?.();
}

/**
 * Finds, in the text of /proc/net/tcp, the user id of the socket that is connected from the port `from` to the port
 * `to`.
 */
export function userOfConnection(table: string, from: number, to: number): number | null {
  for (const line of table.split('\n')) {
    const [, local, remote, , , , , user] = line.trim().split(/\s+/);
    if (portOf(local) === from && portOf(remote) === to) return Number(user);
  }
  return null;
}

/** Parses the port from an entry such as `0100007F:107E`, which has address and port in hex. */
function portOf(address: string | undefined): number {
  return Number.parseInt(address?.split(':')[1] ?? '', 16);
}

function readTables(): string {
  return ['/proc/net/tcp', '/proc/net/tcp6'].map(readOrEmpty).join('\n');
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
