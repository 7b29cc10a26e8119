import type { IncomingHttpHeaders } from 'node:http';

/**
 * Checks that a request does not come from another website. Returns the reason to refuse it, or `null` if it is
 * allowed.
 *
 * The `Host` header reveals DNS rebinding (another domain that resolves to 127.0.0.1). The `Origin` header reveals a
 * page of another website. Node clients send no `Origin`; browsers always send it for a WebSocket.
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
