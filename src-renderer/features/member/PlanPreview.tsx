import { formatOutcome } from '#broker/cluster/member/model/format.ts';
import type { MemberPlan, PlannedGroup } from '#broker/cluster/member/model/member-change.ts';
import { ActionButton, type Action } from '#renderer/actions/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Plate } from '#renderer/ui/Plate.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { withCode } from '#renderer/ui/with-code.tsx';
import { OUTCOMES, summarizePlan, worstFirst } from './plan-view.ts';
import styles from './PlanPreview.module.css';
import { StepList } from './StepList.tsx';

const MAX_ROWS = 100;

/** The alternative actions that the preview offers if the cluster has no spare node for the requested change. */
export interface SpareActions {
  addNode: Action<null>;
  replaceNode: Action<{ node: string }>;
}

interface PlanPreviewProps {
  plan: MemberPlan;
  spareActions: SpareActions;
  onLeave: () => void;
}

/**
 * Previews a change of cluster members: the nodes before and after it, the effect on each Raft group, and the steps.
 */
export function PlanPreview({ plan, spareActions: { addNode, replaceNode }, onLeave }: PlanPreviewProps) {
  const { kind, title, text } = summarizePlan(plan);
  const { change, groups, notes, steps } = plan;
  const lacksSpare = groups.some(({ outcome }) => outcome === 'too-few' || outcome === 'stays');
  const instead = <C,>(action: Action<C>): Action<C> => ({
    ...action,
    run(context, tools) {
      onLeave();
      return action.run(context, tools);
    },
  });
  const spare =
    change.kind === 'remove' ? (
      <ActionButton action={instead(replaceNode)} context={{ node: change.node }} size="sm" />
    ) : (
      <ActionButton action={instead(addNode)} context={null} size="sm" />
    );
  return (
    <>
      <NodesAfter plan={plan} />
      <Note kind={kind} title={title} actions={lacksSpare && change.kind !== 'replace' && spare}>
        {[text, ...notes].map((sentences) => sentences && <p key={sentences}>{withCode(sentences)}</p>)}
      </Note>
      {groups.length > 0 && (
        <div className={styles.groups} role="region" aria-label="Affected groups" tabIndex={0}>
          <table className={styles.table}>
            <thead>
              <tr>
                <th>Group</th>
                <th className={styles.number}>Messages</th>
                <th>Members now</th>
                <th>What happens</th>
              </tr>
            </thead>
            <tbody>
              {worstFirst(plan)
                .slice(0, MAX_ROWS)
                .map((group) => (
                  <GroupRow key={group.id} group={group} />
                ))}
            </tbody>
          </table>
          {groups.length > MAX_ROWS && <p className="text-3 fs-12">And {count(groups.length - MAX_ROWS)} more.</p>}
        </div>
      )}
      {steps.length > 0 && (
        <details className={styles.steps} open={groups.length === 0}>
          <summary>{counted(steps.length, 'step')}, with the commands for a cluster of your own</summary>
          <StepList steps={steps} now={0} />
        </details>
      )}
    </>
  );
}

/** Shows the lab's nodes before and after a change of members. Renders nothing if the nodes stay the same. */
function NodesAfter({ plan: { nodesAfter, newNode, change, isGone } }: { plan: MemberPlan }) {
  const now = useTopic('lab.snapshot', null)?.nodes.map(({ name }) => name) ?? [];
  if (now.join() === nodesAfter.join()) return null;
  const gone = isGone && 'node' in change ? change.node : null;
  return (
    <p
      className={styles.nodes}
      role="img"
      aria-label={`Nodes now: ${now.join(', ')}. Afterwards: ${nodesAfter.join(', ')}.`}
    >
      {now.map((name) => (
        <Plate
          key={name}
          name={name}
          role={name === gone ? 'down' : undefined}
          className={cx(!nodesAfter.includes(name) && styles.leaves)}
        />
      ))}
      <Icon name="arrow" className={styles.arrow} />
      {nodesAfter.map((name) => (
        <Plate key={name} name={name} className={cx(name === newNode && styles.joins)} />
      ))}
    </p>
  );
}

function GroupRow({ group }: { group: PlannedGroup }) {
  const mark = OUTCOMES[group.outcome];
  return (
    <tr>
      <th scope="row" className="mono">
        <SafeText text={group.label} />
      </th>
      <td className={styles.number}>{group.kind === 'stream' ? count(group.messages) : ''}</td>
      <td className="mono nowrap">{group.members.join(' ')}</td>
      <td>
        {mark && (
          <Chip kind={mark.chip} icon={mark.chip === 'late' ? 'warn' : undefined} className={styles.mark}>
            {mark.word}
          </Chip>
        )}
        {formatOutcome(group)}
      </td>
    </tr>
  );
}
