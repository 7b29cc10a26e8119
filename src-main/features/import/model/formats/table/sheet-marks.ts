import { strFromU8 } from 'fflate';

/** A sheet's metadata apart from its cell values, such as hidden rows and formatting. Cells are named like `B3`. */
export interface SheetMarks {
  isHidden: boolean;
  /** Whether a rule of conditional formatting can strike cells through. */
  hasStrikeRule: boolean;
  hiddenRows: number[];
  /** Ranges of column numbers, starting at 1. */
  hiddenColumns: { min: number; max: number }[];
  /** The cells in which any text is struck through. */
  struck: string[];
  /** The cells with raised or lowered text, such as an exponent or the mark of a footnote. */
  raised: string[];
  /** The cells whose format shows another number or a unit, as `0 "days"` and `0%` do. */
  formatted: string[];
  /** The cells with an error, or with a formula whose result is not saved. */
  unsaved: string[];
}

/** The built-in number formats for percentages. */
const PERCENT = new Set(['9', '10']);
/** Matches a number format that has a word or a percent sign, divides by thousands, or adds leading zeros. */
const SHOWS_MORE = /(?:"|&quot;)[ /]*\p{L}|\\\p{L}|%|[0#],+(?![0#,])|^00|\[\$\p{L}/u;
/** Matches a format that shows more before or after a text, such as `"orders."@`. */
const ADDS_TO_TEXT = /(?:"|&quot;|\\\S)@|@(?:"|&quot;|\\\S)/;
const RAISED = /<(?:\w+:)?vertAlign\s+val=["']su/;

/** Reads the marks of each sheet from the unpacked files of an xlsx file, by the name of the sheet. */
export function sheetMarks(files: Readonly<Record<string, Uint8Array>>): Map<string, SheetMarks> {
  const xml = (path: string): string => strFromU8(files[path] ?? new Uint8Array());
  const styles = xml('xl/styles.xml');
  const fonts = elements(elements(styles, 'fonts')[0] ?? '', 'font');
  const formats = new Map(
    elements(styles, 'numFmt').map((one) => [valueOf(one, 'numFmtId'), valueOf(one, 'formatCode')]),
  );
  const looks = elements(elements(styles, 'cellXfs')[0] ?? '', 'xf').map((style) => ({
    isStruck: isStruck(fonts[Number(valueOf(style, 'fontId'))] ?? ''),
    addsToText: ADDS_TO_TEXT.test(formats.get(valueOf(style, 'numFmtId')) ?? ''),
    showsMore:
      PERCENT.has(valueOf(style, 'numFmtId')) || SHOWS_MORE.test(formats.get(valueOf(style, 'numFmtId')) ?? ''),
  }));
  const texts = elements(xml('xl/sharedStrings.xml'), 'si');
  const strikeFormats = elements(styles, 'dxf').flatMap((format, at) => (isStruck(format) ? String(at) : []));
  const relations = elements(xml('xl/_rels/workbook.xml.rels'), 'Relationship');
  const marks = new Map<string, SheetMarks>();
  for (const sheet of elements(xml('xl/workbook.xml'), 'sheet')) {
    const target = valueOf(relations.find((one) => valueOf(one, 'Id') === valueOf(sheet, 'id')) ?? '', 'Target');
    const data = xml(target.startsWith('/') ? target.slice(1) : `xl/${target}`);
    const own: SheetMarks = {
      isHidden: /hidden/i.test(valueOf(sheet, 'state')),
      hasStrikeRule: elements(data, 'cfRule').some((rule) => strikeFormats.includes(valueOf(rule, 'dxfId'))),
      hiddenRows: [],
      hiddenColumns: elements(data, 'col')
        .filter(isHidden)
        .map((range) => ({ min: Number(valueOf(range, 'min')), max: Number(valueOf(range, 'max')) })),
      struck: [],
      raised: [],
      formatted: [],
      unsaved: [],
    };
    for (const [at, row] of elements(data, 'row').entries()) {
      if (isHidden(row)) own.hiddenRows.push(Number(valueOf(row, 'r')) || at + 1);
      for (const cell of elements(row, 'c')) {
        const [name, type, look] = [valueOf(cell, 'r'), valueOf(cell, 't'), looks[Number(valueOf(cell, 's'))]];
        const saved = /<(?:\w+:)?v>([^<]+)/.exec(cell)?.[1];
        const content = type === 's' ? (texts[Number(saved)] ?? '') : cell;
        if (look?.isStruck || isStruck(content)) own.struck.push(name);
        else if (RAISED.test(content)) own.raised.push(name);
        else if (type === 'e' || (saved === undefined && type !== 'str' && /<(?:\w+:)?f[\s>/]/.test(cell)))
          own.unsaved.push(name);
        else if (/^n?$/.test(type) ? look?.showsMore && saved !== undefined : look?.addsToText)
          own.formatted.push(name);
      }
    }
    marks.set(withoutEntities(valueOf(sheet, 'name')), own);
  }
  return marks;
}

/** Whether a drawing of a workbook has a text. */
export function hasTextBox(files: Readonly<Record<string, Uint8Array>>): boolean {
  return Object.entries(files).some(
    ([path, bytes]) => path.startsWith('xl/drawings/') && elements(strFromU8(bytes), 't').length > 0,
  );
}

/** The row and the column of a cell such as `B3`, both starting at 1. */
export function placeOf(cell: string): { row: number; column: number } {
  const letters = cell.match(/[A-Z]/g) ?? [];
  const column = letters.reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
  return { row: Number(cell.slice(letters.length)), column };
}

/** The elements of one name, which must not be nested in each other. The xlsx library has checked the syntax. */
function elements(xml: string, name: string): string[] {
  return xml.match(new RegExp(`<(?:\\w+:)?${name}(?:\\s[^<>]*?)?(?:/>|>[^]*?</(?:\\w+:)?${name}>)`, 'g')) ?? [];
}

/** An attribute of an element's first tag; empty if it has none. */
function valueOf(element: string, attribute: string): string {
  return new RegExp(`^[^>]*?[\\s:]${attribute}=(["'])(.*?)\\1`).exec(element)?.[2] ?? '';
}

function isHidden(element: string): boolean {
  return /^(?:1|true)$/.test(valueOf(element, 'hidden'));
}

function isStruck(xml: string): boolean {
  return /<(?:\w+:)?strike(?:\s+val=["'](?:1|true)["'])?\s*\/?>/.test(xml);
}

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

function withoutEntities(text: string): string {
  return text.replaceAll(/&(?:#(x?[\da-f]+)|(\w+));/gi, (whole, code?: string, name = '') =>
    code === undefined ? (ENTITIES[name] ?? whole) : String.fromCodePoint(Number(`0${code}`)),
  );
}
