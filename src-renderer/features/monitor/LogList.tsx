import { useVirtualizer } from '@tanstack/react-virtual';
import { useEffect, type RefObject } from 'react';
import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import { cx } from '#renderer/ui/cx.ts';
import { clockMs } from '#renderer/ui/times.ts';
import { markMatches } from './log-view.ts';
import styles from './LogList.module.css';

interface LogListProps {
  ref: RefObject<HTMLDivElement | null>;
  label: string;
  lines: readonly LogLine[];
  search: string;
  /** The index of the current match, which is scrolled into view when it changes. */
  current: number | null;
  isFollowing: boolean;
  /** Whether each line shows the name of its node. Used when the logs of several nodes are merged. */
  withNode: boolean;
}

const ROW = 18;

/** A virtualized list of log lines. Long lines wrap. */
export function LogList({ ref, label, lines, search, current, isFollowing, withNode }: LogListProps) {
  const virtual = useVirtualizer({
    count: lines.length,
    getScrollElement: () => ref.current,
    estimateSize: () => ROW,
    overscan: 20,
    getItemKey: (index) => `${lines[index]?.node}${lines[index]?.seq}`,
  });
  const last = lines.length - 1;
  const lastKey = lines[last]?.seq;
  useEffect(() => {
    if (isFollowing && last >= 0) virtual.scrollToIndex(last, { align: 'end' });
    // `virtual` is always the same object, so this dependency never reruns the effect.
  }, [isFollowing, last, lastKey, virtual]);
  useEffect(() => {
    if (current !== null) virtual.scrollToIndex(current, { align: 'center' });
  }, [current, virtual]);
  return (
    <div ref={ref} className={styles.list} role="log" aria-live="off" aria-label={label} tabIndex={0}>
      <div className="virtual-rows" style={{ height: virtual.getTotalSize() }}>
        {virtual.getVirtualItems().map((item) => {
          const line = lines[item.index];
          return (
            line && (
              <div
                key={item.key}
                ref={virtual.measureElement}
                data-index={item.index}
                className={cx(styles.line, item.index === current && styles.current)}
                style={{ transform: `translateY(${item.start}px)` }}
              >
                <span className={styles.time}>{clockMs(line.at)}</span>
                {withNode && <span className={styles.node}>{line.node}</span>}
                <span className={cx(styles.level, styles[line.level])}>[{line.level}]</span>
                <span className={styles.text}>
                  {markMatches(line.text, search).map((part, i) =>
                    part.isMatch ? <mark key={i}>{part.text}</mark> : part.text,
                  )}
                </span>
              </div>
            )
          );
        })}
      </div>
    </div>
  );
}
