import { readFileSync } from 'node:fs';
import { isAbsolute, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { z } from 'zod';
import { isInBrowser } from './reports.ts';
import type { SuiteName } from './suites.ts';

/** A failed test: its file, its name, and the first lines of the error. */
export interface Failure {
  file: string;
  title: string;
  why: string;
}

/** Maximum number of lines of an error message. */
const LINES = 12;

const VitestFailures = z.object({
  testResults: z.array(
    z.object({
      name: z.string(),
      status: z.string(),
      message: z.string().optional(),
      assertionResults: z.array(
        z.object({ fullName: z.string(), status: z.string(), failureMessages: z.array(z.string()).optional() }),
      ),
    }),
  ),
});

/** Returns the failed tests of a vitest report, and the test files that could not be loaded. */
export function vitestFailures(report: unknown, root: string): Failure[] {
  return VitestFailures.parse(report).testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = isAbsolute(name) ? relative(root, name) : name;
    const failed = assertionResults.filter((test) => test.status === 'failed');
    if (failed.length === 0 && status === 'failed') return [{ file, title: 'outside its tests', why: short(message) }];
    return failed.map((test) => ({ file, title: test.fullName, why: short(test.failureMessages?.[0]) }));
  });
}

interface PlaywrightSuite {
  title: string;
  file: string;
  suites?: PlaywrightSuite[] | undefined;
  specs: {
    title: string;
    ok: boolean;
    tests: { projectName: string; results: { errors: { message?: string | undefined }[] }[] }[];
  }[];
}

const PlaywrightSuite: z.ZodType<PlaywrightSuite> = z.object({
  title: z.string(),
  file: z.string(),
  get suites() {
    return z.array(PlaywrightSuite).optional();
  },
  specs: z.array(
    z.object({
      title: z.string(),
      ok: z.boolean(),
      tests: z.array(
        z.object({
          projectName: z.string(),
          results: z.array(z.object({ errors: z.array(z.object({ message: z.string().optional() })) })),
        }),
      ),
    }),
  ),
});

const PlaywrightFailures = z.object({
  suites: z.array(PlaywrightSuite),
  errors: z.array(z.object({ message: z.string().optional() })),
});

/** The failed tests of a Playwright report, and the errors outside every test. */
export function playwrightFailures(report: unknown): Failure[] {
  const { suites, errors } = PlaywrightFailures.parse(report);
  const outside = errors.map((error) => ({ file: 'e2e', title: 'outside its tests', why: short(error.message) }));
  return [...suites.flatMap(failuresOf), ...outside];
}

function failuresOf({ file, specs, suites = [] }: PlaywrightSuite): Failure[] {
  const own = specs
    .filter((spec) => !spec.ok)
    .map(({ title, tests }) => ({
      file,
      title,
      why: short(tests.flatMap((test) => test.results.flatMap((result) => result.errors)).at(0)?.message),
    }));
  return [...own, ...suites.flatMap(failuresOf)];
}

/** The failures in a suite's report. Empty if there is no report, which `tally.ts` itself counts as a failure. */
export function readFailures(suite: SuiteName, file: string, root: string): Failure[] {
  try {
    const report: unknown = JSON.parse(readFileSync(file, 'utf8'));
    return isInBrowser(suite) ? playwrightFailures(report) : vitestFailures(report, root);
  } catch {
    return [];
  }
}

function short(message = 'no message'): string {
  return stripVTControlCharacters(message).split('\n').slice(0, LINES).join('\n');
}
