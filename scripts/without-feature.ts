import {
  chmodSync,
  cpSync,
  globSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import knip from '../knip.json' with { type: 'json' };
import { packageBin } from './console/package-bin.ts';
import { runQuietly } from './console/run.ts';
import { OPTIONAL_FEATURES } from './import-rules.ts';
import { resolveImport } from './source-imports.ts';

/*
 * Checks that optional features can be removed. `npm run check:without-feature` removes each one in turn from a copy of
 * the checkout. `npm run check:without-feature -- FEATURE…` removes the named features together from one copy.
 * The features that build on a removed one go with it.
 *
 * The remaining code must pass the type checker, the dead-code check and the unit tests. It must also build, and start
 * and stop a lab.
 */

/** What belongs to a feature besides its folders in `src-main/features` and `src-renderer/features`. */
const OWN: Record<string, readonly string[]> = {
  design: ['resources/designs', 'src-renderer/features/designer.ts'],
  experiment: ['broker/experiment', 'resources/experiments', 'resources/samples'],
  teaching: ['resources/lessons', 'resources/lectures', 'src-renderer/class.html'],
};

/** Files that only optional features use. Each is removed with the last feature that imports it. */
const SHARED = [
  'src-renderer/features/files/*.{ts,tsx,css}',
  'src-renderer/state/stored-drafts{,.test}.ts',
  'src-main/cli/{assistant-guard,cancel-pipe}.ts',
  'src-main/platform/workspace/cancel-by-input.ts',
  'broker/basics/nats/server-config/conf-number.ts',
  'src-main/features/design/model/sample-payload.ts',
  'broker/cluster/limits/model/written-limits.ts',
  'src-main/features/config/model/asset-change.ts',
  'src-main/platform/workspace/files/{watch-folder,yaml/yaml-store}.ts',
  'broker/{basics/yaml/file-problem,basics/text/junit,observe/verdict/model/situations}.ts',
  'src-main/features/program/model/try-settings.ts',
];

/**
 * The files that list all features. When a feature is removed, the lines that refer to it are deleted from these files.
 */
const LISTS = [
  'src-main/features/contracts.ts',
  'src-main/features/services.ts',
  'src-main/features/target-extensions.ts',
  'src-main/features/reports.ts',
  'src-main/features/commands.ts',
  'src-main/features/design-commands.ts',
  'src-main/features/after-up.ts',
  'src-renderer/features/designer.ts',
  'src-renderer/features/optional.ts',
  'electron.vite.config.ts',
];

/**
 * Checks that need every feature: they compare the whole product with its documentation and releases, measure it, or
 * use it in a browser.
 */
const WHOLE_PRODUCT_CHECKS = [
  'e2e',
  'scripts/bench',
  'src-main/cli/docs.test.ts',
  'src-main/cli/readme.server.test.ts',
  'src-main/core/released-manual.server.test.ts',
];

const root = join(import.meta.dirname, '..');
const IGNORED = /^(?:\.git|node_modules|out|dist|test-results|bench-results|playwright-report|coverage)$/;

const optional = Object.keys(OPTIONAL_FEATURES);
const named = process.argv.slice(2);
const unknown = named.filter((feature) => !optional.includes(feature));
if (unknown.length > 0) {
  console.error(`No feature ${unknown.join(', ')}. There are: ${optional.join(', ')}.`);
  process.exit(2);
}
for (const features of named.length > 0 ? [named] : optional.map((feature) => [feature])) {
  const needsOne = (name: string) => [name, ...(OPTIONAL_FEATURES[name] ?? [])].some((own) => features.includes(own));
  if (!(await passesWithout(optional.filter(needsOne)))) process.exitCode = 1;
}

async function passesWithout(features: readonly string[]): Promise<boolean> {
  console.log(`Without ${features.join(', ')}:`);
  const copy = mkdtempSync(join(tmpdir(), 'jetlab-without-'));
  // Make the copy readable for everyone, because one test reads it as another user.
  chmodSync(copy, 0o755);
  try {
    cpSync(root, copy, { recursive: true, filter: (path) => !IGNORED.test(relative(root, path)) });
    symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');
    takeOut(copy, features);
    return await passes(copy);
  } finally {
    rmSync(copy, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 });
  }
}

/** Removes the folders of the features, their lines in the lists, and the tests that need them. */
function takeOut(copy: string, features: readonly string[]): void {
  const all = (pattern: string): string[] =>
    globSync(pattern, { cwd: copy, exclude: ['**/node_modules'] }).map((path) => path.replaceAll(sep, '/'));
  const gone = [
    ...features.flatMap((feature) => [...(OWN[feature] ?? []), ...all(`src-*/features/${feature}`)]),
    ...WHOLE_PRODUCT_CHECKS,
  ];
  const commands = features.flatMap((feature) => namesIn(copy, all(`src-main/features/${feature}/contract{,/*}.ts`)));
  for (const path of gone) rmSync(join(copy, path), { recursive: true, force: true });

  const isGone = (path: string): boolean => gone.some((item) => path === item || path.startsWith(`${item}/`));
  for (const list of LISTS.filter((path) => !isGone(path)))
    writeFileSync(join(copy, list), withoutLines(list, readFileSync(join(copy, list), 'utf8'), isGone));
  for (const test of all('{broker,src-main,src-renderer,scripts,resources}/**/*.test.{ts,tsx}')) {
    const text = readFileSync(join(copy, test), 'utf8');
    if (pathsIn(test, text).some(isGone) || commands.some((name) => text.includes(name))) unlinkSync(join(copy, test));
  }
  removeUnshared(copy, all);
  allowUnusedExports(
    copy,
    features.flatMap((feature) => OPTIONAL_FEATURES[feature] ?? []),
  );
}

/**
 * Some files export parts for code that is now gone: the features that a removed one built on, the helpers of removed
 * tests, and the front of the YAML library. There, only a whole unused file counts as dead code.
 */
function allowUnusedExports(copy: string, bases: readonly string[]): void {
  const files = [
    ...bases.map((base) => `src-*/features/${base}/**`),
    '**/testing/**',
    'broker/basics/yaml/syntax-tree.ts',
  ];
  const ignoreIssues = Object.fromEntries(files.map((pattern) => [pattern, ['exports', 'types']]));
  writeFileSync(join(copy, 'knip.json'), JSON.stringify({ ...knip, ignoreIssues }));
}

/** Deletes the shared files that no remaining feature imports. */
function removeUnshared(copy: string, all: (pattern: string) => string[]): void {
  const used = new Set(
    all('{broker,src-main,src-renderer}/**/*.{ts,tsx}').flatMap((file) =>
      pathsIn(file, readFileSync(join(copy, file), 'utf8')),
    ),
  );
  const unused = SHARED.flatMap(all).filter((file) => !used.has(file));
  for (const file of unused) unlinkSync(join(copy, file));
  if (unused.length > 0) removeUnshared(copy, all);
}

/** Returns the names of the commands, topics and feeds that these files declare, each with its quotes. */
function namesIn(copy: string, files: readonly string[]): string[] {
  return files.flatMap(
    (file) => readFileSync(join(copy, file), 'utf8').match(/'\w+\.\w+'(?=: (?:command|topic|feed)\()/g) ?? [],
  );
}

/**
 * Returns the text without the lines that import or name a removed file, and without any use of the names that those
 * lines imported.
 */
function withoutLines(file: string, text: string, isGone: (path: string) => boolean): string {
  const names: string[] = [];
  const rest = text
    .split('\n')
    .filter((line) => {
      if (!pathsIn(file, line).some(isGone)) return true;
      names.push(...(/^import \{ (.+) \}/.exec(line)?.[1]?.split(', ') ?? []));
      return false;
    })
    .join('\n');
  return names.reduce((left, name) => left.replaceAll(new RegExp(`(?:\\.\\.\\.)?\\b${name}\\b(?!-),?`, 'g'), ''), rest);
}

/** Returns the files that a source text imports or names, as paths from the root of the checkout. */
function pathsIn(file: string, text: string): string[] {
  const named = text.matchAll(/(?:from |^import |import\(|: )'([^'\s]+)'/gm);
  return Array.from(named, ([, path = '']) => (/^[.#]/.test(path) ? resolveImport(file, path) : path));
}

/** Runs all checks on the copy, even after one has failed. Returns whether all of them passed. */
async function passes(copy: string): Promise<boolean> {
  const tool = (name: string, ...args: string[]): string[] => [
    packageBin(root, name, name === 'typescript' ? 'tsc' : name),
    ...args,
  ];
  const checks: [what: string, args: string[]][] = [
    ['types of the host', tool('typescript', '-p', 'src-main/tsconfig.source.json', '--checkers', '1')],
    ['types of the window', tool('typescript', '-p', 'src-renderer/tsconfig.source.json', '--checkers', '1')],
    // Skip the check for unused dependencies, because the removed features' packages are still in package.json.
    ['dead code', tool('knip', '--no-progress', '--exclude', 'dependencies')],
    // Run only the tests that depend on the feature lists, because no other remaining file has changed.
    [
      'unit tests that load a list',
      tool('vitest', 'related', '--run', '--project=unit', '--project=window', '--reporter=dot', ...LISTS),
    ],
    // No separate build step is needed, because this test builds the app first.
    [
      'build, start and end of a lab',
      tool('vitest', 'run', '--project', 'cli', 'cli.server', '-t', 'runs a detached lab'),
    ],
  ];
  let isGood = true;
  for (const [what, args] of checks) {
    const startedAt = Date.now();
    const { code, output } = await runQuietly(process.execPath, args, { cwd: copy });
    console.log(`${code === 0 ? 'ok    ' : 'FAILED'} ${what} (${((Date.now() - startedAt) / 1_000).toFixed(1)} s)`);
    if (code === 0) continue;
    isGood = false;
    console.log(output.trimEnd().replaceAll(/^/gm, '       '));
  }
  return isGood;
}
