import { connect, createServer } from 'node:net';

/** How long to wait for a test connection. A program that listens on loopback answers within milliseconds. */
const DIAL_TIMEOUT_MS = 250;

/**
 * Whether the port can be bound on 127.0.0.1, and no other program listens on it there or on ::1.
 *
 * Binding 127.0.0.1 does not detect every listener, and platforms differ:
 * - Linux refuses the bind while another socket listens on 0.0.0.0, or on [::] for both address families.
 * - macOS and the BSDs (SO_REUSEADDR, which Node sets) and Windows allow binding a specific address next to a wildcard
 *   one. So a listener on 0.0.0.0 is detected by a test connection, which sends nothing and is closed at once. Binding
 *   0.0.0.0 instead would raise a firewall prompt.
 *
 * An IPv6-only listener on [::] is detected by binding ::1. It matters because `localhost` would lead applications to
 * it.
 */
export async function isPortFree(port: number): Promise<boolean> {
  const bound = await Promise.all([canBind('127.0.0.1', port), canBind('::1', port)]);
  if (bound.includes(false)) return false;
  if (process.platform === 'linux') return true;
  const answered = await Promise.all([answers('127.0.0.1', port), answers('::1', port)]);
  return !answered.includes(true);
}

/** Binds the port and closes it again. If the machine does not have the address family, the port counts as free. */
function canBind(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) => {
      resolve(error.code === 'EADDRNOTAVAIL' || error.code === 'EAFNOSUPPORT');
    });
    server.listen({ host, port, exclusive: true }, () => server.close(() => resolve(true)));
  });
}

function answers(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, timeout: DIAL_TIMEOUT_MS });
    const settle = (answered: boolean) => {
      socket.destroy();
      resolve(answered);
    };
    socket.once('connect', () => settle(true));
    socket.once('error', () => settle(false));
    socket.once('timeout', () => settle(false));
  });
}
