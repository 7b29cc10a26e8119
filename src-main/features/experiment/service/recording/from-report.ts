import { gzipSync } from 'node:zlib';
import { readReport, type ReportHistory } from '#broker/experiment/index.ts';
import { ExperimentRun, type ExperimentStatus } from '#broker/experiment/model/experiment.ts';
import { deltaOf } from '#features/recording/model/delta.ts';
import { recordingError } from '#features/recording/model/errors.ts';
import { writeLine, type ChunkLine } from '#features/recording/service/lines.ts';
import type { ReplayContent } from '#features/recording/service/replay-file.ts';
import type { Reports } from '#features/recording/service/reports.ts';
import { reportEvents } from './report-events.ts';

const EVERY_MS = 250;
/**
 * The maximum number of frames in a replay that is made from a report. A run lasts only minutes, so a genuine report
 * stays below it.
 */
const MAX_FRAMES = 20_000;
const FRAMES_PER_CHUNK = 240;

/**
 * Two hooks for the recording feature. `read` opens an experiment's report as a replay. `shortened` reduces an
 * experiment's chart data before it is recorded.
 */
export const experimentReports: Reports = { read: replayOfReport, shortened };

/** The most points that a recording keeps of an experiment's charts: five minutes at four per second. */
const MAX_SAMPLES = 1_200;

function shortened(topic: string, value: unknown): unknown {
  if (topic !== 'experiment.status') return value;
  const status = value as ExperimentStatus;
  if (status.at === 'idle' || status.run.samples.length <= MAX_SAMPLES) return value;
  return { ...status, run: { ...status.run, samples: status.run.samples.slice(-MAX_SAMPLES) } };
}

/**
 * Converts the report of an experiment to a recording. The recording has only the data of the report; screens for which
 * it has no data say so.
 *
 * @throws JetlabError `replay-unreadable`
 */
function replayOfReport(text: string, name: string): ReplayContent {
  const { run: written, history } = readReport(text, name);
  const parsed = ExperimentRun.safeParse(written);
  if (!parsed.success)
    throw recordingError('replay-unreadable', { name, reason: 'Jetlab cannot read the run in this report' });
  const run: ExperimentRun = { ...parsed.data, report: null };
  const lastStep = Math.max(0, ...run.steps.map((step) => (step.startedAt ?? 0) + (step.tookMs ?? 0)));
  const length = Math.max(history.lengthMs, run.lengthMs, lastStep, ...run.samples.map((sample) => sample.at));
  const frames = Math.min(MAX_FRAMES, Math.ceil(length / EVERY_MS) + 1);
  const chunks: ReplayContent['chunks'] = [];
  const startedAt = Math.round(run.startedAt);
  const atMs = (frame: number): number => (frame === frames - 1 ? length : frame * EVERY_MS);
  for (let first = 0; first < frames; first += FRAMES_PER_CHUNK) {
    const lines: ChunkLine[] = [];
    let before: unknown = null;
    for (let i = first; i < Math.min(frames, first + FRAMES_PER_CHUNK); i += 1) {
      const status = { at: 'run', run: i === frames - 1 ? run : runAt(run, history, atMs(i)) };
      const t = startedAt + Math.round(atMs(i));
      const delta = before === null ? null : deltaOf(before, status);
      if (before === null) lines.push({ t, k: { 'experiment.status': status } });
      else if (delta !== null) lines.push({ t, d: { 'experiment.status': delta } });
      before = status;
    }
    const until = startedAt + Math.round(atMs(Math.min(frames - 1, first + FRAMES_PER_CHUNK)));
    const packed = gzipSync(lines.map(writeLine).join(''));
    chunks.push({ from: lines[0]?.t ?? startedAt, until, packed });
  }
  return {
    name: `${run.name}, run ${run.number}`,
    origin: 'experiment',
    dropped: null,
    marks: [],
    events: reportEvents(run, history),
    chunks,
  };
}

/** The state of the run `at` milliseconds after its start, as far as the history shows it. */
function runAt(run: ExperimentRun, history: ReportHistory, at: number): ExperimentRun {
  const acked = history.ended('acked', at);
  const refused = history.ended('refused', at);
  const indeterminate = history.ended('indeterminate', at);
  const attempted = history.begun(at);
  return {
    ...run,
    at: 'running',
    lengthMs: at,
    steps: run.steps.map((step) => {
      if (step.startedAt === null || step.startedAt > at) {
        return { ...step, state: 'waiting', startedAt: null, tookMs: null, evidence: '' };
      }
      const isOver = step.tookMs !== null && step.startedAt + step.tookMs <= at;
      return isOver ? step : { ...step, state: 'running', tookMs: null, evidence: '' };
    }),
    figures: {
      attempted,
      acked,
      refused,
      indeterminate,
      indeterminateStored: null,
      lost: null,
      duplicated: null,
      unavailableMs: history.longestGap(at),
      retriedThenAcked: 0,
      waiting: Math.max(0, attempted - acked - refused - indeterminate),
    },
    samples: run.samples.filter((sample) => sample.at <= at),
    bands: run.bands.flatMap((band) =>
      band.from > at ? [] : [{ ...band, until: band.until !== null && band.until > at ? null : band.until }],
    ),
    marks: run.marks.filter((mark) => mark.at <= at),
    findings: run.findings.map((result) => ({ ...result, state: 'open', text: '', named: [], count: 0 })),
    verdict: null,
    cannotSay: [],
    why: null,
  };
}
