#!/usr/bin/env node
// The launcher: the entry point of the `jetlab` command. It is plain JavaScript without newer syntax, so that an
// outdated Node can still parse it and tell the user to upgrade.
//
// A command that only queries a running lab takes the fast path: this process loads the built CLI at once. Any other
// command takes the slow path, start.mjs, which first makes sure that the npm packages and a build exist.
import './node-gate.mjs';

const args = process.argv.slice(2);
const builtin = process.getBuiltinModule;

keepCompiledCode();
if (isClient()) {
  await import('../out/main/cli.js');
} else {
  const { start } = await import('./start.mjs');
  await start(args);
}

/**
 * Whether this command can take the fast path: the build lists it as a client of a running lab and, in a checkout, its
 * source files have not changed since the build.
 */
function isClient() {
  if (process.env.JETLAB_CONTEXT || args.some((arg) => /^--context\b/.test(arg))) return false;
  const { existsSync, readFileSync, statSync } = builtin('fs');
  const root = `${import.meta.dirname}/..`;
  const command = args.find((arg, i) => arg[0] !== '-' && args[i - 1] !== '--workspace') || '';
  const record = `${root}/out/main/clients.txt`;
  if (!existsSync(record)) return false;
  const [all, ...commands] = readFileSync(record, 'utf8').split('\n');
  const own = command === '' ? all : commands.find((line) => line.startsWith(`${command}\t`));
  // Without a lock file this is an installed copy, which has no sources to compare.
  if (!own || !existsSync(`${root}/package-lock.json`)) return Boolean(own);
  return [all, own].every((line) =>
    Object.entries(JSON.parse(line.slice(line.indexOf('\t')))).every(([file, changedAt]) => {
      const found = statSync(`${root}/${file}`, { throwIfNoEntry: false });
      return found !== undefined && found.mtimeMs === changedAt;
    }),
  );
}

/** Enables Node's compile cache, in the folder that broker/cluster/provision/cache-dir.ts uses. */
function keepCompiledCode() {
  const { env, platform } = process;
  const home = builtin('os').homedir();
  const usual = {
    darwin: `${home}/Library/Caches/Jetlab`,
    win32: `${env.LOCALAPPDATA || `${home}/AppData/Local`}/Jetlab/Cache`,
  };
  const folder = env.JETLAB_CACHE || usual[platform] || `${env.XDG_CACHE_HOME || `${home}/.cache`}/jetlab`;
  builtin('module').enableCompileCache(`${folder}/compiled`);
}
