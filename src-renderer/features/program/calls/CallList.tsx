import { useVirtualizer } from '@tanstack/react-virtual';
import { useEffect, useId, useLayoutEffect, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import type { CallFilter } from '#broker/observe/call/model/call-log.ts';
import { cx } from '#renderer/ui/cx.ts';
import styles from './CallList.module.css';
import { CallRow, ROW } from './CallRow.tsx';
import { useCalls } from './calls-store.ts';
import { PAGE_STEP, useCallPage } from './use-call-page.ts';

interface CallListProps {
  filter: CallFilter;
  /** Shown below the head if no call matches. */
  empty: ReactNode;
  onTotal: (total: number) => void;
}

const COLUMNS = ['Time', 'Program', 'Operation', 'Subject or target', 'Result', 'Duration'];

/**
 * The calls, newest at the end. The list scrolls to new calls until the user scrolls or selects a row. It has one tab
 * stop; the arrow keys, Page Up, Page Down, Home and End move the selection.
 */
export function CallList({ filter, empty, onTotal }: CallListProps) {
  const grid = useRef<HTMLDivElement>(null);
  const rowId = useId();
  const { selected, isFollowing } = useCalls();
  const [firstRow, setFirstRow] = useState(0);
  /** The row that a key has moved to. It is selected when its page has come. */
  const [wanted, setWanted] = useState<number | null>(null);
  const page = useCallPage(filter, isFollowing ? null : firstRow);
  const { calls = [], offset = 0, total = 0 } = page ?? {};
  const virtual = useVirtualizer({
    count: total,
    getScrollElement: () => grid.current,
    estimateSize: () => ROW,
    overscan: 6,
    scrollMargin: ROW,
    scrollPaddingStart: ROW,
  });
  const items = virtual.getVirtualItems();
  const from = Math.floor((items[0]?.index ?? 0) / PAGE_STEP) * PAGE_STEP;
  useEffect(() => setFirstRow(from), [from]);
  useEffect(() => onTotal(total), [onTotal, total]);
  useLayoutEffect(() => {
    if (isFollowing && total > 0) grid.current?.scrollTo({ top: (total + 1) * ROW });
  }, [isFollowing, total]);
  const wantedId = wanted === null ? undefined : calls[wanted - offset]?.id;
  useEffect(() => {
    if (wantedId === undefined) return;
    useCalls.setState({ selected: wantedId });
    setWanted(null);
  }, [wantedId]);

  const hold = () => useCalls.setState({ isFollowing: false });
  const onKeyDown = (event: KeyboardEvent) => {
    const place = calls.findIndex(({ id }) => id === selected);
    const now = wanted ?? (place === -1 ? Math.min(total, (items.at(-1)?.index ?? 0) + 1) : offset + place);
    const rows = Math.max(1, Math.floor((grid.current?.clientHeight ?? 0) / ROW) - 2);
    const to = { ArrowDown: now + 1, ArrowUp: now - 1, PageDown: now + rows, PageUp: now - rows, Home: 0, End: total }[
      event.key
    ];
    if (to === undefined || total === 0) return;
    event.preventDefault();
    const index = Math.max(0, Math.min(total - 1, to));
    hold();
    setWanted(index);
    virtual.scrollToIndex(index);
  };
  const isShown = items.some(({ index }) => calls[index - offset]?.id === selected);
  return (
    <div
      ref={grid}
      className={styles.table}
      role="grid"
      aria-label="Calls"
      aria-rowcount={total + 1}
      aria-activedescendant={isShown ? `${rowId}${selected}` : undefined}
      tabIndex={0}
      onKeyDown={onKeyDown}
      onWheel={(event) => event.deltaY < 0 && hold()}
      onPointerDown={hold}
    >
      <div role="row" aria-rowindex={1} className={cx(styles.row, styles.head)}>
        {COLUMNS.map((title) => (
          <span key={title} role="columnheader">
            {title}
          </span>
        ))}
      </div>
      <div
        className="virtual-rows"
        role="rowgroup"
        style={{ height: total === 0 ? undefined : virtual.getTotalSize() }}
      >
        {page !== null && total === 0 && (
          <div role="row">
            <p role="gridcell" className="padded text-3 fs-12">
              {empty}
            </p>
          </div>
        )}
        {items.map(({ index }) => {
          const call = calls[index - offset];
          return (
            call && (
              <CallRow
                key={call.id}
                id={`${rowId}${call.id}`}
                call={call}
                index={index}
                isSelected={call.id === selected}
              />
            )
          );
        })}
      </div>
    </div>
  );
}
