import { useEffect, useRef } from 'react';
import { Chip } from '#renderer/ui/Chip.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { toast } from '#renderer/ui/toasts.ts';
import { askAboutSetUp } from './request-actions.tsx';
import { useProjectPlan } from './use-project-plan.ts';

/**
 * Shows the name of the lab's project after the name of the cluster, and reports when the lab differs from the
 * project's files.
 */
export function ProjectName() {
  const { project, plan, isCurrent } = useProjectPlan({ retries: true });
  const problems = (project?.problems.length ?? 0) + (plan?.failures.length ?? 0);
  const open = problems > 0 ? problems : (plan?.changes.length ?? 0);
  const summary = counted(open, problems > 0 ? 'problem' : 'difference');
  const version = plan && isCurrent ? project?.version : undefined;
  const announced = useRef(version);
  useEffect(() => {
    if (version === undefined) return;
    const isChanged = announced.current !== undefined && announced.current !== version;
    announced.current = version;
    if (!isChanged || open === 0) return;
    toast({
      tone: 'plain',
      icon: 'file',
      title: 'The files of the project have changed',
      text: `The comparison with the lab shows ${summary}.`,
      action: { label: 'Review', run: () => void askAboutSetUp() },
    });
  }, [version, open, summary]);
  if (!project) return null;
  return (
    <>
      <span className="text-2 ellipsis">{project.name}</span>
      {open > 0 && (
        <Chip kind="late" icon={null}>
          {summary}
        </Chip>
      )}
    </>
  );
}
