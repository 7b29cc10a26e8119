/** Runs an experiment on a lab, writes its report, and verifies existing reports. */
export { type Schedule, scheduleOf } from './schedule/schedule.ts';
export { faultAimsOf } from './schedule/fault-aims.ts';
export { ExperimentRunner } from './run/experiment-runner.ts';
export { tearDown } from './run/stream-setup.ts';
export { RunTracker } from './run/run-tracker.ts';
export type { ExperimentContext, ContextEvent } from './run/context.ts';
export { reportPage } from './report/html/page.ts';
export { reportOf, verifyReport } from './report/report-file.ts';
export { readReport, type ReportHistory } from './report/report-history.ts';
