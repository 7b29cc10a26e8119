import { useEffect, useState } from 'react';
import { useAnswer, useTopic } from '#renderer/host/index.ts';

/**
 * The debounce delay before comparing again, because switching a Git branch writes several files one after the other.
 */
const QUIET_MS = 300;
const RETRY_MS = 10_000;

/**
 * Returns how the lab differs from the project's files. Compares again when the files change, when the lab has started,
 * and after each `project.setUp`.
 *
 * @param options.retries also repeats a comparison that has found anything, because the lab can change too
 */
export function useProjectPlan({ retries = false } = {}) {
  const [tries, setTries] = useState(0);
  const project = useTopic('project.value', null);
  const phase = useTopic('lab.summary', null)?.phase;
  const canCompare = project && project.problems.length === 0 && (phase === 'ready' || phase === 'degraded');
  const again = `${project?.version} ${project?.setUps} ${tries}`;
  const { answer, error, isCurrent } = useAnswer('project.plan', canCompare ? null : undefined, {
    again,
    quietMs: QUIET_MS,
  });
  const isDue = retries && isCurrent && (answer === null || answer.failures.length + answer.changes.length > 0);
  useEffect(() => {
    if (!isDue) return undefined;
    const timer = setTimeout(() => setTries((count) => count + 1), RETRY_MS);
    return () => clearTimeout(timer);
  }, [isDue]);
  return { project, plan: canCompare ? answer : null, error, isCurrent };
}
