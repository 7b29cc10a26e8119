/** A cell of the table, by its row and column on screen, both counted from 0. */
export interface Cell {
  row: number;
  column: number;
}

/** A rectangular selection of cells, between the cell where it began (`anchor`) and the current cell (`at`). */
export interface Block {
  anchor: Cell;
  at: Cell;
}

export function rowsOf({ anchor, at }: Block): [first: number, last: number] {
  return [Math.min(anchor.row, at.row), Math.max(anchor.row, at.row)];
}

export function columnsOf({ anchor, at }: Block): [first: number, last: number] {
  return [Math.min(anchor.column, at.column), Math.max(anchor.column, at.column)];
}

export function isIn(block: Block, cell: Cell): boolean {
  const [top, bottom] = rowsOf(block);
  const [left, right] = columnsOf(block);
  return cell.row >= top && cell.row <= bottom && cell.column >= left && cell.column <= right;
}

interface Bounds {
  rows: number;
  columns: number;
  /** The number of rows that Page Up and Page Down move. */
  page: number;
}

/**
 * Returns the cell to which a navigation key moves the focus, following the ARIA grid pattern; `null` for other keys.
 */
export function moveCell(
  at: Cell,
  key: { key: string; ctrlKey: boolean; metaKey: boolean },
  { rows, columns, page }: Bounds,
): Cell | null {
  const far = key.ctrlKey || key.metaKey;
  const row = (value: number) => ({ ...at, row: Math.min(rows - 1, Math.max(0, value)) });
  const column = (value: number) => ({ ...at, column: Math.min(columns - 1, Math.max(0, value)) });
  switch (key.key) {
    case 'ArrowDown':
      return row(far ? rows - 1 : at.row + 1);
    case 'ArrowUp':
      return row(far ? 0 : at.row - 1);
    case 'ArrowRight':
      return column(far ? columns - 1 : at.column + 1);
    case 'ArrowLeft':
      return column(far ? 0 : at.column - 1);
    case 'PageDown':
      return row(at.row + page);
    case 'PageUp':
      return row(at.row - page);
    case 'Home':
      return far ? { row: 0, column: 0 } : column(0);
    case 'End':
      return far ? { row: rows - 1, column: columns - 1 } : column(columns - 1);
    default:
      return null;
  }
}
