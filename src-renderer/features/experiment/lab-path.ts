import type { ExperimentEntry } from '#broker/experiment/model/experiment.ts';

export type OneFile = Pick<ExperimentEntry, 'file' | 'from'>;

/** The current route on the Learn screen. */
export type LabRoute =
  /** The list of files. `open` is the file that is open, if any. */
  | { at: 'files'; open: OneFile | null }
  | { at: 'runs' }
  | { at: 'run'; runId: string }
  | { at: 'compare'; left: string; right: string };

/**
 * Parses a path: `/lab/catalogue/leader-kill.yaml`, `/lab/runs`, `/lab/run/ID` or `/lab/compare/ID/ID`. Any other path
 * shows the list.
 */
export function routeOf([, kind, first, second]: readonly string[]): LabRoute {
  if (kind === 'runs') return { at: 'runs' };
  if (kind === 'run' && first) return { at: 'run', runId: first };
  if (kind === 'compare' && first && second) return { at: 'compare', left: first, right: second };
  if ((kind === 'catalogue' || kind === 'workspace') && first)
    return { at: 'files', open: { from: kind, file: first } };
  return { at: 'files', open: null };
}

export const LIST_PATH = '/lab/experiments';

export function pathOfFile({ from, file }: OneFile): string {
  return `/lab/${from}/${encodeURIComponent(file)}`;
}

export function pathOfRun(runId: string): string {
  return `/lab/run/${encodeURIComponent(runId)}`;
}

export function pathOfComparison(left: string, right: string): string {
  return `/lab/compare/${encodeURIComponent(left)}/${encodeURIComponent(right)}`;
}
