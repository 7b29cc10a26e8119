import type { SuiteName } from '../suites.ts';

/** A test file that `npm test` does not run. */
export interface SlowFile {
  suite: SuiteName;
  path: string;
  /** How long it takes beside other files of its suite. */
  seconds: number;
  /** How many files its suite runs at once on two cores. */
  workers: number;
}

/** The slow files of one run of CI. */
export interface Plan {
  files: SlowFile[];
  /** The files of changed subjects for which the time is too short. They run when their share comes. */
  postponed: SlowFile[];
  /** The number of this run's share, from 1, and of all shares. */
  share: number;
  shares: number;
}

/** The time for one share, and for all slow files of a run. Installing, checks and `npm test` take the rest of CI. */
export const BUDGET_SECONDS = { share: 270, run: 375 };
const RUNNER_START_SECONDS = 5;
/** A file that takes longer runs only a part of its tests in one round. */
export const MAX_FILE_SECONDS = BUDGET_SECONDS.share - RUNNER_START_SECONDS;

/** The subjects that any change can break: the workspaces of earlier releases, and the released manual. */
const ALWAYS = ['core'];

/** The folder that names what a file is about: `kv` in the host, the window, `broker` and the browser tests alike. */
export function subjectOf(path: string): string {
  const parent =
    /(?:^|\/)(?:src-\w+\/features|src-\w+|broker\/(?:basics|cluster|observe)|broker|e2e\/specs|scripts\/test)\/([^/]+)\//;
  return parent.exec(path)?.[1] ?? path.replace(/\/.*/, '');
}

/** Estimates the time for these files. Suites run one after the other, and the files of a suite side by side. */
export function estimateSeconds(files: readonly SlowFile[]): number {
  let total = 0;
  for (const own of Map.groupBy(files, ({ suite }) => suite).values()) {
    const spread = own.reduce((sum, { seconds, workers }) => sum + seconds / workers, 0);
    total += RUNNER_START_SECONDS + Math.max(spread, ...own.map(({ seconds }) => seconds));
  }
  return total;
}

/**
 * Chooses the files of one run: the share whose turn it is, then the files of the changed subjects, shortest first.
 *
 * @param changed paths of changed files
 * @param turn counts up; consecutive turns cover every file
 */
export function planRun(all: readonly SlowFile[], changed: readonly string[], turn: number): Plan {
  const shares = sharesOf(all);
  const at = turn % shares.length;
  const files = [...new Set([...(shares[at] ?? []), ...all.filter(({ path }) => ALWAYS.includes(subjectOf(path)))])];
  const subjects = new Set(changed.map(subjectOf));
  const wanted = all.filter((file) => subjects.has(subjectOf(file.path)) && !files.includes(file));
  const postponed: SlowFile[] = [];
  for (const file of wanted.toSorted((a, b) => a.seconds - b.seconds))
    (estimateSeconds([...files, file]) <= BUDGET_SECONDS.run ? files : postponed).push(file);
  return { files, postponed, share: at + 1, shares: shares.length };
}

/**
 * Returns the tests of a file that run in this round of all shares: all, unless the file is too long for one share.
 * Neighbouring tests tend to take the same time, so a round takes every nth.
 */
export function testsOfRound<T>(tests: readonly T[], fileSeconds: number, round: number): T[] {
  const parts = Math.max(1, Math.min(tests.length, Math.ceil(fileSeconds / MAX_FILE_SECONDS)));
  return tests.filter((_, at) => at % parts === round % parts);
}

/** Cuts the files into shares, in the order of their suites and folders. */
function sharesOf(all: readonly SlowFile[]): SlowFile[][] {
  const shares: SlowFile[][] = [];
  for (const file of all.toSorted((a, b) => `${a.suite} ${a.path}`.localeCompare(`${b.suite} ${b.path}`, 'en'))) {
    const last = shares.at(-1);
    if (last && estimateSeconds([...last, file]) <= BUDGET_SECONDS.share) last.push(file);
    else shares.push([file]);
  }
  return shares;
}
