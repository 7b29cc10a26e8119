import { mkdirSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { packageBin } from '../console/package-bin.ts';
import { runQuietly, runVisibly } from '../console/run.ts';
import { whyNoDesktop } from '../desktop/can-run.ts';
import { ordinaryUser } from '../desktop/ordinary-user.ts';
import { explainFetchFailure, fetchChromium, fetchServerProgram } from '../fetch.ts';
import { BuildFailed, ensureBuilt } from '../launch/built-app.ts';
import { formatTally, readTally, reportFile } from './reports.ts';
import { projectsOf, selectRuns, USAGE, type Run } from './selection.ts';
import { SUITES, type SuiteName } from './suites.ts';

/*
 * The script behind `npm test`. It downloads and builds what the suites need, and then runs every selected suite, even
 * after one has failed.
 *
 * The suites run one after the other, because their clusters would lose heartbeats on a machine with few cores. Only
 * the unit tests, which have no cluster, use the time in which the server tests wait for elections.
 */

const root = join(import.meta.dirname, '../..');
const args = process.argv.slice(2);
const runs = selectRuns(root, args);

if (args[0] === '--help') {
  console.log(USAGE);
} else if (typeof runs === 'string') {
  console.error(`${runs}\n\n${USAGE}`);
  process.exitCode = 2;
} else if (await prepare(runs.map(({ suite }) => suite))) {
  const lines: string[] = [];
  const [first, second] = runs;
  if (first?.suite === 'unit' && second?.suite === 'server') {
    const visible = runSuite(second);
    lines.push(await runBeside(first, visible), await visible);
  }
  for (const run of runs.slice(lines.length)) lines.push(await runSuite(run));
  console.log(`\n${lines.join('\n')}`);
} else {
  process.exitCode = 1;
}

/** Downloads and builds what the suites need. If that fails, prints the reason and returns false. */
async function prepare(suites: readonly SuiteName[]): Promise<boolean> {
  mkdirSync(join(root, 'test-results'), { recursive: true });
  for (const suite of suites) rmSync(join(root, reportFile(suite)), { force: true });
  if (suites.every((suite) => suite === 'unit')) return true;
  try {
    await fetchServerProgram();
    if (suites.some((suite) => SUITES[suite].runner === 'playwright')) await fetchChromium();
    await ensureBuilt(root);
    return true;
  } catch (error) {
    console.error(error instanceof BuildFailed ? error.message : explainFetchFailure(error));
    return false;
  }
}

/** Runs a suite and returns its line for the summary. */
async function runSuite(run: Run): Promise<string> {
  console.log(`\n== ${run.suite} tests ==`);
  // Specs that are named by path can be of any suite, and some of those need a browser.
  const wantsElectron =
    ['desktop', 'pictures'].includes(run.suite) || (run.suite === 'e2e' && projectsOf(run).length === 1);
  const obstacle = wantsElectron ? whyNoDesktop(root) : null;
  if (run.suite === 'desktop' && obstacle !== null) {
    process.exitCode = 1;
    return `FAILED desktop: cannot run, because ${obstacle}`;
  }
  if (wantsElectron && obstacle === null) {
    const written = ['test-results', ...(run.suite === 'pictures' ? ['resources/screenshots'] : [])];
    using user = ordinaryUser(
      { ...envOf(run), JETLAB_TEST_ELECTRON: '1' },
      written.map((folder) => join(root, folder)),
    );
    const code = await runVisibly(process.execPath, commandOf(run), { cwd: root, ...user.as });
    return `${summarize(run, code)}, in Electron`;
  }
  const line = summarize(run, await runVisibly(process.execPath, commandOf(run), { cwd: root, env: envOf(run) }));
  return obstacle === null ? line : `${line}, in a browser. Skipped the desktop app, because ${obstacle}`;
}

/** Like `runSuite`, on half of the cores. Prints its output when the other suite has ended. */
async function runBeside(run: Run, other: Promise<unknown>): Promise<string> {
  const env = { ...envOf(run), VITEST_MAX_WORKERS: String(Math.ceil(availableParallelism() / 2)) };
  const [{ code, output }] = await Promise.all([
    runQuietly(process.execPath, commandOf(run), { cwd: root, env }),
    other,
  ]);
  console.log(`\n== ${run.suite} tests ==\n${output}`);
  return summarize(run, code);
}

function envOf(run: Run): NodeJS.ProcessEnv {
  return { ...process.env, ...run.env, JETLAB_TEST_REPORT: reportFile(run.suite) };
}

/** Returns a suite's line for the summary. Sets the exit code if the suite has failed. */
function summarize({ suite }: Run, code: number): string {
  const tally = readTally(suite, join(root, reportFile(suite)));
  if (code !== 0 || tally === null) process.exitCode = 1;
  return formatTally(suite, tally, code !== 0);
}

function commandOf(run: Run): string[] {
  const projects = projectsOf(run).map((project) => `--project=${project}`);
  if (SUITES[run.suite].runner === 'playwright')
    return [packageBin(root, '@playwright/test', 'playwright'), 'test', ...projects, ...run.args];
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${reportFile(run.suite)}`];
  return [packageBin(root, 'vitest'), 'run', ...projects, ...reporters, ...run.args];
}
