import { Found } from '../../found.ts';
import { fields, type ImportFormat } from '../../imported-design.ts';
import { assumedHeadings, underSubjects } from '../../remarks/name-places.ts';
import { reason, remark } from '../../remarks/remark.ts';
import { linesOtherThan } from '../../remarks/unnamed-lines.ts';
import { furtherDocuments } from '../../source/further-documents.ts';
import { ImportSource } from '../../source/source.ts';
import { BEFORE_DESCRIPTION, isPlainSubject } from '../../values/plain-names.ts';
import { subjectOf } from '../../values/read-name.ts';
import { saysSubjects } from '../table/column-titles.ts';
import { importTables, plainColumns } from '../table/tables.ts';
import { flattenedTree } from './flattened-tree.ts';
import { BEFORE_ITEM, doubtsOfItems, withoutMarks, withoutSeparator } from './list-line.ts';
import { importLooseList } from './loose-list.ts';
import { importSubjectTree } from './subject-tree.ts';

const SEVERAL_TOKENS = /^(?![\d.]+$)[^\s.:]+(?:\.[^\s.]+)+$/;
/** Matches a name without spaces, which may have only one token. */
const PLAIN = /^(?![\d.-]+$)[\p{L}\w.*#{}-]+$/u;
/** Matches the name at the start of a cell. It can have blanks in a placeholder, or between two slashes. */
const FIRST_NAME = /^[^\s/<{]*(?:\/[^\s/]+(?: [\p{L}\w-]+){0,2}(?=\/\S))*(?:<[\w ]+>|\{[\w ]+\}|\S)*/u;
/** Matches an option of a command. A line that has one is not a subject name. */
const OPTION = /\s--?[a-z]/i;

/** Matches the assignment of a list or a map. Its commas do not separate plain names. */
const ASSIGNS_LIST = /=\s*[[({]\s*["']/;

/** Matches an item that has a label or a remark beside its name: `Paid → orders.paid`, `Paid (orders.paid)`. */
const WITH_LABEL = /\s(?:[→–—-]|[-=]>)\s|\s[(`]/;

interface ListedName {
  line: number;
  name: string;
  /** The rest of the line, without the name. */
  rest: string;
  /** The other cells of the line that are neither a name of several tokens nor a remark. */
  beside?: string[];
}

/**
 * Returns the subjects in a pasted list. The subjects can be separated by line breaks, commas or tabs, and the list can
 * have bullets, quotes and titles. If a line has a subject of several tokens, the line's other words are ignored.
 */
export function subjectsIn(text: string): string[] {
  const table = importTables(new ImportSource(text, ''));
  if (table !== null && 'design' in table) return table.design.subjects.map((subject) => subject.subject);
  return [...new Set(namesIn(text).map(({ name }) => (SEVERAL_TOKENS.test(subjectOf(name)) ? subjectOf(name) : name)))];
}

/** Imports a text with one name per line, or a list of names in JSON or YAML. */
export const importSubjectList: ImportFormat = (source) => readList(source, source.documents[0]);

/** Imports a list with bullets and descriptions. As YAML, it would have them in its names, or lose them as comments. */
export const importBullets: ImportFormat = (source) => {
  if (typeof source.documents[0] !== 'object') return null;
  const lines = source.text.split('\n').filter((line) => !/^\s*(?:#.*)?$/.test(line));
  const { bullets = [], titles = [] } = Object.groupBy(lines, (line) =>
    /^\s*- [^\s:"'{[][^\s:"']*(?:\s|$)|^\s*- \{\w+\}/.test(line) ? 'bullets' : 'titles',
  );
  if (!titles.every((title) => /^\w[^:]*:\s*$/.test(title))) return null;
  const isOfSubjects = titles.every((title) => /^[A-Z]/.test(title) && saysSubjects(title));
  // Nested bullets are a tree, unless a heading of several words groups them.
  if (new Set(bullets.map((line) => line.indexOf('-'))).size > 1) {
    if (bullets.some((line) => /^\s*- \w+(?: [\w&]+)+\s*$/.test(line))) return readList(source, undefined);
    return titles.length === 1 && /^[A-Z]/.test(titles[0] ?? '') ? importSubjectTree(source) : null;
  }
  const hasHeadings = titles.length > 0 && /^\s*#/m.test(source.text);
  if (isOfSubjects && (hasHeadings || bullets.some((line) => /^\s*- \S+\.\S+ [^#]/.test(line))))
    return readList(source, undefined);
  // Under other titles, a comment alone leaves open whether it is a file of settings.
  const sign = isOfSubjects ? BEFORE_DESCRIPTION : /\s[-–—]+\s/;
  return bullets.some((line) => sign.test(line.trim().replace(/ # .*/, ' # '))) ? readList(source, undefined) : null;
};

/** @param document the text as YAML or JSON; `undefined` to read it by its lines */
function readList(source: ImportSource, document: unknown): ReturnType<ImportFormat> {
  const isList = Array.isArray(document) && document.every((item) => typeof item === 'string');
  const entries = Object.entries(fields(document));
  // YAML reads indented lines below `Subjects:` as one text.
  const isTitled =
    entries.length === 1 && entries.every(([key, value]) => saysSubjects(key) && typeof value === 'string');
  if (typeof document === 'object' && !isList && !isTitled && !isDescribed(document, source.name)) return null;
  if (!isList && (ASSIGNS_LIST.test(source.text) || source.text.includes('</table>'))) return null;
  const names: ListedName[] = isList
    ? document.map((name, at) => ({ name: withoutMarks(name), line: source.lineOf(document, at) ?? 1, rest: '' }))
    : namesIn(source.text);
  const loose = names.length > 0 && names.every(({ name }) => WITH_LABEL.test(name)) ? importLooseList(source) : null;
  if (loose !== null) return loose;
  const isSaid = underSubjects(source.text, source.name);
  const items = names.filter((listed) => !isDetail(listed, source));
  if (!names.every(hasTokens) && (plainColumns(source).length > 0 || !isMixedList(items, isSaid, isList))) return null;
  if (names.length === 0 || names.some(({ name }) => OPTION.test(name))) return null;
  const isSetting = ({ name }: ListedName): boolean => name.includes('=');
  if (names.every(isSetting)) return null;
  const found = new Found();
  const areKeys = entries.length > 0 && !isTitled;
  for (const listed of names) {
    const { name, line, rest, beside = [] } = listed;
    for (const word of beside) found.leftOut(word, line, reason('listed-single-token'));
    if (isSetting(listed)) found.leftOut(name, line, reason('listed-setting'));
    else if (isDetail(listed, source)) found.leftOut(name, line, reason('listed-description'));
    else if (!hasTokens(listed) && !PLAIN.test(name)) found.leftOut(name, line, reason('listed-no-name'));
    else found.listed(name, line, rest);
    if (!areKeys && !isSaid(line)) found.guessed();
  }
  found.remarks.push(...assumedHeadings(found.lines));
  if (!isList) found.remarks.push(...flattenedTree(found.lines, source), ...doubtsOfItems(found.lines, source));
  if (areKeys) found.remarks.push(remark('listed-keys', null));
  if (isList) found.remarks.push(...furtherDocuments(source));
  // The comments of YAML can be the headings of Markdown.
  found.addUnnamedLines(source.text, isList ? linesOtherThan(/^\s*#/, source.text) : []);
  return found.imported('List of names', source.name);
}

const hasTokens = ({ name }: ListedName): boolean => SEVERAL_TOKENS.test(subjectOf(name));

/** Whether a line is indented and describes the name above it, as a sentence or as `Publisher: shop`. */
function isDetail({ line }: ListedName, source: ImportSource): boolean {
  return /^\s+(?:\p{L}+: |\p{Lu}\p{Ll}* )[\p{L}\w ,'-]+\.?$/u.test(source.textOf(line));
}

/** Whether lines are a list of subjects, although some have a single token or are no names at all. */
function isMixedList(names: readonly ListedName[], isSaid: (line: number) => boolean, isData: boolean): boolean {
  // Kafka topic names often have no separator.
  if (!isData && names.length > 1 && names.every(({ name, rest }) => rest === '' && PLAIN.test(name))) return true;
  const valid = names.filter(({ name }) => !/\s/.test(name) && isPlainSubject(subjectOf(name)));
  // Count a misspelt name such as `a..b` too, so that the account names it.
  const misspelt = names.filter((listed) => /^[\w.*>-]+$/.test(listed.name) && !isPlainSubject(subjectOf(listed.name)));
  if (valid.some(({ line }) => isSaid(line))) return (valid.length + misspelt.length) * 2 > names.length;
  // Source code and logs have many names with dots too, so only headings may stand between them.
  const headings = names.filter(({ name }) => /^\p{Lu}\p{L}*(?: [\p{L}&]+){1,4}$/u.test(name));
  return (
    valid.length + misspelt.length + headings.length === names.length &&
    valid.filter(hasTokens).length * 2 > names.length &&
    !names.some(({ rest }) => /[{}=]/.test(rest))
  );
}

/** Whether a YAML document is a list in which each line is `subject: what it is for`, with or without bullets. */
function isDescribed(document: unknown, fileName: string): boolean {
  const entries = [document]
    .flat()
    .flatMap((item) => Object.entries(typeof item === 'string' ? { [item]: null } : fields(item)));
  const described = entries.filter(([, value]) => typeof value === 'string' && value.includes(' '));
  return (
    (described.length * 2 > entries.length || saysSubjects(fileName)) &&
    entries.every(
      ([key, value]) => SEVERAL_TOKENS.test(subjectOf(key)) && (value === null || typeof value === 'string'),
    )
  );
}

function namesIn(text: string): ListedName[] {
  const lines = text
    .split(/\r?\n/)
    .map((line, at) => namesOfLine(line, at + 1))
    .filter((line) => line.short.length > 0);
  const [first, ...rest] = lines;
  const isTitle =
    first?.long.length === 0 &&
    rest.length > 0 &&
    (rest.every((line) => line.long.length > 0) || saysSubjects(first.short[0]?.name ?? ''));
  return (isTitle ? rest : lines).flatMap(({ long, short }) => (long.length > 0 ? long : short));
}

/** Reads a line in two ways: `long` has its names of several tokens, and `short` has each of its cells as a name. */
function namesOfLine(text: string, line: number): { long: ListedName[]; short: ListedName[] } {
  if (/^\s*(?:[#;]|\/\/|--\s|```|[-=]{3,}[-=\s]*$)|:\s*$/.test(text)) return { long: [], short: [] };
  const item = withoutMarks(text.replace(BEFORE_ITEM, ''));
  const [names, description] = splitDescription(item);
  const cells = cellsOf(names);
  const long = cells.flatMap((cell): ListedName | [] => {
    const [first = ''] = FIRST_NAME.exec(cell) ?? [];
    const words = cell.slice(first.length).match(/\S+/g) ?? [];
    const name = first.replace(/["'`]*:?$/, '');
    return SEVERAL_TOKENS.test(subjectOf(name)) ? { name, line, rest: words.join(' ') } : [];
  });
  const [only] = long;
  if (only === undefined)
    return { long, short: cellsOf(names).map((name) => ({ name, line, rest: description.trim() })) };
  const others = cells.filter((cell) => !long.some(({ name }) => cell.startsWith(name)));
  // A single word after a comma is more likely another name than a purpose.
  const areNames = only.rest === '' && !text.includes('\t') && others.every((cell) => PLAIN.test(cell));
  if (long.length > 1 || areNames) only.beside = others;
  // Keep the punctuation of the words after the name.
  else if (names.trimStart().startsWith(only.name)) only.rest = wordsAfter(names, only.name);
  else only.rest = withoutSeparator([only.rest, ...others].join(' '));
  const last = long.at(-1) ?? only;
  last.rest = [last.rest, description.trim()].filter(Boolean).join(' - ');
  return { long, short: long };
}

/** Splits a line at the comment sign or the dash that follows its first name. */
function splitDescription(item: string): [names: string, description: string] {
  const start = item.search(/\S[./]\S|^[\w-]+\s+\W+\s(?!.*\S[./]\S)/);
  const sign = start < 0 ? null : BEFORE_DESCRIPTION.exec(item.slice(start));
  if (sign === null) return [item, ''];
  return [item.slice(0, start + sign.index), item.slice(start + sign.index + sign[0].length)];
}

function cellsOf(text: string): string[] {
  return text
    .split(/[\t;]|,(?![^{}]{0,200}\})/)
    .map((cell) => cell.trim().replaceAll(/^["'`]+|["'`]+$/g, ''))
    .filter((cell) => cell !== '');
}

function wordsAfter(text: string, name: string): string {
  const rest = text.slice(text.indexOf(name) + name.length).replaceAll(/\s+/g, ' ');
  return withoutSeparator(rest.replace(/^[,;]/, '')).replace(/[,;\s]+$/, '');
}
