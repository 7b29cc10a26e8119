import { homedir } from 'node:os';
import { join, resolve } from 'node:path';

/** The folder for files that Jetlab can download again: `JETLAB_CACHE`, or the platform's cache folder. */
export function cacheDir(
  env: Record<string, string | undefined>,
  system: { platform: NodeJS.Platform; home: string } = { platform: process.platform, home: homedir() },
): string {
  if (env['JETLAB_CACHE']) return resolve(env['JETLAB_CACHE']);
  switch (system.platform) {
    case 'darwin':
      return join(system.home, 'Library', 'Caches', 'Jetlab');
    case 'win32':
      return join(env['LOCALAPPDATA'] ?? join(system.home, 'AppData', 'Local'), 'Jetlab', 'Cache');
    default:
      return join(env['XDG_CACHE_HOME'] || join(system.home, '.cache'), 'jetlab');
  }
}
