import { isJetlabError } from '#domain/errors.ts';
import { fileText, savedText, type Decoder } from '#domain/text/file-text.ts';
import { emptyDesign, type Design } from '../document.ts';
import { applyChange } from '../edit/change.ts';
import { mergeDesign } from '../edit/merge.ts';
import { archivedConsumers } from './backup-archive.ts';
import type { ChosenColumns, ReadColumn } from './column-uses.ts';
import { isDeclaredDesign } from './design-text.ts';
import { catalogPage, faultOfPage, importCatalog, type CatalogPage } from './event-catalog.ts';
import { FolderLinks } from './folder-links.ts';
import { withMovedLines } from './format-lines.ts';
import { MAX_BYTES, MAX_FILES, type GivenFile } from './given-file.ts';
import { lostAccountName, missingPart, type ImportedDesign, type ReadLine } from './imported-design.ts';
import { crossFileVariableRemarks, resolved, withoutIncluded, type IncludedText } from './includes.ts';
import { importDesign, isDesignText, type ImportResult } from './index.ts';
import { mergeRemarks } from './merge-remarks.ts';
import { binaryKind, tooLarge } from './other-kinds.ts';
import { assumed, leftOut as leftOutRemark, type Remark } from './remark.ts';
import { ImportSource, type Surroundings } from './source.ts';

/** Matches a Terraform override file. Its resources change those of the same address in the other files. */
const OVERRIDE = /(?:^|[/_])override\.tf(?:\.json)?$/;

const NOTHING = 'Jetlab finds nothing for a design in it.';
const MAX_REASONS = 10;

const SKIPPED = {
  hidden: 'Jetlab reads no hidden files and folders. Import it by itself.',
  link: 'Jetlab follows no links in a folder. Import it by itself.',
};

/**
 * Imports a design from a file of any kind, or from all files of a folder, such as a Terraform module or a backup of
 * the `nats` command.
 *
 * @param name the name of the design if the files have none
 * @param only import only this account, sheet or file
 * @param Text `TextDecoder`, which is passed in because this layer is compiled without its types
 * @param columns the meanings that the user chose for the columns of tables
 */
export async function importFiles(
  files: readonly GivenFile[],
  name: string,
  only: string | null,
  Text: Decoder,
  columns: ChosenColumns = {},
): Promise<ImportResult> {
  if (files.length > MAX_FILES)
    return { imported: null, fault: `The folder has more than ${MAX_FILES} files. Choose a folder in it.` };
  const readable = files.filter(({ skipped }) => skipped === undefined);
  const skippedLines = files.flatMap(({ path, skipped }) => (skipped ? [leftOutLine(path, SKIPPED[skipped])] : []));
  const [first] = readable;
  if (first === undefined) {
    const [line] = skippedLines;
    return { imported: null, fault: line ? `${line.found} is left out. ${line.why}` : 'The folder is empty.' };
  }
  const read = await (readable.length === 1
    ? importFile(first, name, only === first.path ? null : only, Text, columns)
    : importFolder(readable, name, only, Text, columns));
  if (read.imported === null || only !== null) return read;
  return { ...read, imported: { ...read.imported, lines: [...read.imported.lines, ...skippedLines] } };
}

function leftOutLine(path: string, why: string): ReadLine {
  return { part: path, line: null, found: path, is: 'left out', became: '', why };
}

/** Whether the files are a single Jetlab design, which needs no import. The design can have errors. */
export function isDesignFile([first, ...others]: readonly GivenFile[], Text: Decoder): boolean {
  if (first?.bytes == null || others.length > 0 || first.bytes[0] === 0x50 || binaryKind(first.bytes) !== null)
    return false;
  return isDesignText(savedText(first.path, first.bytes, Text).text);
}

/** Whether the files are a design that opens without the account of an import, because Jetlab need not guess at it. */
export function opensAsDesign(files: readonly GivenFile[], Text: Decoder): boolean {
  const [first] = files;
  if (first?.bytes == null || !isDesignFile(files, Text)) return false;
  const { text } = savedText(first.path, first.bytes, Text);
  if (isDeclaredDesign(new ImportSource(text, ''))) return true;
  const { imported } = importDesign(text, '');
  // The editor itself shows the errors of a design.
  return imported === null || imported.remarks.every(({ kind }) => kind !== 'assumed');
}

async function importFile(
  { path, bytes }: GivenFile,
  name: string,
  only: string | null,
  Text: Decoder,
  columns: ChosenColumns = {},
  around?: Surroundings,
): Promise<ImportResult> {
  if (bytes === null) return { imported: null, fault: tooLarge(path, MAX_BYTES) };
  // Every zip archive, and so every spreadsheet, begins with these two bytes.
  if (bytes[0] === 0x50 && bytes[1] === 0x4b) {
    const { importSpreadsheet } = await import('./spreadsheet.ts');
    return importSpreadsheet(bytes, name, only, columns);
  }
  const binary = binaryKind(bytes);
  if (binary !== null) return { imported: null, fault: binary };
  const { text, remark } = savedText(path, bytes, Text);
  const page = catalogPage(path, text);
  if (page !== null && only !== null) return { imported: null, fault: missingPart(only, []) };
  if (page !== null)
    return { imported: { remarks: [], lines: [], parts: [], ...importCatalog([page], name) }, fault: null };
  const read = importDesign(text, name, only, columns, around);
  const ofPage = /\.mdx?$/.test(path) ? faultOfPage(path, text) : null;
  if (read.imported === null) return ofPage === null ? read : { imported: null, fault: ofPage };
  const more = [...(remark === null ? [] : [assumed(remark)]), ...(ofPage === null ? [] : [leftOutRemark(ofPage)])];
  return { ...read, imported: { ...read.imported, remarks: [...read.imported.remarks, ...more] } };
}

async function importFolder(
  files: readonly GivenFile[],
  name: string,
  only: string | null,
  Text: Decoder,
  columns: ChosenColumns = {},
): Promise<ImportResult> {
  const lines: ReadLine[] = [];
  const remarks: Remark[] = [];
  const parts: string[] = [];
  const kinds = new Set<string>();
  const understood: ReadColumn[] = [];
  let design: Design = emptyDesign(name);
  const leftOut = (path: string, why: string): void => void lines.push(leftOutLine(path, why));
  const archives = readArchives(files, Text);
  const included = new Map<string, IncludedText[]>();
  const { pages, others: rest } = catalogIn(files, Text);
  if (pages.length > 0 && only === null) {
    const { design: own, lines: read = [], remarks: said = [], kind } = importCatalog(pages, name);
    kinds.add(kind);
    remarks.push(...said);
    lines.push(...read);
    design = { ...own, name };
  }
  const schemas = new Map(
    pages
      .filter(({ is }) => is !== 'services')
      .map(({ path, fields }) => [resolved(path, String(fields['schemaPath'])), String(fields['id'])]),
  );
  const links = new FolderLinks(rest, Text);
  const results: { path: string; place: string; read: ImportResult }[] = [];
  for (const { path, group } of groupsOf(withoutIncluded(rest, included, Text), archives)) {
    if (only !== null && path !== only) {
      parts.push(path);
      continue;
    }
    if (/\.tfvars(?:\.json)?$/.test(path)) {
      leftOut(path, 'Jetlab does not read the values of variables, so the design lacks what depends on them.');
      continue;
    }
    if (pages.length > 0 && only === null && path.includes('/versioned/')) {
      leftOut(path, 'It belongs to an earlier version.');
      continue;
    }
    const owner = only === null ? schemas.get(path) : undefined;
    if (owner !== undefined) {
      leftOut(path, `Jetlab does not read the schemaPath of a page, so the design has ${owner} without a payload.`);
      continue;
    }
    if (OVERRIDE.test(path)) {
      leftOut(path, 'Jetlab does not apply overrides, so the design has the values of the other files.');
      continue;
    }
    let read: ImportResult;
    try {
      read = await readGroup(group, archives, included, Text, columns, links.around(path));
    } catch (error) {
      if (!isJetlabError(error, 'file-not-text')) throw error;
      read = { imported: null, fault: 'It is no text.' };
    }
    results.push({ path, place: path.endsWith('*.tf') ? group.map((file) => file.path).join(', ') : path, read });
  }
  /** Maps each AsyncAPI title, which is the name of the document's service, to the first file with that title. */
  const titles = new Map<string, string>();
  const paths = new Set(files.map(({ path }) => path));
  for (const [at, { path, place, read }] of results.entries()) {
    // Skip a file that a script reads with `--config`: its content was already imported with that command.
    if (links.usedFiles.has(path)) continue;
    if (read.imported === null) {
      leftOut(place, read.isUnknown ? NOTHING : read.fault);
      continue;
    }
    if (read.imported.kind.startsWith('AsyncAPI')) {
      const title = read.imported.design.name;
      const first = titles.get(title);
      if (first === undefined) titles.set(title, path);
      else remarks.push({ ...assumed(`${first} has the title ${title} too. Both are one service.`), part: path });
    }
    const other = results.slice(0, at).find((earlier) => isForOthers(earlier.read, read));
    if (other !== undefined) {
      const text = `It names other servers, logins or accounts than ${other.path}. The design has both in one account.`;
      remarks.push({ ...assumed(text), part: path });
    }
    parts.push(path);
    kinds.add(read.imported.kind);
    understood.push(...(read.imported.columns ?? []));
    const merge = mergeDesign(design, read.imported.design);
    const said = [
      ...read.imported.remarks,
      ...lostAccountName(read.imported, name),
      ...mergeRemarks(merge, 'Another file', read.imported.lines),
    ];
    // A part can also be a sheet or an account, which several files can have.
    const inFile = (part: string): string => (paths.has(part) ? part : [place, part].filter(Boolean).join(', '));
    remarks.push(...said.map((remark) => ({ ...remark, part: inFile(remark.part) })));
    lines.push(...read.imported.lines.map((line) => ({ ...line, part: inFile(line.part) })));
    design = applyChange(design, merge).design;
  }
  if (kinds.size === 0 && only !== null)
    return { imported: null, fault: lines[0] ? `${only} is left out. ${lines[0].why}` : missingFile(only, parts) };
  if (kinds.size === 0) {
    const reasons = lines.filter(({ why }) => why !== NOTHING).map(({ found, why }) => `${found}: ${why}`);
    const summary = `Jetlab finds nothing for a design in the ${files.length} files.`;
    return { imported: null, fault: [summary, ...reasons.slice(0, MAX_REASONS)].join('\n') };
  }
  const imported: ImportedDesign = {
    kind: `Folder: ${[...kinds].join(', ')}`,
    design,
    remarks,
    lines,
    parts: parts.length > 1 ? parts : [],
    columns: understood,
  };
  return { imported, fault: null };
}

/** Whether two files both say where they belong, and differ in that. */
function isForOthers({ imported: one }: ImportResult, { imported: other }: ImportResult): boolean {
  return (['account', 'connection'] as const).some(
    (field) => one?.[field] !== undefined && other?.[field] !== undefined && one[field] !== other[field],
  );
}

function missingFile(only: string, files: readonly string[]): string {
  return `Of a folder, Jetlab can take one file alone, and it has no file ${only}. Choose one of these: ${files.join(', ')}.`;
}

/**
 * Separates the pages of an EventCatalog from the other files. The pages refer to each other by id, so they are
 * imported together.
 */
function catalogIn(files: readonly GivenFile[], Text: Decoder): { pages: CatalogPage[]; others: GivenFile[] } {
  const pages: CatalogPage[] = [];
  const others = files.filter(({ path, bytes }) => {
    if (bytes === null || !/\.mdx?$/.test(path)) return true;
    const page = catalogPage(path, savedText(path, bytes, Text).text);
    if (page !== null) pages.push(page);
    return page === null;
  });
  return { pages, others };
}

/** Reads the consumers from each backup archive that has its backup.json beside it. Returns them as text, by path. */
function readArchives(files: readonly GivenFile[], Text: Decoder): ReadonlyMap<string, string> {
  const paths = new Set(files.map(({ path }) => path));
  const archives = new Map<string, string>();
  for (const { path, bytes } of files) {
    const isBackup = path.endsWith('.tar.s2') && paths.has(beside(path, 'backup.json'));
    const text = isBackup && bytes !== null ? archivedConsumers(bytes, Text) : null;
    if (text !== null) archives.set(path, text);
  }
  return archives;
}

function beside(path: string, name: string): string {
  return path.replace(/[^/]*$/, name);
}

/**
 * Groups the files that refer to each other and must be read together: those of a Terraform module, and those of a
 * backup.
 */
function groupsOf(
  files: readonly GivenFile[],
  archives: ReadonlyMap<string, string>,
): { path: string; group: GivenFile[] }[] {
  // Sort by name, so that backup.json comes before its archive.
  const sorted = files.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  const groups = Map.groupBy(sorted, ({ path }) => {
    if (archives.has(path)) return beside(path, 'backup.json');
    return path.endsWith('.tf') && !OVERRIDE.test(path) ? beside(path, '*.tf') : path;
  });
  return [...groups].map(([path, group]) => ({ path, group }));
}

async function readGroup(
  group: readonly GivenFile[],
  archives: ReadonlyMap<string, string>,
  included: ReadonlyMap<string, IncludedText[]>,
  Text: Decoder,
  columns: ChosenColumns,
  around: Surroundings,
): Promise<ImportResult> {
  const [first, ...others] = group;
  const name = (first?.path ?? '').replace(/^.*\//, '').replace(/\.\w+$/, '');
  const pieces = included.get(first?.path ?? '');
  if (pieces === undefined && (first === undefined || others.length === 0))
    return importFile(first ?? { path: '', bytes: new Uint8Array() }, name, null, Text, columns, around);
  const texts =
    pieces ??
    group.map(({ path, bytes }) => ({
      path,
      text: archives.get(path) ?? fileText(path, bytes ?? new Uint8Array(), Text),
      from: 0,
    }));
  const { imported, fault } = importDesign(texts.map((text) => text.text).join('\n'), name, null, {}, around);
  const inItsFile = <T extends Pick<Remark, 'part' | 'line'>>(entry: T): T => {
    let { line } = entry;
    for (const { path, text, from } of texts) {
      const own = text.split('\n').length;
      if (line === null || line <= own)
        return { ...entry, part: path, line: line === null || archives.has(path) ? null : line + from };
      line -= own;
    }
    return entry;
  };
  const placeOf = (line: number): string => {
    const own = inItsFile({ part: '', line });
    return `${own.line} of ${own.part}`;
  };
  if (fault !== null)
    return { imported: null, fault: fault.replaceAll(/(?<=\bline )\d+/gi, (line) => placeOf(Number(line))) };
  const lines = imported.lines.map(inItsFile);
  const remarks = [
    ...imported.remarks
      .map((remark) => withMovedLines(remark, placeOf))
      .map((remark) => (remark.line === null ? remark : inItsFile(remark))),
    ...crossFileVariableRemarks(pieces ?? []).map((text) => assumed(text)),
  ];
  return { imported: { ...imported, lines, remarks }, fault: null };
}
