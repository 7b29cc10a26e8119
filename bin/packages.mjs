// Installs the npm packages of a checkout. Plain JavaScript without newer syntax, like the launcher.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { withProgress } from './progress.mjs';

/**
 * Installs what a checkout lacks: the packages that build Jetlab, and those of the named npm workspaces. Prints npm's output
 * only if it fails.
 *
 * @param {string} root
 * @param {string[]} workspaces names of packages in the `workspaces` of package.json
 * @returns {Promise<boolean>} false if npm failed; the reason is printed
 */
export async function ensurePackages(root, workspaces) {
  if (!existsSync(join(root, 'package-lock.json'))) return true;
  const isInstalled = (name) => existsSync(join(root, 'node_modules', name));
  // npm writes this file last, so it exists only after a complete installation.
  const hasPackages = isInstalled('.package-lock.json');
  if (hasPackages && workspaces.every(isInstalled)) return true;

  // Use `npm ci` only for the first installation, because it deletes the installed packages, even while a lab is using
  // them.
  const verb = hasPackages ? 'install --no-save' : 'ci';
  const chosen = workspaces.map((name) => `--workspace=${name}`).join(' ');
  const scope = chosen === '' ? '--workspaces=false' : `--include-workspace-root ${chosen}`;
  // No package needs its install script.
  const command = `npm ${verb} ${scope} --include=dev --ignore-scripts --loglevel=error`;
  const { result, seconds } = await withProgress('Installing the packages', run(command, root));
  const { code, output } = result;
  if (code === 0) console.error(`Installed the packages (${seconds} s)`);
  else console.error(`${output.trimEnd()}\n\`${command}\` failed. The reason is in the lines above.`);
  return code === 0;
}

/** Runs a command and collects its output. Uses a shell, because on Windows npm is a script that needs one. */
function run(command, cwd) {
  const child = spawn(command, { cwd, stdio: ['ignore', 'pipe', 'pipe'], shell: true });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
  return new Promise((resolve) => {
    child.on('error', (error) => resolve({ code: 1, output: error.message }));
    child.on('close', (code) => resolve({ code, output }));
  });
}
