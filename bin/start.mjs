// The slow path of bin/jetlab.mjs, for a command that opens a lab or a window, or whose build is stale.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ensurePackages } from './packages.mjs';

const root = join(import.meta.dirname, '..');

/** @param {string[]} given what follows `jetlab` */
export async function start(given) {
  if (await ensurePackages(root, [])) await launch(openFirst(given));
  else process.exitCode = 1;
}

/** Moves the command `open` to the front of the arguments, because `--workspace DIR` may come before it. */
function openFirst(given) {
  const at = given.findIndex((arg, i) => arg[0] !== '-' && given[i - 1] !== '--workspace');
  return given[at] === 'open' ? ['open', ...given.slice(0, at), ...given.slice(at + 1)] : given;
}

async function launch(args) {
  // An installed copy has only the build and no sources, because Node runs no TypeScript below node_modules.
  const source = join(root, 'scripts', 'launch', 'launch.ts');
  const launcher = existsSync(source) ? source : join(root, 'out', 'main', 'launch.js');
  const { launch: run } = await import(pathToFileURL(launcher).href);
  const code = await run({ root, args });
  // A code of null means that this process now runs the web host or the command line, which sets the exit code itself.
  if (code !== null) process.exitCode = code;
}
