// Runs a script of the checkout: `node bin/run.mjs scripts/test/main.ts …`. Installs missing packages first. If the
// running Node is too old for TypeScript, it switches to the Node that is installed with the packages.
import { delimiter, dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { isRightNode } from './node-gate.mjs';
import { ensurePackages } from './packages.mjs';

const self = fileURLToPath(import.meta.url);
const root = join(self, '..', '..');
const [script = '', ...args] = process.argv.slice(2);

// `npx jetlab` links the checkout into npm's cache, which runs the script `prepare` and hides its output. The launcher
// installs and builds what is missing anyway, and shows its progress.
if (process.env.npm_command === 'exec' && process.env.npm_lifecycle_event === 'prepare') process.exit();

if (!(await ensurePackages(root, ['jetlab-node', 'jetlab-tools']))) {
  process.exitCode = 1;
} else if (await isRightNode(root, self, [script, ...args])) {
  const file = resolve(root, script);
  // Put the running Node on the PATH. The tools that the script starts need a new enough Node too, and npm 10 does not
  // link the Node that it installed into node_modules/.bin.
  process.env.PATH = dirname(process.execPath) + delimiter + process.env.PATH;
  process.argv = [process.execPath, file, ...args];
  await import(pathToFileURL(file).href);
}
