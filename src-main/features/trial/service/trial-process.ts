import { spawn, type ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { ErrorValue } from '#basics/errors/error-value.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { CANCEL_BY_INPUT } from '#platform/workspace/cancel-by-input.ts';
import type { TrialRun } from '../contract.ts';
import { trialError } from '../model/errors.ts';
import type { TrialReport } from '../model/report.ts';
import { summarize } from '../model/summary.ts';

/** A line that `jetlab try --json` writes to standard error. */
interface Line {
  progress?: Extract<TrialRun, { at: 'running' }>['progress'];
  error?: ErrorValue;
}

/**
 * Runs `jetlab try` as a child process, one trial at a time. If the host exits, the child's standard input closes,
 * which cancels the trial.
 */
export class TrialProcess implements Disposable {
  readonly run = new Cell<TrialRun | null>(null);
  readonly #entry: string;
  readonly #workspace: string;
  #child: ChildProcess | null = null;

  constructor(entry: string, workspace: string) {
    this.#entry = entry;
    this.#workspace = workspace;
  }

  /** @throws JetlabError `program-not-tried` while another trial runs */
  start(program: string): void {
    if (this.#child !== null)
      throw trialError('program-not-tried', {
        reason: 'Another trial is running.',
        wayOut: 'Wait for its end, or stop it.',
      });
    const { JETLAB_CONTEXT: _, ...env } = process.env;
    // Pass `--no-drive` and `--no-check`: the window does not show the shell commands of jetlab.yaml, so a click must
    // not run them.
    const args = ['--json', '--workspace', this.#workspace, 'try', `--client=${program}`, '--no-drive', '--no-check'];
    // The window has asked about the streams in memory.
    const child = spawn(process.execPath, [this.#entry, ...args, '--confirm=stop'], {
      windowsHide: true,
      env: { ...env, ELECTRON_RUN_AS_NODE: '1', [CANCEL_BY_INPUT]: '1' },
    });
    this.#child = child;
    this.run.set({ at: 'running', program, progress: { done: 0, total: 1, doing: 'Starting' } });
    let printed = '';
    let error: ErrorValue | null = null;
    child.stdin.on('error', () => undefined);
    child.stdout.setEncoding('utf8').on('data', (text: string) => (printed += text));
    createInterface(child.stderr).on('line', (text) => {
      const line = parsed<Line>(text);
      error = line?.error ?? error;
      if (line?.progress) this.run.set({ at: 'running', program, progress: line.progress });
    });
    child.once('error', (thrown) => (error = toErrorData(thrown, 'try')));
    child.once('close', (code) => {
      this.#child = null;
      const report = parsed<TrialReport>(printed);
      if (report !== null) return this.run.set({ at: 'done', program, summary: summarize(report) });
      if (child.stdin.writableEnded) return this.run.set(null);
      error ??= toErrorData(new Error(`jetlab try ended with exit code ${code}`), 'try');
      this.run.set({ at: 'failed', program, error });
    });
  }

  stop(): void {
    this.#child?.stdin?.end();
  }

  [Symbol.dispose](): void {
    this.stop();
  }
}

function parsed<T>(text: string): T | null {
  try {
    return JSON.parse(text) as T;
  } catch {
    return null;
  }
}
