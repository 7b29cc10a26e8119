import { experimentReports } from './experiment/service/recording/from-report.ts';
import type { Reports } from './recording/service/reports.ts';

/** The report formats that can be read as recordings. The command line uses this list to check a file without a lab. */
export const REPORTS: readonly Reports[] = [experimentReports];
