import type { IncomingHttpHeaders } from 'node:http';

/**
 * Returns why a request is refused as coming from another website, or `null` if it is allowed. The `Host` header
 * exposes DNS rebinding (another domain that resolves to 127.0.0.1), and `Origin` exposes a page of another website.
 * Node clients send no `Origin`; browsers always do for a socket.
 */
export function checkSource(headers: IncomingHttpHeaders, port: number): string | null {
  const hosts = [`127.0.0.1:${port}`, `localhost:${port}`];
  if (headers.host === undefined || !hosts.includes(headers.host)) return 'the request is for another host';
  const { origin } = headers;
  if (origin !== undefined && !hosts.some((host) => origin === `http://${host}`)) {
    return 'the request comes from another website';
  }
  return null;
}
