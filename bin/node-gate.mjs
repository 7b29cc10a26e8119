// Makes sure that the running Node can execute TypeScript. Plain JavaScript without newer syntax, because it must load
// on Node versions that Jetlab refuses.
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';

/**
 * The first Node release that runs TypeScript files directly. Another reason for this minimum is that better-sqlite3
 * crashes on Node 20.
 */
export const MINIMUM_NODE = '22.18.0';

/** The environment variable that holds the pid of the old Node process that started this process. */
const LAUNCHER = 'JETLAB_LAUNCHER_PID';
const LAUNCHER_POLL_MS = 250;

/** @param {string} version as process.versions.node gives it */
export function isNewEnough(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  return major > 22 || (major === 22 && minor >= 18);
}

/**
 * Returns the path of the Node that npm installs with a checkout's packages on Linux and Windows, or null if there is
 * none that is new enough.
 *
 * @param {string} root the folder of the checkout
 * @param {{ platform: string, arch: string }} machine
 * @returns {string | null}
 */
export function findInstalledNode(root, machine) {
  const name = `node-${machine.platform === 'win32' ? 'win' : machine.platform}-${machine.arch}`;
  let manifest;
  try {
    manifest = createRequire(join(root, 'package.json')).resolve(`${name}/package.json`);
  } catch {
    return null;
  }
  const program = join(dirname(manifest), 'bin', machine.platform === 'win32' ? 'node.exe' : 'node');
  const { version } = JSON.parse(readFileSync(manifest, 'utf8'));
  return existsSync(program) && isNewEnough(version) ? program : null;
}

/** Returns the npm workspace that installs a newer Node, or an empty list if the running Node is new enough. */
export function nodeWorkspaces() {
  return isNewEnough(process.versions.node) ? [] : ['jetlab-node'];
}

/**
 * Whether the running Node is new enough. If it is not, this runs the program again with a newer Node, or prints why
 * that is impossible, and sets the exit code.
 *
 * @param {string} root
 * @param {string} program
 * @param {string[]} args
 */
export async function isRightNode(root, program, args) {
  if (isNewEnough(process.versions.node)) {
    endWithLauncher();
    return true;
  }
  const node = await findNewerNode(root);
  if (node === null) process.exitCode = 1;
  else restartWith(node, [program, ...args]);
  return false;
}

/**
 * Returns the path of a Node that is new enough, or null after printing why there is none.
 *
 * @param {string} root
 * @returns {Promise<string | null>}
 */
export async function findNewerNode(root) {
  return findInstalledNode(root, process) || fetchNode(root);
}

/**
 * Fetches a newer Node into Jetlab's cache and returns its path. This is for a copy of Jetlab that was installed from
 * the package. The fetching code is imported from the build, because Node 20.19 can run the build but not the sources.
 */
async function fetchNode(root) {
  const build = join(root, 'out', 'main', 'launch.js');
  if (existsSync(build) && process.getBuiltinModule) return (await import(pathToFileURL(build).href)).newerNode();
  console.error(
    `Jetlab needs Node ${MINIMUM_NODE} or later and this is ${process.versions.node}: install Node 24. In a checkout on Linux ` +
      'or Windows, npm can also install it for Jetlab: `npm install --include=optional`.',
  );
  return null;
}

/**
 * @param {string} node
 * @param {string[]} args
 */
function restartWith(node, args) {
  const child = spawn(node, args, { stdio: 'inherit', env: { ...process.env, [LAUNCHER]: String(process.pid) } });
  // Ignore SIGINT: a terminal sends Ctrl C to the child too, and the child decides when to exit. Other signals are
  // forwarded to the child.
  process.on('SIGINT', () => {});
  for (const signal of ['SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill(signal));
  child.on('error', (error) => {
    console.error(`Cannot run ${node}: ${error.message}.`);
    process.exitCode = 1;
  });
  child.on('exit', (code, signal) => {
    process.exitCode = code ?? (signal === 'SIGINT' ? 130 : 143);
  });
}

/**
 * Kills this process when its parent dies, if the parent is the launcher that was started on an old Node. Users know
 * only the launcher's pid, and the launcher cannot forward SIGKILL. Windows ends child processes by itself.
 */
function endWithLauncher() {
  const launcher = Number(process.env[LAUNCHER]);
  delete process.env[LAUNCHER];
  if (!launcher) return;
  const check = () => process.ppid === launcher || process.kill(process.pid, 'SIGKILL');
  setInterval(check, LAUNCHER_POLL_MS).unref();
}
