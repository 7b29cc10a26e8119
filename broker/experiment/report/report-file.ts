import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { check } from '../check/check.ts';
import type { History } from '../history/history.ts';
import { experimentError } from '../model/errors.ts';
import { Verdict } from '../model/experiment-verdict.ts';
import type { ExperimentRun } from '../model/experiment.ts';
import { HistoryJson, readHistory, writeHistory } from './history-json.ts';
import '#basics/errors/problem-texts.ts';

const FORMAT = 'jetlab-experiment-report';
const VERSION = 1;

const Made = z.object({
  jetlab: z.string(),
  natsServer: z.string(),
  platform: z.string(),
  cores: z.number().int(),
  node: z.string(),
});

/**
 * The report file of a run: the experiment's text, the recorded history, and the verdict. `run` is the final state of
 * the run, as the window shows it.
 */
export const ReportFile = z.object({
  format: z.literal(FORMAT),
  version: z.literal(VERSION),
  made: Made,
  /** The text of the experiment's file. */
  experiment: z.string(),
  seed: z.number().int(),
  run: z.custom<ExperimentRun>((value) => typeof value === 'object' && value !== null && 'steps' in value),
  verdict: Verdict,
  history: HistoryJson,
});
export type ReportFile = z.infer<typeof ReportFile>;

export interface ReportOf {
  made: z.infer<typeof Made>;
  experiment: string;
  run: ExperimentRun;
  history: History;
}

export function reportOf({ made, experiment, run, history }: ReportOf): ReportFile {
  return {
    format: FORMAT,
    version: VERSION,
    made,
    experiment,
    seed: run.seed,
    run,
    verdict: check(history),
    history: writeHistory(history),
  };
}

export interface Verified {
  report: ReportFile;
  /** The verdict on the history, computed now. */
  verdict: Verdict;
  /** Whether the verdict stored in the report equals the one computed now. */
  isSame: boolean;
}

/**
 * Judges the history of a report again and ignores the verdict in the report.
 * @throws JetlabError `report-unreadable`
 */
export function verifyReport(text: string, name: string): Verified {
  const report = parseReport(text, name);
  let history: History;
  try {
    history = readHistory(report.history);
  } catch (error) {
    throw experimentError('report-unreadable', {
      name,
      reason: String(error instanceof Error ? error.message : error),
    });
  }
  const verdict = check(history);
  return { report, verdict, isSame: isDeepStrictEqual(factsOf(verdict), factsOf(report.verdict)) };
}

/**
 * Returns the parts of a verdict that are compared. The sentences are left out, because another version of Jetlab may
 * word them differently.
 */
function factsOf({ word, findings, figures }: Verdict) {
  return { word, figures, findings: findings.map(({ id, kind, state, count }) => ({ id, kind, state, count })) };
}

/** @throws JetlabError `report-unreadable` */
export function parseReport(text: string, name: string): ReportFile {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw experimentError('report-unreadable', { name, reason: 'it is not valid JSON' });
  }
  const parsed = ReportFile.safeParse(json);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  const reason = issue ? `${issue.path.join('.') || 'the file'}: ${issue.message}` : 'it is not a report of Jetlab';
  throw experimentError('report-unreadable', { name, reason });
}
