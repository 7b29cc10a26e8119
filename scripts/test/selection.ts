import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { chooseSlowFiles } from './slow/choose.ts';
import { ALL, EVERYDAY, isSuiteName, SUITES, type SuiteName } from './suites.ts';

/** One invocation of a test runner. */
export interface Run {
  suite: SuiteName;
  /** The arguments for the test runner: path filters and options. */
  args: readonly string[];
  env?: Record<string, string>;
}

/** Returns the runs that the arguments of `npm test` ask for, or an error message if the arguments are invalid. */
export function selectRuns(root: string, [first, ...rest]: readonly string[]): Run[] | string {
  if (first === undefined) return EVERYDAY.map((suite) => ({ suite, args: [] }));
  if (first === '--all') return ALL.map((suite) => ({ suite, args: rest, env: { JETLAB_TEST_CASES: 'full' } }));
  if (first === '--slow') return slowRuns(root);
  if (first === '--feature') return runsOfFeature(root, rest[0] ?? '');
  return isSuiteName(first) ? [{ suite: first, args: rest }] : `There is no test suite ${first}.`;
}

export const USAGE = `npm test                        ${EVERYDAY.join(', ')}
npm run test:all                every suite but controls, deb, installers and pictures
npm test -- --slow              the slow files that CI runs: today's share, and those of what changed
npm test -- --feature kv        the tests of one feature, without its long ones
npm test -- SUITE [ARGUMENT…]   one suite; its runner gets the arguments: npm test -- unit broker/cluster/config

${Object.entries(SUITES)
  .map(([name, { tests }]) => `${name.padEnd(17)}${tests}`)
  .join('\n')}`;

function slowRuns(root: string): Run[] {
  const { files, round } = chooseSlowFiles(root);
  return Array.from(
    Map.groupBy(files, ({ suite }) => suite),
    ([suite, own]) => ({
      suite,
      args: own.map(({ path }) => path),
      env: { JETLAB_TEST_ROUND: String(round) },
    }),
  );
}

function runsOfFeature(root: string, feature: string): Run[] | string {
  const features = readdirSync(join(root, 'src-main/features')).filter((name) => !name.includes('.'));
  if (!features.includes(feature)) return `There is no feature ${feature}. Choose one of ${features.join(', ')}.`;
  const folders = [
    `/features/${feature}/`,
    ...['', 'cluster/', 'observe/'].map((floor) => `broker/${floor}${feature}/`),
  ];
  // Pass even without tests, because many features have only unit tests or only server tests.
  const args = [...folders, '--passWithNoTests'];
  const specs = `e2e/specs/${feature}/`;
  return [
    { suite: 'unit', args },
    { suite: 'server', args },
    ...(existsSync(join(root, specs)) ? [{ suite: 'e2e', args: [specs] } as const] : []),
  ];
}

/**
 * Returns the vitest or Playwright projects for a run. If the run names test files, the projects of related suites are
 * included too, so that the user need not know which suite a file belongs to.
 */
export function projectsOf({ suite, args }: Run): readonly string[] {
  const hasFiles = args.length > 0 && !args[0]?.startsWith('-');
  const siblings: Partial<Record<SuiteName, SuiteName[]>> = {
    server: ['server-extended', 'cli', 'predictions'],
    e2e: ['e2e-extended'],
  };
  return [suite, ...((hasFiles && siblings[suite]) || [])].flatMap((name) => SUITES[name].projects);
}
