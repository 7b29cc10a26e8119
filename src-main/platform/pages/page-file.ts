import { statSync } from 'node:fs';
import { extname, join, normalize, sep } from 'node:path';

const TYPES: Record<string, string> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
  '.json': 'application/json; charset=utf-8',
};

/**
 * Returns the built file for a URL path, or `null`. Never returns a file outside `rendererDir`, or of a type that the
 * build does not create. A path without an extension is a screen of the app, and gets index.html. So does a path
 * outside `/assets`, because the name of a key or object can look like a file: `/kv/fleet/truck.json`.
 */
export function pageFile(rendererDir: string, urlPath: string): { path: string; type: string } | null {
  const decoded = decode(urlPath);
  if (decoded === null || decoded.includes('\0') || decoded.includes('\\')) return null;
  const wanted = extname(decoded) === '' || isBelowScreen(decoded) ? '/index.html' : decoded;
  const type = TYPES[extname(wanted)];
  if (type === undefined) return null;
  const path = normalize(join(rendererDir, wanted));
  if (!path.startsWith(normalize(rendererDir + sep))) return null;
  try {
    return statSync(path).isFile() ? { path, type } : null;
  } catch {
    return null;
  }
}

function isBelowScreen(path: string): boolean {
  const [, first = '', ...rest] = path.split('/');
  return rest.length > 0 && first !== 'assets' && ![first, ...rest].includes('..');
}

function decode(urlPath: string): string | null {
  try {
    return decodeURIComponent(urlPath);
  } catch {
    return null;
  }
}
