import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { unwritable, writeWhole } from '#basics/node/files/index.ts';
import { ExperimentRun, type RunSummary } from '#broker/experiment/model/experiment.ts';
import { recordingError } from '#features/recording/model/errors.ts';

/** How many runs a list shows. Older ones stay on the disk. */
const MAX_LISTED = 200;

/**
 * The runs of a workspace, a folder each:
 *
 *     <runId>/report.json   complete, for `verify`
 *             report.html   the same as a page
 *             run.json      the data for the screens
 */
export class RunArchive {
  readonly #dir: string;
  /** Runs that could not be written to disk, by id. */
  readonly #unsaved = new Map<string, ExperimentRun>();
  #summaries: RunSummary[];

  constructor(dir: string) {
    this.#dir = dir;
    this.#summaries = readAll(dir)
      .map(summaryOf)
      .toSorted((a, b) => b.startedAt - a.startedAt);
  }

  /** The summaries of the latest runs, newest first. */
  get summaries(): RunSummary[] {
    return this.#summaries.slice(0, MAX_LISTED);
  }

  get nextNumber(): number {
    return Math.max(0, ...this.#summaries.map((summary) => summary.number)) + 1;
  }

  /**
   * Writes a run's JSON report and HTML page, and returns their paths.
   *
   * @throws JetlabError `file-unwritable`
   */
  writeReport(runId: string, files: { json: string; html: string }): { json: string; html: string } {
    const dir = join(this.#dir, runId);
    const paths = { json: join(dir, 'report.json'), html: join(dir, 'report.html') };
    write(paths.json, files.json);
    write(paths.html, files.html);
    return paths;
  }

  /** @throws JetlabError `experiment-unknown` */
  readReport(runId: string, as: 'json' | 'html'): string {
    try {
      return readFileSync(join(this.#dir, runId, `report.${as}`), 'utf8');
    } catch (cause) {
      throw recordingError('experiment-unknown', { what: `report of run ${runId}` }, { cause });
    }
  }

  /** Stores a run. Never throws: a run that cannot be written stays in memory, and the next `add` tries again. */
  add(run: ExperimentRun): void {
    this.#summaries = [summaryOf(run), ...this.#summaries];
    this.#unsaved.set(run.runId, run);
    for (const [runId, unsaved] of this.#unsaved) {
      try {
        write(join(this.#dir, runId, 'run.json'), JSON.stringify(unsaved));
        this.#unsaved.delete(runId);
      } catch {
        // Ignore the error: `writeReport` has just failed for the same reason, and has reported it.
      }
    }
  }

  /** @throws JetlabError `experiment-unknown` */
  read(runId: string): ExperimentRun {
    const run = this.#unsaved.get(runId) ?? readRun(join(this.#dir, runId));
    if (run === null) throw recordingError('experiment-unknown', { what: `run ${runId}` });
    return run;
  }
}

function write(path: string, text: string): void {
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeWhole(path, text);
  } catch (cause) {
    throw unwritable(path, cause);
  }
}

function summaryOf(run: ExperimentRun): RunSummary {
  const { runId, number, name, seed, startedAt, lengthMs, stream, figures, verdict, expected, bands } = run;
  const faults = bands.filter((band) => band.kind === 'fault').map((band) => band.title);
  return { runId, number, name, seed, startedAt, lengthMs, stream, figures, verdict, expected, faults };
}

function readAll(dir: string): ExperimentRun[] {
  let names: string[];
  try {
    names = readdirSync(dir);
  } catch {
    return [];
  }
  return names.flatMap((name) => readRun(join(dir, name)) ?? []);
}

/** Reads a stored run; `null` if its file is missing or has another format. */
function readRun(dir: string): ExperimentRun | null {
  try {
    const parsed = ExperimentRun.safeParse(JSON.parse(readFileSync(join(dir, 'run.json'), 'utf8')));
    return parsed.success ? parsed.data : null;
  } catch {
    return null;
  }
}
