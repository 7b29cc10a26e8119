import { useVirtualizer } from '@tanstack/react-virtual';
import { useEffect, useRef, useState, type KeyboardEvent, type MouseEventHandler, type ReactNode } from 'react';
import { UNKNOWN } from '#basics/text/bytes.ts';
import { cx } from './cx.ts';
import styles from './DataTable.module.css';
import { count } from './figures.ts';
import { Icon } from './Icon.tsx';
import { sortRows, type Sort, type SortColumn } from './sort-rows.ts';
import { useSize } from './use-size.ts';

/** One column of a table. */
export interface Column<T> extends SortColumn<T> {
  title: string;
  /** A CSS grid track: `minmax(160px, 2fr)`, `96px`. */
  width: string;
  /** Whether the column holds numbers. They are right-aligned and shown in the monospace font. */
  isNumber?: boolean;
  /** Whether the column is left out if it does not fit, because the details of a row show its value too. */
  isOptional?: boolean;
  cell: (row: T) => ReactNode;
}

export type { Sort };

/** Creates a numeric column that sorts by value. `show` formats each value. */
export function figureColumn<T>(
  id: string,
  title: string,
  width: string,
  of: (row: T) => number | null,
  show: (figure: number) => string = count,
): Column<T> {
  const cell = (row: T): string => {
    const figure = of(row);
    return figure === null ? UNKNOWN : show(figure);
  };
  return { id, title, width, isNumber: true, cell, compare: (a, b) => (of(a) ?? -1) - (of(b) ?? -1) };
}

const ROW_PADDING = 16;

interface DataTableProps<T> {
  label: string;
  columns: readonly Column<T>[];
  rows: readonly T[];
  /** Stable identity of a row. */
  keyOf: (row: T) => string;
  selected: string | null;
  onSelect: (key: string) => void;
  /**
   * Called when the user clicks a row, or presses Enter on it if there is no `onEnter`. Arrow keys call only
   * `onSelect`.
   */
  onOpen?: (key: string) => void;
  /** Called on Enter or a double-click, to navigate to the row's item. If absent, Enter acts like a single click. */
  onEnter?: (key: string) => void;
  sort: Sort;
  onSort: (sort: Sort) => void;
  /** Renders a row's buttons. They are visible while the row is hovered, focused or selected. */
  rowActions?: (row: T) => ReactNode;
  /** Returns the `onContextMenu` of a row. */
  rowMenu?: (row: T) => MouseEventHandler | undefined;
  rowHeight?: number;
  /** Shown below the head if there are no rows. */
  empty?: ReactNode;
  'data-point'?: string | undefined;
}

/**
 * A table that renders only the visible rows (ARIA grid pattern with selectable rows). The rows are one tab stop;
 * arrows, Page Up/Down, Home and End move the selection. `aria-rowcount` and `aria-rowindex` also count the rows that
 * are not rendered.
 */
export function DataTable<T>({
  label,
  columns: allColumns,
  rows,
  keyOf,
  selected,
  onSelect,
  onOpen,
  onEnter,
  sort,
  onSort,
  rowActions,
  rowMenu,
  rowHeight = 28,
  empty,
  'data-point': point,
}: DataTableProps<T>) {
  const body = useRef<HTMLDivElement>(null);
  const [head, { width }] = useSize<HTMLDivElement>();
  const columns = fittingColumns(allColumns, width - ROW_PADDING);
  const sorted = sortRows(rows, allColumns, sort);
  const virtual = useVirtualizer({
    count: sorted.length,
    getScrollElement: () => body.current,
    estimateSize: () => rowHeight,
    overscan: 8,
    getItemKey: (index) => {
      const row = sorted[index];
      return row === undefined ? index : keyOf(row);
    },
  });
  const tracks = { gridTemplateColumns: columns.map((column) => column.width).join(' ') };
  const selectedIndex = sorted.findIndex((row) => keyOf(row) === selected);
  const [tabIndexAt, setTabIndexAt] = useState(0);
  const tabStop = selectedIndex >= 0 ? selectedIndex : Math.min(tabIndexAt, Math.max(0, sorted.length - 1));
  const wantsFocus = useRef(false);

  const goTo = (index: number) => {
    const row = sorted[Math.max(0, Math.min(sorted.length - 1, index))];
    if (row === undefined) return;
    virtual.scrollToIndex(sorted.indexOf(row));
    setTabIndexAt(sorted.indexOf(row));
    wantsFocus.current = true;
    onSelect(keyOf(row));
  };
  const items = virtual.getVirtualItems();
  useEffect(() => {
    if (!wantsFocus.current) return;
    const row = body.current?.querySelector<HTMLElement>(`[data-index="${tabStop}"]`);
    if (!row) return;
    wantsFocus.current = false;
    row.focus({ preventScroll: true });
  }, [tabStop, items]);

  const page = () => Math.max(1, Math.floor((body.current?.clientHeight ?? 0) / rowHeight) - 1);
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const isRow = event.target instanceof HTMLElement && event.target.getAttribute('role') === 'row';
    const steps: Record<string, number> = {
      ArrowDown: tabStop + (selectedIndex < 0 ? 0 : 1),
      ArrowUp: tabStop - 1,
      PageDown: tabStop + page(),
      PageUp: tabStop - page(),
      Home: 0,
      End: sorted.length - 1,
    };
    const row = sorted[tabStop];
    if (event.key in steps && (isRow || event.key.startsWith('Arrow'))) goTo(steps[event.key] ?? 0);
    else if (isRow && row !== undefined && event.key === 'Enter') (onEnter ?? onOpen ?? onSelect)(keyOf(row));
    else if (isRow && row !== undefined && event.key === ' ') onSelect(keyOf(row));
    else return;
    event.preventDefault();
  };

  return (
    <div className={styles.table} role="grid" aria-label={label} aria-rowcount={sorted.length + 1} data-point={point}>
      <div ref={head} role="row" aria-rowindex={1} className={styles.head} style={tracks}>
        {columns.map((column) => (
          <HeadCell key={column.id} column={column} sort={sort} onSort={onSort} />
        ))}
      </div>
      <div
        className="scrolls"
        ref={body}
        role="rowgroup"
        onKeyDown={onKeyDown}
        onScroll={({ currentTarget }) => head.current?.scrollTo({ left: currentTarget.scrollLeft })}
      >
        {sorted.length === 0 && empty}
        <div className="virtual-rows" style={{ height: virtual.getTotalSize() }} role="presentation">
          {items.map((item) => {
            const row = sorted[item.index];
            if (row === undefined) return null;
            const key = keyOf(row);
            return (
              <div
                key={key}
                role="row"
                data-index={item.index}
                aria-rowindex={item.index + 2}
                aria-selected={key === selected}
                tabIndex={item.index === tabStop ? 0 : -1}
                className={cx(styles.row, key === selected && styles.selected)}
                style={{ ...tracks, height: rowHeight, transform: `translateY(${item.start}px)` }}
                onClick={() => (onOpen ?? onSelect)(key)}
                {...(onEnter ? { onDoubleClick: () => onEnter(key) } : {})}
                onContextMenu={(event) => rowMenu?.(row)?.(event)}
                onFocus={() => setTabIndexAt(item.index)}
              >
                {columns.map((column) => (
                  <span key={column.id} role="gridcell" className={cx(styles.cell, column.isNumber && styles.number)}>
                    {column.cell(row)}
                  </span>
                ))}
                {rowActions && (
                  <span role="gridcell" className={styles.actions}>
                    {rowActions(row)}
                  </span>
                )}
              </div>
            );
          })}
        </div>
      </div>
    </div>
  );
}

/** Leaves out optional columns, from the right, until the others fit into `room`. */
function fittingColumns<T>(columns: readonly Column<T>[], room: number): readonly Column<T>[] {
  const needed = columns.reduce((sum, { width }) => sum + Number(/(\d+)px/.exec(width)?.[1] ?? 0), 0);
  const last = columns.findLastIndex(({ isOptional }) => isOptional);
  return needed <= room || last < 0 ? columns : fittingColumns(columns.toSpliced(last, 1), room);
}

interface HeadCellProps<T> {
  column: Column<T>;
  sort: Sort;
  onSort: (sort: Sort) => void;
}

function HeadCell<T>({ column, sort, onSort }: HeadCellProps<T>) {
  const isSorted = sort.column === column.id;
  const direction = isSorted ? (sort.isDescending ? 'descending' : 'ascending') : 'none';
  return (
    <span
      role="columnheader"
      className={cx(styles.headCell, column.isNumber && styles.numberHead)}
      {...(column.compare ? { 'aria-sort': direction } : {})}
    >
      {column.compare ? (
        <button
          type="button"
          onClick={() => onSort({ column: column.id, isDescending: isSorted ? !sort.isDescending : false })}
        >
          {column.title}
          {isSorted && <Icon name={sort.isDescending ? 'chevron-down' : 'chevron-up'} size={12} />}
        </button>
      ) : (
        column.title
      )}
    </span>
  );
}
