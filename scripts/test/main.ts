import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { packageBin } from '../console/package-bin.ts';
import { runVisibly } from '../console/run.ts';
import { explainFetchFailure, fetchChromium, fetchServerProgram } from '../fetch.ts';
import { BuildFailed, ensureBuilt } from '../launch/built-app.ts';
import { formatTally, readTally, reportFile } from './reports.ts';
import { projectsOf, selectRuns, USAGE, type Run } from './selection.ts';
import { SUITES, type SuiteName } from './suites.ts';

/*
 * The script behind `npm test`. It downloads and builds what the suites need, and then runs every selected suite, even
 * after one has failed.
 *
 * The suites run one after the other. In parallel they take longer, and their clusters lose heartbeats on a machine
 * with few cores.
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
  for (const run of runs) lines.push(await runSuite(run));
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
    // The suite `package` needs Chromium too, to show the page of the packed app.
    if (suites.some((suite) => SUITES[suite].runner === 'playwright' || suite === 'package')) await fetchChromium();
    await ensureBuilt(root);
    return true;
  } catch (error) {
    console.error(error instanceof BuildFailed ? error.message : explainFetchFailure(error));
    return false;
  }
}

/** Runs a suite and returns its line for the summary. Sets the exit code if the suite fails. */
async function runSuite(run: Run): Promise<string> {
  const { suite } = run;
  console.log(`\n== ${suite} tests ==`);
  const env = { ...process.env, ...run.env, JETLAB_TEST_REPORT: reportFile(suite) };
  const code = await runVisibly(process.execPath, commandOf(run), { cwd: root, env });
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
