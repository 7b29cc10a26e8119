import { useVirtualizer } from '@tanstack/react-virtual';
import { useEffect, useId, useRef, useState, type KeyboardEvent } from 'react';
import type { LiveRow, LiveStatus } from '#features/message/model/live.ts';
import { pointMark } from '#renderer/state/points.ts';
import { useView } from '#renderer/state/view.ts';
import { cx } from '#renderer/ui/cx.ts';
import { bytes, count } from '#renderer/ui/figures.ts';
import { clockMs } from '#renderer/ui/times.ts';
import { MisfitMark } from '../payload/index.ts';
import { liveContextMenu } from './live-menu.ts';
import { useLive } from './live-store.ts';
import styles from './LiveList.module.css';
import { useLiveRows } from './use-live-rows.ts';

interface LiveListProps {
  status: LiveStatus;
  isFollowing: boolean;
  onFollow: (isFollowing: boolean) => void;
}

const ROW = 24;
/** The height of the header row, which stays at the top. */
const HEAD = 28;

/**
 * Lists the messages that the live tail has kept, newest at the end. The list scrolls to new messages until the user
 * scrolls or selects a row. It has one tab stop; the arrow keys, Page Up, Page Down, Home and End move the selection.
 */
export function LiveList({ status, isFollowing, onFollow }: LiveListProps) {
  const grid = useRef<HTMLDivElement>(null);
  const { selected, set } = useLive();
  const rowId = useId();
  const [range, setRange] = useState<{ from: number; to: number } | null>(null);
  const shown = useLiveRows(status, isFollowing, range);
  const { first, end } = shown;
  const virtual = useVirtualizer({
    count: Math.max(0, end - first),
    getScrollElement: () => grid.current,
    estimateSize: () => ROW,
    overscan: 10,
    scrollMargin: HEAD,
    scrollPaddingStart: HEAD,
  });
  const items = virtual.getVirtualItems();
  const from = items[0]?.index;
  const to = items.at(-1)?.index;
  useEffect(() => {
    setRange(from === undefined || to === undefined ? null : { from: first + from, to: first + to + 1 });
  }, [first, from, to]);
  useEffect(() => {
    if (isFollowing && end > first) virtual.scrollToIndex(end - first - 1, { align: 'end' });
    // `virtual` is always the same object, so this dependency never reruns the effect.
  }, [isFollowing, first, end, virtual]);

  const select = (index: number) => {
    const at = Math.max(first, Math.min(end - 1, index));
    onFollow(false);
    set({ selected: at, tab: 'message' });
    virtual.scrollToIndex(at - first);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (end === first) return;
    const from = selected ?? end;
    const page = Math.max(1, Math.floor((grid.current?.clientHeight ?? 0) / ROW) - 1);
    const steps: Record<string, number> = {
      ArrowDown: selected === null ? end - 1 : from + 1,
      ArrowUp: from - 1,
      PageDown: from + page,
      PageUp: from - page,
      Home: first,
      End: end - 1,
    };
    const to = steps[event.key];
    if (to === undefined) return;
    event.preventDefault();
    select(to);
  };
  return (
    <div
      ref={grid}
      className={styles.table}
      {...pointMark('live.list')}
      role="grid"
      aria-label="Messages"
      aria-rowcount={end - first + 1}
      aria-activedescendant={selected === null ? undefined : `${rowId}${selected}`}
      tabIndex={0}
      onKeyDown={onKeyDown}
      onWheel={(event) => event.deltaY < 0 && onFollow(false)}
      onPointerDown={(event) => event.target === event.currentTarget && onFollow(false)}
    >
      <div role="row" aria-rowindex={1} className={cx(styles.row, styles.head)}>
        {['Time', 'Seq', 'Subject', 'Payload', 'Hdr', 'Size'].map((title) => (
          <span key={title} role="columnheader">
            {title}
          </span>
        ))}
      </div>
      <div className="virtual-rows" role="rowgroup">
        {end === first && (
          <p className="padded text-3 fs-12">
            {status.kept === 0 ? 'No messages received yet.' : 'No message matches the filter.'}
          </p>
        )}
        <div className="virtual-rows" style={{ height: virtual.getTotalSize() }} role="presentation">
          {items.map((item) => {
            const index = first + item.index;
            const row = shown.rows.get(index);
            return (
              <div
                key={index}
                id={`${rowId}${index}`}
                role="row"
                aria-rowindex={item.index + 2}
                aria-selected={index === selected}
                className={cx(styles.row, index === selected && styles.selected)}
                style={{ transform: `translateY(${item.start - HEAD}px)` }}
                onContextMenu={row && liveContextMenu({ id: status.id, index }, row.subject)}
                onClick={() => {
                  select(index);
                  useView.getState().showInspector(true);
                }}
              >
                {row ? (
                  <Cells row={row} />
                ) : (
                  <span className={styles.gone}>{index < status.view.first ? 'No longer kept' : ''}</span>
                )}
              </div>
            );
          })}
        </div>
      </div>
    </div>
  );
}

function Cells({ row }: { row: LiveRow }) {
  return (
    <>
      <span role="gridcell" className="text-2">
        {clockMs(row.at)}
      </span>
      <span role="gridcell" className={styles.number}>
        {row.seq === null ? '' : count(row.seq)}
      </span>
      <span role="gridcell" title={row.subject}>
        {row.skippedBefore > 0 && <em className={styles.skipped}>{count(row.skippedBefore)} skipped</em>}
        <MisfitMark misfit={row.misfit} />
        {row.subject}
      </span>
      <span role="gridcell" className="text-2">
        {row.head ?? <i className={styles.binary}>{row.size} bytes, not text</i>}
      </span>
      <span role="gridcell" className={styles.number}>
        {row.headers === 0 ? '' : row.headers}
      </span>
      <span role="gridcell" className={styles.number}>
        {bytes(row.size)}
      </span>
    </>
  );
}
