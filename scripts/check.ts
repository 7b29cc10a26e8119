import { dirname, join } from 'node:path';
import { packageBin } from './console/package-bin.ts';
import { runQuietly } from './console/run.ts';

/*
 * All checks that do not run the app: types of the source, lint, dead code, formatting. Runs and reports all of them,
 * even if the first one finds errors.
 */

interface Check {
  name: string;
  program: [packageName: string, tool?: string];
  args: string[];
}

const root = join(import.meta.dirname, '..');
/**
 * The projects to type-check; that of `src-main` covers `broker`. They leave out the tests. Editors and the linter read
 * each folder's `tsconfig.json`, which has the tests too.
 */
const TYPED = [
  'src-main/tsconfig.source.json',
  'scripts/tsconfig.source.json',
  'src-renderer/tsconfig.source.json',
  'broker/tsconfig.pure.json',
  'src-main/preload/tsconfig.json',
];

/** The checks to run, the slowest first. */
const checks: Check[] = [
  { name: 'lint', program: ['oxlint'], args: ['--deny-warnings'] },
  ...TYPED.map((project) => ({
    name: `types ${dirname(project)}`,
    program: ['typescript', 'tsc'] as [string, string],
    // Limits TypeScript to one checker thread, because each additional thread would infer the types of the contract
    // again.
    args: ['-p', project, '--checkers', '1'],
  })),
  { name: 'dead code', program: ['knip'], args: ['--no-progress'] },
  { name: 'formatting', program: ['oxfmt'], args: ['--check'] },
];

/** How many checks run at a time. Two are enough, because most of the tools use several cores by themselves. */
const LANES = 2;
const waiting = [...checks];
let failures = 0;
await Promise.all(Array.from({ length: LANES }, work));
console.log(
  failures === 0 ? `\nAll ${checks.length} checks passed.` : `\n${failures} of ${checks.length} checks failed.`,
);
process.exitCode = failures === 0 ? 0 : 1;

async function work(): Promise<void> {
  for (let check = waiting.shift(); check !== undefined; check = waiting.shift()) {
    const startedAt = Date.now();
    const { code, output } = await runQuietly(process.execPath, [packageBin(root, ...check.program), ...check.args], {
      cwd: root,
    });
    const seconds = ((Date.now() - startedAt) / 1000).toFixed(1);
    console.log(`${code === 0 ? 'ok    ' : 'FAILED'} ${check.name} (${seconds} s)`);
    if (code === 0) continue;
    failures++;
    console.log(output.trimEnd().replaceAll(/^/gm, '       '));
  }
}
