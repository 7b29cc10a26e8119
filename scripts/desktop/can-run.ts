import { spawnSync } from 'node:child_process';
import { findElectron } from '../launch/electron-program.ts';
import { NOBODY } from './ordinary-user.ts';

const PROGRAMS = ['Xvfb', 'openbox', 'xdotool', 'dbus-daemon'];

/** Why tests and the bench cannot open the desktop app here; `null` if they can. */
export function whyNoDesktop(root: string): string | null {
  const electron = findElectron(root);
  if (electron === null) return 'Electron is not installed (npx install-electron)';
  if (process.platform !== 'linux') return null;
  const missing = PROGRAMS.filter((program) => spawnSync('sh', ['-c', 'command -v "$0"', program]).status !== 0);
  if (missing.length > 0) return `these programs are missing: ${missing.join(', ')}`;
  if (process.getuid?.() !== 0) return null;
  const closed = [root, electron, process.execPath].find(
    (path) => spawnSync('test', ['-r', path], NOBODY).status !== 0,
  );
  return closed === undefined ? null : `Electron does not run as root, and other users cannot read ${closed}`;
}
