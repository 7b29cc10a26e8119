import { formatChange } from '#broker/cluster/member/model/format.ts';
import type { MemberOperation } from '#broker/cluster/member/model/member-change.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { length } from '#renderer/ui/times.ts';
import { CHANGE_ICONS } from './change-icons.ts';
import styles from './ChangeStatus.module.css';
import { progressOf, verdictOf } from './operation-view.ts';
import { inspectChange } from './show-change.ts';

const VERDICT_ICONS = { ok: 'check', late: 'warn', down: 'error' } as const;

interface ChangeStatusProps {
  operation: MemberOperation;
  box: { x: number; y: number; width: number };
}

/**
 * Shows the progress or the result of a change of members, as two lines of text on the topology view. A click on the
 * title opens the inspector.
 */
export function ChangeStatus({ operation, box }: ChangeStatusProps) {
  const { plan, startedAt, endedAt } = operation;
  const title = formatChange(plan.change);
  const { step, detail, share } = progressOf(operation);
  const { kind, text } = verdictOf(operation);
  return (
    <section
      className={styles.status}
      style={{ left: box.x, top: box.y, width: box.width }}
      aria-label="Change of members"
    >
      <button type="button" className={styles.title} aria-label={`${title}: show the steps`} onClick={inspectChange}>
        <Icon name={CHANGE_ICONS[plan.change.kind]} size={14} />
        <span className="ellipsis">{title}</span>
        <span className={styles.figure}>{endedAt === null ? `step ${step}` : length(endedAt - startedAt)}</span>
        <Icon name="chevron-right" size={12} />
      </button>
      {endedAt === null ? (
        <>
          <Meter label={title} share={share} text={`Step ${step}`} />
          <p className={styles.detail} title={detail}>
            <SafeText text={detail} />
          </p>
        </>
      ) : (
        <p className={`${styles.verdict} text-${kind}`}>
          <Icon name={VERDICT_ICONS[kind]} size={14} />
          <span className="ellipsis" title={text}>
            {text}
          </span>
        </p>
      )}
    </section>
  );
}
