import type { Reports } from '../lab/timeline/recording/reports.ts';
import { experimentReports } from './experiment/recording/from-report.ts';

/** What a recording can be read from besides its own files. For the command line, which checks a file without a lab. */
export const REPORTS: readonly Reports[] = [experimentReports];
