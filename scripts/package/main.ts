import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findElectron } from '../launch/electron-program.ts';

/**
 * `npm run package -- [--linux|--mac|--win]` passes everything after `--` to electron-builder. Without `--linux`, Linux
 * gets only the folder and the .deb, which need no download.
 */
const root = join(import.meta.dirname, '../..');
// Drop empty variables. GitHub passes an unset secret as an empty string, which electron-builder would read as a
// certificate.
const env = Object.fromEntries(Object.entries(process.env).filter(([, value]) => value !== ''));

// An rpm package requires a homepage. Take it from GitHub's environment, or use a placeholder outside GitHub.
const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository } = env;
const options = [`-c.extraMetadata.homepage=${server && repository ? `${server}/${repository}` : 'none'}`];
// Without a certificate, sign ad hoc, because Apple silicon runs no unsigned program. Such a signature cannot be
// notarised.
if (!env['CSC_LINK'] && !env['CSC_NAME']) options.push('-c.mac.identity=-', '-c.mac.notarize=false');

if (process.platform === 'linux') {
  if (!process.argv.some((arg) => /^--(linux|mac|win)$/.test(arg))) options.push('--linux', 'dir');
  const electron = findElectron(root);
  if (electron !== null) {
    const version = readFileSync(join(dirname(electron), 'version'), 'utf8').trim();
    options.push(`-c.electronDist=${dirname(electron)}`, `-c.electronVersion=${version}`);
  }
}

const builder = join(root, 'node_modules', 'electron-builder', 'cli.js');
const args = [builder, '--publish', 'never', ...options, ...process.argv.slice(2)];
const { status } = spawnSync(process.execPath, args, { cwd: root, env, stdio: 'inherit' });
process.exit(status ?? 1);
