import { isJetlabError } from '#basics/errors/errors.ts';
import { lossyText } from '#basics/text/file-text.ts';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import { catalogPage, importCatalog, type CatalogPage } from '../formats/event-catalog/event-catalog.ts';
import { resolved, withoutIncluded, type IncludedText } from '../formats/server-conf/includes.ts';
import type { ChosenColumns, ReadColumn } from '../formats/table/column-uses.ts';
import { missingPart, type ImportedDesign, type ReadLine } from '../imported-design.ts';
import type { ImportResult } from '../index.ts';
import { mergeImport } from '../merge/merge-import.ts';
import { replacingObjects } from '../merge/same-objects.ts';
import { moved, reason, remark, type Reason, type Remark } from '../remarks/remark.ts';
import { formatWhy } from '../remarks/sentence.ts';
import { groupsOf, OVERRIDE, readArchives, readGroup } from './file-groups.ts';
import { FolderLinks } from './folder-links.ts';
import type { GivenFile } from './given-file.ts';
import { doubtsOfPath } from './path-doubts.ts';

const MAX_REASONS = 10;

/** Imports several files, and merges their designs in the order of their paths. */
export async function importFolder(
  files: readonly GivenFile[],
  name: string,
  only: string | null,
  columns: ChosenColumns = {},
): Promise<ImportResult> {
  const lines: ReadLine[] = [];
  const remarks: Remark[] = [];
  const parts: string[] = [];
  const kinds = new Set<string>();
  const understood: ReadColumn[] = [];
  let design: Design = emptyDesign(name);
  const leftOut = (path: string, why: Reason): void => void lines.push(leftOutLine(path, why));
  const archives = readArchives(files);
  const included = new Map<string, IncludedText[]>();
  const { pages, others: rest } = catalogIn(files);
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
  const links = new FolderLinks(rest);
  const results: { path: string; place: string; read: ImportResult }[] = [];
  for (const { path, group } of groupsOf(withoutIncluded(rest, included), archives)) {
    if (only !== null && path !== only) {
      parts.push(path);
      continue;
    }
    if (/\.tfvars(?:\.json)?$/.test(path)) {
      leftOut(path, reason('variables-file'));
      continue;
    }
    if (pages.length > 0 && only === null && path.includes('/versioned/')) {
      leftOut(path, reason('earlier-version'));
      continue;
    }
    const owner = only === null ? schemas.get(path) : undefined;
    if (owner !== undefined) {
      leftOut(path, reason('schema-file', { owner }));
      continue;
    }
    if (OVERRIDE.test(path)) {
      leftOut(path, reason('override-file'));
      continue;
    }
    let read: ImportResult;
    try {
      read = await readGroup(group, archives, included, columns, links.around(path));
    } catch (error) {
      if (!isJetlabError(error, 'file-not-text')) throw error;
      read = { imported: null, fault: 'It is not UTF-8 text. Save it as UTF-8.' };
    }
    results.push({ path, place: path.endsWith('*.tf') ? group.map((file) => file.path).join(', ') : path, read });
  }
  /** Maps each AsyncAPI title, which is the name of the document's service, to the first file with that title. */
  const titles = new Map<string, string>();
  const paths = new Set(files.map(({ path }) => path));
  for (const [at, { path, place, read }] of results.entries()) {
    if (links.usedFiles.has(path)) {
      remarks.push({
        ...remark('config-file', null),
        part: path,
      });
      continue;
    }
    if (read.imported === null) {
      leftOut(place, read.isUnknown ? reason('nothing-in-file') : reason('file-refused', { fault: read.fault }));
      for (const inner of new Set(included.get(path)?.map((piece) => piece.path)))
        if (inner !== path) remarks.push({ ...remark('included-file', null, { file: path }), part: inner });
      continue;
    }
    if (read.imported.kind.startsWith('AsyncAPI')) {
      const title = read.imported.design.name;
      const first = titles.get(title);
      if (first === undefined) titles.set(title, path);
      else remarks.push({ ...remark('same-title', null, { file: first, title }), part: path });
    }
    const other = results.slice(0, at).find((earlier) => isForOthers(earlier.read, read));
    if (other !== undefined) remarks.push({ ...remark('other-connection', null, { file: other.path }), part: path });
    if (only === null) remarks.push(...doubtsOfPath(path, parts));
    parts.push(path);
    kinds.add(read.imported.kind);
    understood.push(...(read.imported.columns ?? []));
    const merge = mergeImport(design, read.imported, 'Another file');
    const objects = results.slice(0, at).flatMap((earlier) => earlier.read.imported?.objects ?? []);
    const said = [
      ...read.imported.remarks,
      ...merge.remarks,
      ...replacingObjects(read.imported.objects ?? [], objects),
    ];
    // A part can also be a sheet or an account, which several files can have.
    const inFile = (part: string): string => (paths.has(part) ? part : [place, part].filter(Boolean).join(', '));
    remarks.push(...said.map((one) => moved(one, ({ part, line }) => ({ part: inFile(part), line }))));
    lines.push(...read.imported.lines.map((line) => ({ ...line, part: inFile(line.part) })));
    design = applyChange(design, merge).design;
  }
  if (kinds.size === 0 && only !== null)
    return {
      imported: null,
      fault: lines[0] ? `${only} is left out. ${formatWhy(lines[0].why)}` : missingPart(only, parts),
    };
  if (kinds.size === 0) {
    const reasons = lines
      .filter(({ why }) => why[0]?.code !== 'nothing-in-file')
      .map(({ found, why }) => `${found}: ${formatWhy(why)}`);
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

/**
 * Separates the pages of an EventCatalog from the other files. The pages refer to each other by id, so they are
 * imported together.
 */
function catalogIn(files: readonly GivenFile[]): { pages: CatalogPage[]; others: GivenFile[] } {
  const pages: CatalogPage[] = [];
  const others = files.filter(({ path, bytes }) => {
    if (bytes === null || !/\.mdx?$/.test(path)) return true;
    const text = lossyText(bytes);
    // A page in another encoding stays among the other files, where it is refused by its name.
    const page = text.includes('\uFFFD') ? null : catalogPage(path, text);
    if (page !== null) pages.push(page);
    return page === null;
  });
  return { pages, others };
}

/** The entry for a file that is left out whole. */
export function leftOutLine(path: string, why: Reason): ReadLine {
  return { part: path, line: null, found: path, is: 'left out', became: '', why: [why] };
}
