// Runs a script of the checkout: `node bin/run.mjs scripts/test/main.ts …`. Installs missing packages first.
import './node-gate.mjs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ensurePackages } from './packages.mjs';

const root = join(import.meta.dirname, '..');
const [script = '', ...args] = process.argv.slice(2);

// `npx jetlab` links the checkout into npm's cache, which runs the script `prepare` and hides its output. The launcher
// installs and builds what is missing anyway, and shows its progress.
if (process.env.npm_command === 'exec' && process.env.npm_lifecycle_event === 'prepare') process.exit();

if (await ensurePackages(root, ['jetlab-tools'])) {
  const file = resolve(root, script);
  process.argv = [process.execPath, file, ...args];
  await import(pathToFileURL(file).href);
} else {
  process.exitCode = 1;
}
