import { formatChange } from '#broker/cluster/member/model/format.ts';
import type { MemberOperation } from '#broker/cluster/member/model/member-change.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { length } from '#renderer/ui/times.ts';
import { CHANGE_ICONS } from './change-icons.ts';
import { ChangeResult } from './ChangeResult.tsx';
import { MoveList } from './MoveList.tsx';
import { isEmptied, progressOf } from './operation-view.ts';
import { StepList } from './StepList.tsx';

interface ChangeInspectorProps {
  operation: MemberOperation;
  now: number;
  onClose: () => void;
}

/**
 * The side panel for a running or finished change of members: its result, the replicas that move, and its steps with
 * their commands.
 */
export function ChangeInspector({ operation, now, onClose }: ChangeInspectorProps) {
  const { plan, state, steps, moves, startedAt, endedAt } = operation;
  const title = formatChange(plan.change);
  const took = length(Math.max(0, (endedAt ?? now) - startedAt));
  const moved = moves.filter((move) => move.state === 'done' && move.to !== null && !isEmptied(move, operation)).length;
  return (
    <Inspector
      label={title}
      onClose={onClose}
      head={
        <>
          <Icon name={CHANGE_ICONS[plan.change.kind]} />
          <h2 className="ellipsis">{title}</h2>
          <span className="text-3 fs-11 nowrap">
            {state === 'running'
              ? `step ${progressOf(operation).step}`
              : `${state === 'failed' ? 'failed' : 'ended'} after ${took}`}
          </span>
        </>
      }
    >
      {state !== 'running' && <ChangeResult operation={operation} />}
      {moves.length > 0 && (
        <Section title="Replicas" end={`${moved} of ${moves.length} moved`}>
          <MoveList operation={operation} />
        </Section>
      )}
      <Section title="Steps">
        <StepList steps={steps} now={now} />
      </Section>
    </Inspector>
  );
}
