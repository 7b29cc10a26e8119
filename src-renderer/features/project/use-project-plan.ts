import { useAnswer, useTopic } from '#renderer/host/index.ts';

/**
 * The debounce delay before comparing again, because switching a Git branch writes several files one after the other.
 */
const QUIET_MS = 300;

/**
 * Returns how the lab differs from the project's files. Compares again when the files change, when the lab has started,
 * and after each `project.setUp`.
 */
export function useProjectPlan() {
  const project = useTopic('project.value', null);
  const phase = useTopic('lab.summary', null)?.phase;
  const canCompare = project && project.problems.length === 0 && (phase === 'ready' || phase === 'degraded');
  const again = `${project?.version} ${project?.setUps}`;
  const { answer, error, isCurrent } = useAnswer('project.plan', canCompare ? null : undefined, {
    again,
    quietMs: QUIET_MS,
  });
  return { project, plan: canCompare ? answer : null, error, isCurrent };
}
