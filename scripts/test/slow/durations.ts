import { readFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import { z } from 'zod';
import { isInBrowser } from '../reports.ts';
import type { SuiteName } from '../suites.ts';

/** The seconds that each file took on two cores, by suite and path. `npm run test:durations` writes it. */
export const DURATIONS_FILE = join(import.meta.dirname, 'durations.json');

const Durations = z.record(z.string(), z.record(z.string(), z.number()));

const VitestReport = z.object({
  testResults: z.array(z.object({ name: z.string(), startTime: z.number(), endTime: z.number() })),
});

const PlaywrightSuite = z.object({
  file: z.string(),
  specs: z.array(z.object({ tests: z.array(z.object({ results: z.array(z.object({ duration: z.number() })) })) })),
  get suites() {
    return z.array(PlaywrightSuite).optional();
  },
});

/** Reads `DURATIONS_FILE`. */
export function readDurations(): z.infer<typeof Durations> {
  return Durations.parse(JSON.parse(readFileSync(DURATIONS_FILE, 'utf8')));
}

/** The seconds of each file in a runner's JSON report, by its path from `root`. */
export function durationsIn(suite: SuiteName, report: unknown, root: string): Record<string, number> {
  const files = isInBrowser(suite)
    ? z
        .object({ suites: z.array(PlaywrightSuite) })
        .parse(report)
        .suites.map((own) => ({ path: posix.join('e2e/specs', own.file), ms: millisecondsOf(own) }))
    : VitestReport.parse(report).testResults.map(({ name, startTime, endTime }) => ({
        path: pathFrom(root, name),
        ms: endTime - startTime,
      }));
  return Object.fromEntries(files.map(({ path, ms }) => [path, Math.ceil(ms / 1_000)]));
}

/** The path of a file from `root`, with slashes. */
export function pathFrom(root: string, file: string): string {
  return relative(root, file).replaceAll(sep, '/');
}

function millisecondsOf({ specs, suites = [] }: z.infer<typeof PlaywrightSuite>): number {
  const own = specs.flatMap(({ tests }) => tests).flatMap(({ results }) => results.map(({ duration }) => duration));
  return [...own, ...suites.map(millisecondsOf)].reduce((sum, ms) => sum + ms, 0);
}
