import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readFailures } from './failures.ts';
import { readTally, reportFile } from './reports.ts';
import { EVERYDAY, IN_CI, SLOW } from './suites.ts';

/*
 *   tally.ts OTHER_FAILURES
 *
 * Lists the failures, then prints `N passed, N failed` for the reports in `test-results`. OTHER_FAILURES is the number of
 * failures that are in no report: a failed check, or a runner that failed although its tests passed. A missing report
 * of `npm test` counts as one failure.
 */

const root = join(import.meta.dirname, '../..');
const [otherFailures] = process.argv.slice(2);
const suites = [...EVERYDAY, ...[...IN_CI, ...SLOW].filter((suite) => existsSync(join(root, reportFile(suite))))];
let passed = 0;
let skipped = 0;
let failed = Number(otherFailures);

for (const suite of suites) {
  const file = join(root, reportFile(suite));
  const tally = readTally(suite, file);
  for (const failure of readFailures(suite, file, root))
    console.error(`FAILED ${suite}: ${failure.file} › ${failure.title}\n${failure.why}\n`);
  if (tally === null) console.error(`There is no report of the ${suite} tests at ${reportFile(suite)}.`);
  passed += tally?.passed ?? 0;
  skipped += tally?.skipped ?? 0;
  failed += tally?.failed ?? 1;
}

if (skipped > 0) console.error(`${skipped} tests were skipped. The reports in test-results name them.`);
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = failed === 0 ? 0 : 1;
