import { useVirtualizer } from '@tanstack/react-virtual';
import { useEffect, useId, useMemo, useRef, type KeyboardEvent } from 'react';
import type { Trace } from '#broker/observe/trace/model/trace.ts';
import { axisOf } from '#features/trace/model/axis.ts';
import { pointMark } from '#renderer/state/points.ts';
import { cx } from '#renderer/ui/cx.ts';
import { length } from '#renderer/ui/times.ts';
import { useSize } from '#renderer/ui/use-size.ts';
import { isSpan, keyOf, linesOf, rowsOf } from './span-view.ts';
import styles from './Waterfall.module.css';
import { ROW, WaterfallRow } from './WaterfallRow.tsx';

interface WaterfallProps {
  trace: Trace;
  isFolding: boolean;
  selected: string | null;
  onSelect: (key: string) => void;
}

/** The width that the label of a tick needs. */
const TICK = 72;

/** The spans of a trace on one time axis. It has one tab stop; the arrow keys, Page Up, Page Down, Home and End move the selection. */
export function Waterfall({ trace, isFolding, selected, onSelect }: WaterfallProps) {
  const grid = useRef<HTMLDivElement>(null);
  const [scale, { width }] = useSize<HTMLSpanElement>();
  const rowId = useId();
  const rows = useMemo(() => rowsOf(trace), [trace]);
  const lines = useMemo(() => linesOf(trace.spans), [trace]);
  const maxTicks = Math.max(2, Math.floor(width / TICK));
  const axis = useMemo(() => axisOf(trace, { isFolding, maxTicks }), [trace, isFolding, maxTicks]);
  const virtual = useVirtualizer({
    count: rows.length,
    getScrollElement: () => grid.current,
    estimateSize: () => ROW,
    overscan: 8,
    scrollMargin: ROW,
    scrollPaddingStart: ROW,
  });
  const focus = useRef(trace.incidents.length + trace.focus);
  useEffect(() => virtual.scrollToIndex(focus.current, { align: 'center' }), [virtual]);

  const items = virtual.getVirtualItems();
  const place = useMemo(() => rows.findIndex((row) => keyOf(row) === selected), [rows, selected]);
  const onKeyDown = (event: KeyboardEvent) => {
    const page = Math.max(1, Math.floor((grid.current?.clientHeight ?? 0) / ROW) - 2);
    const to = {
      ArrowDown: place + 1,
      ArrowUp: place - 1,
      PageDown: place + page,
      PageUp: place - page,
      Home: 0,
      End: rows.length,
    }[event.key];
    const index = Math.max(0, Math.min(rows.length - 1, to ?? 0));
    if (to === undefined || rows[index] === undefined) return;
    event.preventDefault();
    onSelect(keyOf(rows[index]));
    virtual.scrollToIndex(index);
  };
  const folds = axis.folds.map(({ from, to }) => ({ left: from * width, width: (to - from) * width }));
  return (
    <div
      ref={grid}
      className={styles.table}
      role="treegrid"
      aria-label="Spans"
      aria-rowcount={rows.length + 1}
      aria-activedescendant={items.some(({ index }) => index === place) ? `${rowId}${place}` : undefined}
      tabIndex={0}
      onKeyDown={onKeyDown}
      {...pointMark('live.trace')}
    >
      <div role="row" aria-rowindex={1} className={cx(styles.row, styles.head)}>
        <span role="columnheader">Span</span>
        <span role="columnheader">Tied by</span>
        <span role="columnheader" className={styles.time}>
          <span className="visually-hidden">Time and result</span>
          <span ref={scale} className={styles.scale} aria-hidden="true">
            {axis.folds.map(({ ms }, at) => (
              <span key={at} className={styles.foldLabel} style={folds[at]}>
                {length(ms)}
                {(folds[at]?.width ?? 0) >= 76 && ' folded'}
              </span>
            ))}
            {axis.ticks
              .filter((tick) => (1 - tick.place) * width > 32)
              .map((tick) => (
                <span key={tick.label} className={styles.tick} style={{ left: tick.place * width }}>
                  {tick.label}
                </span>
              ))}
          </span>
        </span>
      </div>
      <div className="virtual-rows" role="rowgroup" style={{ height: virtual.getTotalSize() }}>
        {items.map(({ index }) => {
          const row = rows[index];
          return (
            row && (
              <WaterfallRow
                key={index}
                id={`${rowId}${index}`}
                {...{ row, index, trace, axis, width, folds, onSelect }}
                lines={isSpan(row) ? (lines[row.id] ?? 0) : 0}
                isSelected={index === place}
              />
            )
          );
        })}
      </div>
    </div>
  );
}
