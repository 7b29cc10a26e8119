import { execFile } from 'node:child_process';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';

/**
 * Returns the user's downloads folder. `JETLAB_DOWNLOADS` overrides it. On Linux the folder's name depends on the
 * desktop's language, so `xdg-user-dir` is asked. On macOS and Windows it is always `Downloads` on disk, and only the
 * displayed name is translated.
 */
export async function downloadsFolder(): Promise<string> {
  const wanted = process.env['JETLAB_DOWNLOADS'];
  if (wanted) return resolve(wanted);
  const fallback = join(homedir(), 'Downloads');
  if (process.platform !== 'linux') return fallback;
  const reported = await promisify(execFile)('xdg-user-dir', ['DOWNLOAD']).catch(() => null);
  const path = reported?.stdout.trim() ?? '';
  return path.startsWith('/') && path !== homedir() ? path : fallback;
}
