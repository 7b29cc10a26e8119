import type { IncomingMessage } from 'node:http';

/**
 * The hosts that no website can have as its name: IP addresses, localhost, and the names by which a container reaches
 * this computer. The port is free, because a tunnel can have another one.
 */
const LOCAL_HOST = /^(?:\d+(?:\.\d+){3}|\[[\da-f:.]+\]|(?:[\w-]+\.)*localhost|host\.\w+\.internal)(?::\d+)?$/i;

/**
 * Checks a request to a port without a login, which programs may read and web pages may not. Returns the reason to
 * refuse it, or `null`. A user may type the address into a browser.
 */
export function whyFromPage({ headers, url = '' }: Pick<IncomingMessage, 'headers' | 'url'>): string | null {
  const { host = 'localhost', origin, referer, 'sec-fetch-site': site = 'none' } = headers;
  // With DNS rebinding, a page and this port have the same origin, and only the host gives it away.
  if (!LOCAL_HOST.test(host)) return 'The request is for another host. Use 127.0.0.1 or localhost.';
  const own = `http://${host}`;
  // A script tag sends no origin, and a page can turn off the referrer.
  const isOwn = (origin ?? own) === own && (referer ?? `${own}/`).startsWith(`${own}/`);
  if (!isOwn || (site !== 'none' && site !== 'same-origin')) return 'Web pages may not read this port.';
  const isJsonp = new URLSearchParams(url.slice(url.indexOf('?') + 1)).has('callback');
  return isJsonp ? 'JSONP is off, because it lets web pages read this port.' : null;
}
