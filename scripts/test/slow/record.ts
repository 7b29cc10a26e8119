import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { reportFile } from '../reports.ts';
import { ALL } from '../suites.ts';
import { DURATIONS_FILE, durationsIn, readDurations } from './durations.ts';

/* The script behind `npm run test:durations`. It takes the times of the last reports, and forgets deleted files. */

const root = join(import.meta.dirname, '../../..');
const durations = readDurations();

for (const suite of ALL) {
  const report = join(root, reportFile(suite));
  const measured = existsSync(report) ? durationsIn(suite, JSON.parse(readFileSync(report, 'utf8')), root) : {};
  const files = Object.entries({ ...durations[suite], ...measured })
    .filter(([path]) => existsSync(join(root, path)))
    .toSorted(([a], [b]) => a.localeCompare(b, 'en'));
  durations[suite] = Object.fromEntries(files);
}
writeFileSync(DURATIONS_FILE, `${JSON.stringify(durations, null, 2)}\n`);
