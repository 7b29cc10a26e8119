import type { Ref } from 'react';
import { useClusterView } from '#renderer/state/cluster-view.ts';
import { inspectChoice } from '#renderer/state/presenter.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import type { LinkView } from './link-view.ts';
import styles from './LinkLabel.module.css';
import type { Point } from './topology/boxes.ts';
import { LINK_SHORTCUTS } from './topology/shortcuts.ts';

interface LinkLabelProps {
  ref: Ref<HTMLButtonElement>;
  link: { id: string; from: string; to: string };
  at: Point;
  view: LinkView;
  /**
   * Whether the label shows only its icon, to save space when there are many links. A link that is cut or has a fault
   * keeps its text.
   */
  isBrief: boolean;
  isSelected: boolean;
  isTabStop: boolean;
}

/** The button on a link's line: shows the state of the link, and selects it. */
export function LinkLabel({ ref, link: { id, from, to }, at, view, isBrief, isSelected, isTabStop }: LinkLabelProps) {
  const select = useClusterView((state) => state.select);
  const isIcon = isBrief && view.tone !== 'cut' && view.tone !== 'fault';
  return (
    <li className={styles.place} style={{ left: Math.round(at.x), top: Math.round(at.y) }}>
      <button
        ref={ref}
        type="button"
        tabIndex={isTabStop ? 0 : -1}
        aria-label={`Link ${from} to ${to}: ${view.sentence}`}
        title={isIcon ? `${from} to ${to}: ${view.label}` : undefined}
        aria-pressed={isSelected}
        aria-keyshortcuts={LINK_SHORTCUTS}
        data-point={`link.${id}`}
        className={cx(styles.label, styles[view.tone], isIcon && styles.brief, isSelected && styles.selected)}
        onClick={() => {
          select({ at: 'link', link: id });
          inspectChoice();
        }}
      >
        <Icon name={view.icon} size={14} className={styles.icon} />
        {!isIcon && <span className={view.figure ? 'mono' : undefined}>{view.label}</span>}
      </button>
    </li>
  );
}
