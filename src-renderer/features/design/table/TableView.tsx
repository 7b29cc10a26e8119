import { useVirtualizer } from '@tanstack/react-virtual';
import {
  useDeferredValue,
  useEffect,
  useMemo,
  useRef,
  useState,
  type ClipboardEvent,
  type CSSProperties,
  type KeyboardEvent,
} from 'react';
import { removeSubjects } from '#features/design/model/edit/items.ts';
import { TABLE_COLUMNS, type ColumnId } from '#features/design/model/table/columns.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { subjectContextMenu } from '#renderer/features/message/index.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { cx } from '#renderer/ui/cx.ts';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import { useDesign } from '../document/design-state.ts';
import { capturedLabels } from '../map/map-facts.ts';
import { SubjectText } from '../parts/SubjectText.tsx';
import type { DesignModel } from '../view/design-model.ts';
import { CellEditor } from './CellEditor.tsx';
import { columnsOf, isIn, moveCell, rowsOf, type Block } from './cells.ts';
import { changeSubjects } from './change-subjects.ts';
import { planPaste, readCells, writeCells } from './paste.ts';
import { visibleIndexes, useTableView, type TableSort } from './table-state.ts';
import styles from './TableView.module.css';

const ROW = 28;
const WIDTHS: Readonly<Record<ColumnId, string>> = {
  subject: 'minmax(var(--subject-width), 2.4fr)',
  durability: '108px',
  kind: '86px',
  rate: '84px',
  size: '84px',
  owner: 'minmax(80px, 0.8fr)',
  publishers: 'minmax(100px, 1fr)',
  subscribers: 'minmax(100px, 1fr)',
  keep: '64px',
  order: '84px',
  purpose: 'minmax(120px, 1.6fr)',
};
const TRACKS = [...TABLE_COLUMNS.map((column) => WIDTHS[column.id]), '96px'].join(' ');

/**
 * All subjects as a table. The user moves with the arrow keys, types into one or several cells, and copies and pastes
 * them.
 */
export function TableView({ model }: { model: DesignModel }) {
  const { sort, filter, setSort, setFilter } = useTableView();
  const chosen = useDesign((state) => state.chosen);
  const wanted = useDeferredValue(filter);
  const { subjects } = model.design;
  // Subjects often differ only in their last token, so make the column as wide as the longest subject.
  const letters = useMemo(
    () => subjects.reduce((max, subject) => Math.max(max, subject.subject.length), 0),
    [subjects],
  );
  const subjectWidth = {
    '--subject-width': `${Math.min(640, Math.max(260, Math.ceil(letters * 7.3) + 20))}px`,
  } as CSSProperties;
  const indexes = useMemo(() => visibleIndexes(subjects, sort, wanted), [subjects, sort, wanted]);
  const [block, setBlock] = useState<Block>(() => startBlock(indexes, subjects, chosen));
  const [editing, setEditing] = useState<{ start: string | null } | null>(null);
  const body = useRef<HTMLDivElement>(null);
  /** The cell that should get the focus as soon as it is rendered as selected. */
  const wantsFocus = useRef<string | null>(null);
  const virtual = useVirtualizer({
    count: indexes.length,
    getScrollElement: () => body.current,
    estimateSize: () => ROW,
    overscan: 8,
  });
  const at = {
    row: Math.min(block.at.row, Math.max(0, indexes.length - 1)),
    column: block.at.column,
  };
  const [firstRow, lastRow] = rowsOf(block);
  const several = lastRow - firstRow + 1;

  useEffect(() => {
    if (wantsFocus.current !== `${at.row}:${at.column}`) return;
    const cell = body.current?.querySelector<HTMLElement>(`[data-cell="${wantsFocus.current}"]`);
    if (!cell) return;
    wantsFocus.current = null;
    cell.focus({ preventScroll: true });
  });

  const goTo = (cell: Block['at'], extend: boolean) => {
    wantsFocus.current = `${cell.row}:${cell.column}`;
    virtual.scrollToIndex(cell.row);
    setBlock({ anchor: extend ? block.anchor : cell, at: cell });
    const subjectIndex = indexes[cell.row];
    const subject = subjectIndex === undefined ? undefined : subjects[subjectIndex];
    if (subject) useDesign.getState().choose({ kind: 'branch', path: subject.subject });
  };
  const chosenIndexes = () => indexes.slice(firstRow, lastRow + 1);

  const write = (text: string): string | null => {
    const column = TABLE_COLUMNS[at.column];
    if (!column) return null;
    const read = column.read(text);
    if ('wrong' in read) return read.wrong;
    const targets = column.id === 'subject' ? [indexes[at.row]!] : chosenIndexes();
    const wrong = changeSubjects(new Map(targets.map((subjectIndex) => [subjectIndex, read.patch])), []);
    if (wrong !== null) return wrong;
    if (targets.length > 1) announce(`${column.title} of ${counted(targets.length, 'subject')} changed`);
    return null;
  };
  const stopEditing = (move: 'down' | 'stay') => {
    setEditing(null);
    goTo(move === 'down' && several === 1 ? { ...at, row: Math.min(indexes.length - 1, at.row + 1) } : at, several > 1);
  };

  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    if (editing || event.target instanceof HTMLInputElement) return;
    const page = Math.max(1, Math.floor((body.current?.clientHeight ?? 300) / ROW) - 1);
    const next = event.altKey
      ? null
      : moveCell(at, event, { rows: indexes.length, columns: TABLE_COLUMNS.length, page });
    const isCommand = event.ctrlKey || event.metaKey;
    if (next) goTo(next, event.shiftKey);
    else if (event.key === 'F2' || (event.key === 'Enter' && !isCommand)) setEditing({ start: null });
    else if (isCommand && event.key === 'a') {
      setBlock({ anchor: { row: 0, column: 0 }, at: { row: indexes.length - 1, column: TABLE_COLUMNS.length - 1 } });
    } else if (event.key === 'Delete' && event.shiftKey) {
      const gone = chosenIndexes();
      useDesign.getState().change(removeSubjects(model.design, gone));
      announce(`${counted(gone.length, 'subject')} removed`);
      goTo({ ...at, row: Math.max(0, firstRow - 1) }, false);
    } else if (event.key === 'Delete' || event.key === 'Backspace') clearBlock();
    else if (!isCommand && !event.altKey && event.key.length === 1) setEditing({ start: event.key });
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const clearBlock = () => {
    const [left, right] = columnsOf(block);
    const fields = TABLE_COLUMNS.slice(left, right + 1).filter((column) => column.id !== 'subject');
    const patch = Object.assign({}, ...fields.map((column) => ({ [column.id]: undefined })));
    if (fields.length > 0) changeSubjects(new Map(chosenIndexes().map((subjectIndex) => [subjectIndex, patch])), []);
  };
  const onCopy = (event: ClipboardEvent) => {
    if (event.target instanceof HTMLInputElement) return;
    const [left, right] = columnsOf(block);
    const rows = chosenIndexes().map((subjectIndex) =>
      TABLE_COLUMNS.slice(left, right + 1).map((column) => column.show(subjects[subjectIndex]!)),
    );
    event.clipboardData.setData('text/plain', writeCells(rows));
    event.preventDefault();
    announce(`${counted(rows.length, 'row')} copied`);
  };
  const onPaste = (event: ClipboardEvent) => {
    if (event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    const plan = planPaste(readCells(event.clipboardData.getData('text/plain')), {
      subjects,
      order: indexes,
      row: firstRow,
      column: columnsOf(block)[0],
      chosen: several > 1 ? chosenIndexes() : [],
    });
    const wrong = changeSubjects(plan.changes, plan.added);
    const reported = `${counted(plan.changes.size, 'subject')} changed, ${plan.added.length} added`;
    const left = [...plan.wrong, ...(wrong === null ? [] : [wrong])];
    announce(reported);
    if (left.length > 0) {
      toast({ tone: 'late', title: `Some cells were not pasted: ${reported}`, text: left.slice(0, 3).join(' ') });
    }
  };

  return (
    <div className="fill-column">
      <div className={styles.toolbar}>
        <Input
          type="search"
          size="sm"
          icon="filter"
          aria-label="Filter subjects"
          placeholder="Filter all fields"
          value={filter}
          onChange={setFilter}
          className={styles.filter}
        />
        <span className="text-3 fs-12" role="status">
          {filter.trim() ? `${indexes.length} of ` : ''}
          {counted(subjects.length, 'subject')}
          {several > 1 ? `, ${counted(several, 'row')} selected. Typing changes all of them` : ''}
        </span>
      </div>
      <div
        className={styles.table}
        role="grid"
        tabIndex={-1}
        aria-label="Subjects"
        data-grid="subjects"
        style={subjectWidth}
        aria-rowcount={indexes.length + 1}
        aria-colcount={TABLE_COLUMNS.length + 1}
        aria-multiselectable="true"
        onKeyDown={onKeyDown}
        onCopy={onCopy}
        onPaste={onPaste}
      >
        <div role="row" aria-rowindex={1} className={styles.head} style={{ gridTemplateColumns: TRACKS }}>
          {TABLE_COLUMNS.map((column) => (
            <HeadCell key={column.id} column={column} sort={sort} onSort={setSort} />
          ))}
          <span role="columnheader">Stored</span>
        </div>
        <div className={styles.body} ref={body} role="rowgroup">
          {indexes.length === 0 && (
            <p className="padded text-2">
              {subjects.length === 0
                ? 'This design has no subjects yet. Add one, or paste rows from a spreadsheet.'
                : 'No subject matches the filter.'}
            </p>
          )}
          <div className="virtual-rows" style={{ height: virtual.getTotalSize() }} role="presentation">
            {virtual.getVirtualItems().map(({ index, start }) => {
              const subjectIndex = indexes[index]!;
              const subject = subjects[subjectIndex];
              if (!subject) return null;
              const facts = model.factsOfSubject(subjectIndex);
              return (
                <div
                  key={subjectIndex}
                  role="row"
                  aria-rowindex={index + 2}
                  aria-selected={index >= firstRow && index <= lastRow}
                  className={cx(styles.row, index >= firstRow && index <= lastRow && styles.selected)}
                  style={{ gridTemplateColumns: TRACKS, transform: `translateY(${start}px)` }}
                  onContextMenu={subjectContextMenu(toPattern(subject.subject))}
                >
                  {TABLE_COLUMNS.map((column, c) => {
                    const isAt = index === at.row && c === at.column;
                    return (
                      <span
                        key={column.id}
                        role="gridcell"
                        aria-colindex={c + 1}
                        aria-selected={isIn(block, { row: index, column: c })}
                        data-cell={`${index}:${c}`}
                        tabIndex={isAt ? 0 : -1}
                        className={cx(
                          styles.cell,
                          column.isNumber && styles.number,
                          column.isMono && styles.mono,
                          isIn(block, { row: index, column: c }) && styles.inBlock,
                        )}
                        onMouseDown={(event) => {
                          if (!(event.target instanceof HTMLInputElement))
                            goTo({ row: index, column: c }, event.shiftKey);
                        }}
                        onDoubleClick={() => setEditing({ start: null })}
                      >
                        {isAt && editing ? (
                          <CellEditor
                            column={column}
                            start={editing.start ?? column.show(subject)}
                            selectAll={editing.start === null}
                            label={`${column.title} of ${several > 1 ? counted(several, 'subject') : subject.subject}`}
                            onWrite={write}
                            onStop={stopEditing}
                          />
                        ) : column.id === 'subject' ? (
                          <SubjectText subject={subject.subject} />
                        ) : (
                          <span>{column.show(subject)}</span>
                        )}
                      </span>
                    );
                  })}
                  <span
                    role="gridcell"
                    aria-colindex={TABLE_COLUMNS.length + 1}
                    className={cx(styles.cell, facts.verdict !== 'fits' && `text-${facts.verdict}`)}
                  >
                    {facts.verdict !== 'fits' && <Icon name={facts.verdict === 'down' ? 'error' : 'warn'} size={12} />}
                    {capturedLabels[facts.captured]}
                  </span>
                </div>
              );
            })}
          </div>
        </div>
      </div>
    </div>
  );
}

interface HeadCellProps {
  column: (typeof TABLE_COLUMNS)[number];
  sort: TableSort | null;
  onSort: (sort: TableSort | null) => void;
}

/** A column header. Clicks cycle through ascending, descending, and the design's own order. */
function HeadCell({ column, sort, onSort }: HeadCellProps) {
  const isSorted = sort?.column === column.id;
  const next = !isSorted
    ? { column: column.id, isDescending: false }
    : sort.isDescending
      ? null
      : { column: column.id, isDescending: true };
  return (
    <span
      role="columnheader"
      aria-sort={isSorted ? (sort.isDescending ? 'descending' : 'ascending') : 'none'}
      className={cx(column.isNumber && styles.numberHead)}
    >
      <button type="button" onClick={() => onSort(next)}>
        {column.title}
        {isSorted && <Icon name={sort.isDescending ? 'chevron-down' : 'chevron-up'} size={12} />}
      </button>
    </span>
  );
}

function startBlock(
  indexes: readonly number[],
  subjects: DesignModel['design']['subjects'],
  chosen: ReturnType<typeof useDesign.getState>['chosen'],
): Block {
  const row =
    chosen?.kind === 'branch'
      ? indexes.findIndex((subjectIndex) => subjects[subjectIndex]?.subject === chosen.path)
      : 0;
  const cell = { row: Math.max(0, row), column: 0 };
  return { anchor: cell, at: cell };
}
