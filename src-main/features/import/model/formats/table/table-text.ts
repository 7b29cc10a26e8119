import { unescapeMarkdown } from '#basics/text/markdown.ts';

/** A table from a Markdown page, a CSV file or a sheet. `heads` are its column titles. */
export interface TextTable {
  /** The name of the table's sheet; empty for a text file. */
  part: string;
  heads: string[];
  /** The line number of the title row, starting at 1. */
  line: number;
  rows: TableRow[];
  /** The prefix of each subject name in the table, as stated in a line above it. */
  prefix: string;
  /** Whether the table is on a Markdown page, where it may be unrelated to subjects. */
  isOnPage?: boolean;
  /** Whether its page has a table of subjects as Jetlab's Markdown export writes it. */
  isInExport?: boolean;
  /** The rows above the row of column titles. */
  above?: readonly TableRow[];
}

export interface TableRow {
  /** The cells that a spreadsheet has saved as numbers. A point in them is a decimal mark. */
  numbers?: readonly string[];
  /** The columns whose cell is empty only because the import has left it out. */
  emptied?: number[];
  cells: string[];
  /** The line number, starting at 1. */
  line: number;
}

const RULER = /^\|?\s*:?-+:?\s*(?:\|\s*:?-+:?\s*)*\|?$/;
/** Matches a line that has only the prefix of the names below it: `Prefix: shop.`. */
const PREFIX = /^\W*(?:(?:base|topic|subject|common)\s+)*prefix(?:\W*:[\s*]*`?|[\s*]+`)([^\s`*]+)(?:`.*|[\s*]*)$/i;

/** The tables of a Markdown page. */
export function markdownTables(text: string): TextTable[] {
  const lines = text.split('\n');
  const tables: TextTable[] = [];
  const isInExport = /\| Durability +\| Retention +\| Stored in +\|/.test(text);
  let prefix = '';
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at] ?? '';
    if (/^#+\s/.test(line)) prefix = '';
    prefix = PREFIX.exec(line)?.[1] ?? prefix;
    const titles = lines[at - 1] ?? '';
    if (!line.includes('|') || !titles.includes('|') || !RULER.test(line.trim())) continue;
    const heads = { part: '', heads: markdownCells(titles), line: at, isOnPage: true, isInExport, prefix };
    const rows: TableRow[] = [];
    while (lines[at + 1]?.includes('|') === true) {
      at += 1;
      rows.push({ cells: markdownCells(lines[at] ?? ''), line: at + 1 });
    }
    if (rows.length > 0) tables.push({ ...heads, rows });
  }
  return tables;
}

const CODE_ELEMENT = /(?<!`)<code>([^<`]+)<\/code>/g;

function markdownCells(line: string): string[] {
  const cells = line
    .trim()
    .replace(/^\|/, '')
    .replace(/(?<!\\)\|$/, '')
    .split(/(?<!\\)\|/);
  return cells.map((cell) =>
    withoutEmphasis(withShortCodeMarks(cell.trim().replaceAll(CODE_ELEMENT, '`$1`')))
      .replaceAll('\\|', '|')
      .replaceAll('&lt;', '<')
      .replaceAll('&gt;', '>')
      .replaceAll(/&amp;(?!#?\w+;)/g, '&'),
  );
}

/** Matches a code span, an escaped sign, or an item of a list that is one emphasized word. */
const INLINE = /`[^`]*`|\\([*_>#+${}])|(?<=^|, ?)(?!_INBOX|_R_)(\*\*?|__?)([a-z](?:[\w./-]*[a-z\d])?)\2(?=,|$)/gi;

/** Removes the marks that a rendered page does not show in a name. A cell that is bold as a whole can be a heading. */
function withoutEmphasis(cell: string): string {
  if (/^\*\*[^*]*\*\*$/.test(cell)) return cell;
  return cell.replaceAll(INLINE, (span, sign?: string, _mark?: string, word?: string) => sign ?? word ?? span);
}

/**
 * Rewrites each Markdown code span that is delimited by several backticks to use single ones, the only form that the
 * cell parsers know. Backticks inside the span become `&#96;`.
 */
function withShortCodeMarks(cell: string): string {
  return cell.replaceAll(/(?<!`)(`+)(?!`)(.+?)(?<!`)\1(?!`)/g, (span, marks: string, code: string) =>
    marks === '`' ? span : `\`${code.trim().replaceAll('`', '&#96;')}\``,
  );
}

/** Matches the label of a row with totals. */
export const TOTAL = /^(?:grand )?(?:total|sum)s?:?$/i;

/** Returns a cell without the Markdown for code, bold text and links. */
export function plainCell(cell: string): string {
  const plain = cell
    .replaceAll(/`([^`]*)`/g, '$1')
    .replaceAll(/\[([^[\]]*)\]\((?:https?:|[./#]|[\w/-]+\.(?:mdx?|html|json|ya?ml|proto))[^()]*\)/g, '$1')
    .replace(/^\*\*(?!.*\*\*.*\*\*$)(.*)\*\*$/, '$1')
    .trim();
  return unescapeMarkdown(plain);
}

/** Returns a cell with free text, such as a description. Only that of a page is Markdown. */
export function freeText(cell: string, { isOnPage }: Pick<TextTable, 'isOnPage'>): string {
  return isOnPage ? plainCell(cell) : cell.trim();
}

/**
 * Parses rows whose cells are separated by commas, semicolons, tabs or bars. papaparse is not used because it gives no
 * line numbers, and after a stray quote it reads the following rows as one cell.
 */
export function csvRows(given: string): TableRow[] {
  // Jira and Confluence double the bars of the titles, AsciiDoc frames a table with `|===`, and Excel reads `sep=;`.
  const text = given
    .replaceAll(/^\|\|(?:[^|\n]+\|\|)+ *$/gm, (titles) => titles.replaceAll('||', '|'))
    .replaceAll(/^(?:\|={3,}|sep=[;,|\t])$/gm, '');
  const separator = separatorOf(text);
  const between = separator === '|' ? '\\|' : separator;
  const cell = new RegExp(`(?: *"((?:[^"]|"")*)"[ ]*|([^\\n${between}]*))(${between}|\\n|$)`, 'y');
  const rows: TableRow[] = [];
  let row: TableRow = { cells: [], line: 1 };
  let line = 1;
  while (cell.lastIndex < text.length) {
    const found = cell.exec(text);
    if (found === null) break;
    row.cells.push((found[1]?.replaceAll('""', '"') ?? found[2] ?? '').trim());
    line += found[0].split('\n').length - 1;
    if (found[3] === separator && cell.lastIndex < text.length) continue;
    rows.push(row);
    row = { cells: [], line };
  }
  return rows;
}

/** The sign that the most lines have outside of quotes, or else the most frequent one. Cells can have the others. */
function separatorOf(text: string): string {
  const start = text.slice(0, 10_000).replaceAll(/(?<=^|[\t;,|] ?)"(?:[^"]|"")*"/gm, '');
  const lines = (sign: string): number => start.split('\n').filter((line) => line.includes(sign)).length;
  const count = (sign: string): number => start.split(sign).length;
  return ['\t', ';', ',', '|'].reduce((best, sign) =>
    (lines(sign) - lines(best) || count(sign) - count(best)) > 0 ? sign : best,
  );
}
