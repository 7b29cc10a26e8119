import type { Design } from '#features/design/model/document.ts';
import { storedIn } from '#features/design/model/export/markdown.ts';
import { Coverage } from '#features/design/model/match/coverage.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import { isOwnTable } from './table-cells.ts';
import { plainCell, type TextTable } from './table-text.ts';

const SECTION = /^(?:Placeholders|Streams|Consumers|Mappings|Roles)$/;

/** The line numbers of the headings that Jetlab's Markdown export writes. These headings add nothing to the tables. */
export function ownHeadings(text: string, tables: readonly TextTable[]): number[] {
  if (!tables.some(isOwnTable)) return [];
  const lines = text.split('\n');
  const ofTables = tables.flatMap(({ line, rows }) => {
    const title = plainCell(/^## (.*)/.exec(lines[line - 3] ?? '')?.[1] ?? '');
    const isFirstToken = rows.every(({ cells }) => plainCell(cells[0] ?? '').split('.')[0] === title);
    return SECTION.test(title) || isFirstToken ? line - 2 : [];
  });
  return text.startsWith('# ') ? [1, ...ofTables] : ofTables;
}

/** The index of the column “Stored in” in a table that Jetlab wrote, or -1. The column is derived from the streams. */
export function storedColumn(table: TextTable): number {
  return isOwnTable(table) ? table.heads.indexOf('Stored in') : -1;
}

/** Reports each table whose column “Stored in” disagrees with the streams of the design. */
export function storedOtherwise(tables: readonly TextTable[], design: Design): Remark[] {
  const coverage = new Coverage(design);
  return tables.flatMap((table) => {
    const at = storedColumn(table);
    if (at < 0) return [];
    const other = table.rows.find(
      ({ cells }) => plainCell(cells[at] ?? '') !== storedIn(coverage, plainCell(cells[0] ?? '')),
    );
    return other === undefined ? [] : { ...remark('stored-in-column', other.line), part: table.part };
  });
}

/** Reports that a page of Jetlab's Markdown export is not the whole design. */
export function summaryRemark(tables: readonly TextTable[]): Remark[] {
  return tables.some(isOwnTable) ? [remark('summary-tables', null)] : [];
}
