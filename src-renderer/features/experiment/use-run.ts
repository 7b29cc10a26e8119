import type { ErrorData } from '#basics/errors/errors.ts';
import type { ExperimentRun } from '#broker/experiment/model/experiment.ts';
import { useAnswer, useTopic } from '#renderer/host/index.ts';

export type RunState = { at: 'waiting' } | { at: 'refused'; error: ErrorData } | { at: 'here'; run: ExperimentRun };

/** Loads an experiment run. The current run is updated live; any other run is read from its file. */
export function useRun(runId: string): RunState {
  const status = useTopic('experiment.status', null);
  const live = status?.at === 'run' && status.run.runId === runId ? status.run : null;
  const isElsewhere = status !== undefined && live === null;
  const { answer, error } = useAnswer('experiment.run', isElsewhere ? { runId } : undefined);
  const run = live ?? answer;
  if (run) return { at: 'here', run };
  return error ? { at: 'refused', error } : { at: 'waiting' };
}
