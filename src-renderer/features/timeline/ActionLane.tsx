import { cx } from '#renderer/ui/cx.ts';
import type { ActionMark, ActionOverflow } from './action-lane.ts';
import styles from './lanes.module.css';
import { ACTION_ROW, LANES } from './plot-hits.ts';

interface ActionLaneProps {
  marks: readonly ActionMark[];
  overflow: readonly ActionOverflow[];
  selected: number | null;
}

/**
 * The timeline's lane for the user's actions. Faults and changes of members are drawn as bars that span their duration,
 * and other actions as ticks.
 */
export function ActionLane({ marks, overflow, selected }: ActionLaneProps) {
  return (
    <div aria-hidden="true">
      {marks.map((mark) => {
        const top = LANES.actions.top + 2 + mark.row * ACTION_ROW;
        const isSelected = mark.id === selected;
        return (
          <span key={mark.id} className={styles.at} style={{ left: mark.left, top }}>
            <span
              className={cx(
                mark.variant === 'act' ? styles.act : styles.bar,
                mark.variant === 'change' && styles.change,
                mark.isOpen && styles.open,
                isSelected && styles.selected,
              )}
              style={{ width: mark.variant === 'act' ? 3 : mark.width }}
            >
              {mark.labelAt === 'inside' && <em>{mark.label}</em>}
            </span>
            {(mark.labelAt === 'right' || mark.labelAt === 'left') && (
              <span
                className={cx(
                  styles.barLabel,
                  mark.variant === 'act' && 'text-2',
                  mark.variant === 'change' && styles.changeLabel,
                )}
                style={mark.labelAt === 'right' ? { left: mark.width + 5 } : { right: 'calc(100% + 5px)' }}
              >
                {mark.label}
              </span>
            )}
          </span>
        );
      })}
      {overflow.map((over) => (
        <span
          key={`+${over.left}`}
          className={styles.overflow}
          style={{ left: over.left, top: LANES.actions.top + 10 }}
        >
          +{over.count}
        </span>
      ))}
    </div>
  );
}
