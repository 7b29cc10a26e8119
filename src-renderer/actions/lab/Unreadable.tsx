import type { LabPhase } from '#broker/cluster/lab/model/lab.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import type { IconName } from '#renderer/ui/Icon.tsx';
import { ActionButton } from '../ActionButton.tsx';
import { startAll } from './lab-actions.tsx';

/**
 * Whether the cluster answers requests in this phase of the lab. In the other phases, an empty list of streams or
 * consumers means "unknown" and not "none".
 */
export function isReadable(phase: LabPhase | undefined): boolean {
  return phase === 'ready' || phase === 'degraded';
}

interface UnreadableProps {
  icon: IconName;
  /** The name of the listed items, capitalised, such as "Streams". */
  what: string;
  phase: LabPhase | undefined;
}

/** Shown in place of a list that cannot be read now. It says why, and offers to start the nodes. */
export function Unreadable({ icon, what, phase }: UnreadableProps) {
  const isStarting = phase === 'starting' || phase === undefined;
  return (
    <EmptyState
      icon={icon}
      title={
        isStarting ? 'The cluster is starting' : phase === 'no-quorum' ? 'No quorum' : 'The cluster is not running'
      }
      actions={!isStarting && <ActionButton action={startAll} context={null} variant="primary" withIcon={false} />}
    >
      {what} appear here when most nodes are up and have a leader.
    </EmptyState>
  );
}
