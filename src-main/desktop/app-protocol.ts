import { readFile } from 'node:fs/promises';
import { protocol } from 'electron';
import { pageFile } from '#platform/pages/page-file.ts';
import { securityHeaders } from '#platform/pages/security-headers.ts';

const SCHEME = 'jetlab';
const HOST = 'app';
/** The first page of the app. The window loads nothing from other schemes or hosts. */
export const APP_URL = `${SCHEME}://${HOST}/`;

/** Whether a URL is a page of the app. Compares scheme and host, because Node gives a `jetlab://` URL no origin. */
export function isAppPage(url: string): boolean {
  const parsed = URL.parse(url);
  return parsed !== null && parsed.protocol === `${SCHEME}:` && parsed.host === HOST;
}

/**
 * Registers the `jetlab://` scheme. Call this before the app is ready. As a standard, secure scheme it has an origin,
 * which storage and a strict content security policy need.
 */
export function registerAppScheme(): void {
  protocol.registerSchemesAsPrivileged([
    { scheme: SCHEME, privileges: { standard: true, secure: true, supportFetchAPI: true, codeCache: true } },
  ]);
}

/** Serves the built renderer under `jetlab://app/`, with the same headers as the web host. */
export function serveAppPages(rendererDir: string): void {
  protocol.handle(SCHEME, async (request) => {
    const url = new URL(request.url);
    const file = isAppPage(request.url) && request.method === 'GET' ? pageFile(rendererDir, url.pathname) : null;
    if (file === null) return new Response('Not found', { status: 404, headers: securityHeaders({ connect: [] }) });
    return new Response(await readFile(file.path), {
      headers: { ...securityHeaders({ connect: [] }), 'content-type': file.type },
    });
  });
}
