import { unescapeMarkdown } from '#basics/text/markdown.ts';
import { Found } from '../../found.ts';
import { designOf, type ImportFormat, type PartialImport } from '../../imported-design.ts';
import { reason, remark } from '../../remarks/remark.ts';
import { unnamedLines } from '../../remarks/unnamed-lines.ts';
import { isMarkdown } from '../../source/other-kinds.ts';
import type { ImportSource } from '../../source/source.ts';
import { BEFORE_DESCRIPTION } from '../../values/plain-names.ts';
import { flattenedTree } from '../list/flattened-tree.ts';
import { doubtsOfColumns } from './column-doubts.ts';
import { formOf, type ChosenColumns, type ColumnUse, type ReadColumn, type TableForm } from './column-uses.ts';
import { headsOf, isEmpty, tablesIn } from './find-tables.ts';
import { ownHeadings, storedColumn, storedOtherwise, summaryRemark } from './own-page.ts';
import { readReference, type Reference } from './reference-tables.ts';
import { CLEANUP } from './row-facts.ts';
import { addNamedStreams, readSubjects, type StoredSubject } from './subject-rows.ts';
import { isOwnTable, withoutDittos } from './table-cells.ts';
import { doubtsOfLayout } from './table-layout.ts';
import { readAssets, readServices } from './table-rows.ts';
import { csvRows, markdownTables, plainCell, type TableRow, type TextTable } from './table-text.ts';

/** Imports the tables that have a column for subjects or topics from a Markdown page or a CSV file. */
export const importTables: ImportFormat = (source) => readTables(source, false);

/** Imports the lines below a title such as `Subjects:` as one column, if they are neither a list nor a tree. */
export const importTitledColumn: ImportFormat = (source) => readTables(source, true);

function readTables(source: ImportSource, takesTitled: boolean): ReturnType<ImportFormat> {
  const tables = markdownTables(source.text);
  // If the text has no Markdown tables and parses as YAML or JSON, do not try to read it as CSV. Nor is a resource of
  // Kubernetes with a syntax error a table.
  if (tables.length === 0 && (typeof source.documents[0] === 'object' || /^apiVersion: /m.test(source.text)))
    return null;
  const found = tables.length > 0 ? tables : tablesIn('', csvRows(source.text), source.columns);
  // The sentences of a page have commas too.
  if (tables.length === 0 && isMarkdown(source) && found.every(({ heads }) => /`.*`/.test(heads.join()))) return null;
  const [title, ...otherTitles] = tables.length > 0 ? [] : (found[0]?.heads ?? []);
  const isOneColumn = title !== undefined && otherTitles.length === 0;
  const isTitled =
    isOneColumn &&
    (title.endsWith(':') || BEFORE_DESCRIPTION.test(source.text) || /^[ \t]+\S/m.test(source.text)) &&
    Object.keys(source.columns).length === 0;
  if (isTitled !== takesTitled) return null;
  const read = importRows(found, source.name, 'Table', source.columns);
  if (read !== null && isOneColumn)
    return { ...read, remarks: [...(read.remarks ?? []), ...flattenedTree(read.lines ?? [], source)] };
  if (read === null || tables.length === 0) return read;
  const taken = linesOfTables(source.text);
  const [, before = '', description] = INTRODUCTION.exec(source.text) ?? [];
  if (description !== undefined)
    read.design.description = unescapeMarkdown(description.trimEnd().replaceAll(/\n{4,}/g, '\n\n'));
  const remarks = [...(read.remarks ?? []), ...unnamedLines(source.text, read.lines ?? [], taken)];
  // Jetlab's export escapes code and lists, so a person has added any that its introduction has.
  if (
    MAY_NAME_SUBJECTS.test(description ?? '') &&
    (!tables.every(isOwnTable) || /(?<!\\)`|^[-*+] /m.test(description ?? ''))
  )
    remarks.push(remark('table-introduction', before.split('\n').length));
  return { ...read, remarks };
}

/** Matches the introduction of a Markdown page: the text between its title and the next heading. */
const INTRODUCTION = /^(# [^\n]*\n\n)((?![#|`\-*])(?:(?!\n\|)[^]){1,1000}?)\n\n#/;
/** Matches inline code, an item of a list, a name of several tokens or a number. */
const MAY_NAME_SUBJECTS = /`|^\s*[-*+] |\w[./][\w*>{#+]|\d/m;

/**
 * Returns the line numbers of these parts of a Markdown page: all tables with their title rows, the page's
 * introduction, and the headings that Jetlab wrote.
 */
export function linesOfTables(text: string): number[] {
  const [, before = '', description] = INTRODUCTION.exec(text) ?? [];
  const tables = markdownTables(text);
  return [
    ...ownHeadings(text, tables),
    ...(description?.split('\n') ?? []).map((_, at) => before.split('\n').length + at),
    ...tables.flatMap(({ line, rows }) => [line, line + 1, ...rows.map((row) => row.line)]),
  ];
}

/** Returns the columns of the text's first table, without assigning a meaning to any; empty if the text is no table. */
export function plainColumns(source: ImportSource): ReadColumn[] {
  const [table] = markdownTables(source.text);
  if (table !== undefined) return columnsOf(table, []);
  return typeof source.documents[0] === 'object' ? [] : columnsOfRows(csvRows(source.text));
}

/** The maximum length of a column title. A longer cell is taken to be a sentence. */
const LONGEST_TITLE = 40;

/** Like `plainColumns`, for the rows of a sheet. */
export function columnsOfRows(all: readonly TableRow[]): ReadColumn[] {
  const [first, ...rows] = all.filter((row) => !isEmpty(row));
  const width = first?.cells.length ?? 0;
  const areTitles = first?.cells.every((cell) => cell !== '' && cell.length < LONGEST_TITLE) === true;
  const isEven = width > 1 && areTitles && rows.length > 0 && rows.every(({ cells }) => cells.length === width);
  return first === undefined || !isEven ? [] : columnsOf({ heads: headsOf(first), rows }, []);
}

/**
 * Imports a design from tables of subjects, services, streams and other items.
 *
 * @param kind the name of the file format as shown to the user, such as "Spreadsheet"
 */
export function importRows(
  tables: readonly TextTable[],
  name: string,
  kind: string,
  chosen: ChosenColumns,
): PartialImport | null {
  const found = new Found();
  const reference: Reference = { placeholders: [], streams: [], consumers: [], mappings: [], roles: [] };
  const columns: ReadColumn[] = [];
  const others: TextTable[] = [];
  const stored: StoredSubject[][] = [];
  let hasTable = false;
  for (const table of tables) {
    found.part = table.part;
    const known = found.remarks.length;
    for (const { cells, line } of table.above ?? [])
      if (cells.some((cell) => cell !== ''))
        found.leftOut(cells.filter(Boolean).join(' | '), line, reason('above-table'));
    const isReference = readReference(table, reference, found);
    const form = isReference ? null : formOf(table, chosen);
    if (form !== null) {
      columns.push(...columnsOf(table, form.uses));
      found.remarks.push(...doubtsOfColumns(table, form.uses, chosen));
      stored.push(readTable(table, form, reference, found));
    } else if (!isReference) others.push(table);
    for (const added of found.remarks.slice(known)) added.part = table.part;
    // A table of placeholders adds no entry to `found.lines`, and is not enough for a design.
    hasTable ||= form !== null || found.lines.length > 0;
  }
  if (!hasTable) return null;
  addNamedStreams(stored.flat(), reference.streams, found);
  for (const { part, heads, line } of others) {
    found.part = part;
    found.leftOut(heads.join(' | '), line, reason('other-table'));
  }
  const read = found.imported(kind, name);
  const known = new Set(reference.placeholders.map((placeholder) => placeholder.name));
  const placeholders = [
    ...reference.placeholders,
    ...read.design.placeholders.filter((placeholder) => !known.has(placeholder.name)),
  ];
  // If no table listed subjects, derive the subjects from the streams and the other configurations.
  const { subjects } = found.subjects.length > 0 ? read.design : designOf({ name, ...reference });
  const design = { ...read.design, ...reference, subjects, placeholders };
  return {
    ...read,
    remarks: [...read.remarks, ...storedOtherwise(tables, design), ...summaryRemark(tables)],
    columns,
    design,
  };
}

function readTable(given: TextTable, form: TableForm, reference: Reference, found: Found): StoredSubject[] {
  const { table, remarks } = withoutDittos(given, form.uses);
  found.remarks.push(...remarks, ...doubtsOfLayout(table, form.uses));
  const { heads, rows } = table;
  const others = heads.flatMap((head, at) => {
    const isFilled = rows.some(({ cells }) => (cells[at] ?? '') !== '');
    const isRead = at === storedColumn(table) || (form.is === 'subjects' && CLEANUP.test(head));
    return form.uses[at] === 'ignore' && !isRead && (head !== '' || isFilled) ? [head || `number ${at + 1}`] : [];
  });
  if (others.length > 0) found.remarks.push(remark('unused-columns', table.line, { titles: others }));
  if (form.is === 'subjects') return readSubjects(table, form.uses, found);
  if (form.is === 'services') readServices(table, form.uses, found);
  else readAssets(table, form, reference, found);
  return [];
}

function columnsOf({ heads, rows }: Pick<TextTable, 'heads' | 'rows'>, uses: readonly ColumnUse[]): ReadColumn[] {
  return heads.map((title, at) => ({
    title,
    use: uses[at] ?? 'ignore',
    sample: rows.map(({ cells }) => plainCell(cells[at] ?? '')).find((cell) => cell !== '') ?? '',
  }));
}
