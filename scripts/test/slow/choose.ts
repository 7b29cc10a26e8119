import { execFileSync, spawnSync } from 'node:child_process';
import { z } from 'zod';
import { packageBin } from '../../console/package-bin.ts';
import { isInBrowser } from '../reports.ts';
import { SLOW, SUITES, type SuiteName } from '../suites.ts';
import { durationsIn, pathFrom, readDurations } from './durations.ts';
import { MAX_FILE_SECONDS, planRun, subjectOf, type Plan, type SlowFile } from './plan.ts';

const DAY_SECONDS = 86_400;
/** What is assumed of a file that `durations.json` does not have yet. */
const UNKNOWN_SECONDS = 180;
/** The suites that run another number of files at once on two cores than their runner usually does. */
const WORKERS: Partial<Record<SuiteName, number>> = { package: 1, 'window-sequences': 2, long: 3 };

/**
 * Chooses the slow files for the checked-out commit, and prints the choice. The turn is the day of that commit, so a
 * second run makes the same choice.
 */
export function chooseSlowFiles(root: string, env = process.env): { files: SlowFile[]; round: number } {
  const git = (...args: string[]) =>
    spawnSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: Infinity }).stdout?.trim() ?? '';
  const committedAt = Number(git('log', '-1', '--format=%ct'));
  const turn = Number(env['JETLAB_TEST_TURN'] || Math.floor(committedAt / DAY_SECONDS));
  const base = env['JETLAB_TEST_BASE'] || git('rev-list', '-1', `--before=${committedAt - DAY_SECONDS}`, 'HEAD');
  const all = SLOW.flatMap((suite) => slowFilesOf(root, suite));
  // Without a history, anything may have changed.
  const changed = base ? git('diff', '--name-only', '--no-renames', base).split('\n') : all.map(({ path }) => path);
  const plan = planRun(all, changed, turn);
  console.log(formatPlan(plan, all.length));
  return { files: plan.files, round: Math.floor(turn / plan.shares) };
}

function slowFilesOf(root: string, suite: SuiteName): SlowFile[] {
  const known = readDurations()[suite] ?? {};
  const workers = WORKERS[suite] ?? (isInBrowser(suite) ? 3 : 4);
  return listFiles(root, suite).map((path) => {
    return { suite, path, workers, seconds: Math.min(known[path] ?? UNKNOWN_SECONDS, MAX_FILE_SECONDS) };
  });
}

/** Asks the runner itself, so that no file can be in a suite without being in the rotation. */
function listFiles(root: string, suite: SuiteName): string[] {
  const projects = SUITES[suite].projects.map((project) => `--project=${project}`);
  const ask = (...args: string[]): unknown =>
    JSON.parse(
      execFileSync(process.execPath, [...args, ...projects], { cwd: root, encoding: 'utf8', maxBuffer: Infinity }),
    );
  if (isInBrowser(suite)) {
    const report = ask(packageBin(root, '@playwright/test', 'playwright'), 'test', '--list', '--reporter=json');
    return Object.keys(durationsIn(suite, report, root));
  }
  const listed = ask(packageBin(root, 'vitest'), 'list', '--json', '--filesOnly');
  return z
    .array(z.object({ file: z.string() }))
    .parse(listed)
    .map(({ file }) => pathFrom(root, file));
}

function formatPlan({ files, postponed, share, shares }: Plan, count: number): string {
  const chosen = `${files.length} of ${count} slow files: share ${share} of ${shares}, and those of what changed.`;
  if (postponed.length === 0) return chosen;
  const subjects = [...new Set(postponed.map(({ path }) => subjectOf(path)))].toSorted().join(', ');
  return `${chosen}\nNot run, for lack of time: ${postponed.length} more files of ${subjects}. \`npm run test:all\` runs them.`;
}
