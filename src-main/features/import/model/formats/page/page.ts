import { emptyDesign } from '#features/design/model/document.ts';
import type { ImportFormat, PartialImport } from '../../imported-design.ts';
import { missingAssets } from '../../remarks/named-assets.ts';
import { type Remark } from '../../remarks/remark.ts';
import { unnamedLines } from '../../remarks/unnamed-lines.ts';
import { isMarkdown } from '../../source/other-kinds.ts';
import { ImportSource } from '../../source/source.ts';
import { hasItems, joinParts } from '../embedded.ts';
import { isSurelyScript } from '../shell/script.ts';
import { isProgram } from '../source-code/source-code.ts';
import { markdownTables } from '../table/table-text.ts';
import { importTables, linesOfTables } from '../table/tables.ts';
import { blocksOf, linesOfBlock, type Block } from './blocks.ts';
import { missedIn, readCodeBlocks, type PageParts } from './code-blocks.ts';
import { assetsNamedOnPage } from './named-on-page.ts';
import { proseOf } from './prose.ts';
import { importSections } from './section-items.ts';
import { sectionsIn } from './sections.ts';

/** Imports a Markdown page. */
export const importPage: ImportFormat = (source) => (isPage(source) ? readPage(source) : null);

/** Like `importPage`, for a text that has only headings or bullets, and that no other importer has read. */
export const importProse: ImportFormat = (source) => {
  const isData = typeof source.documents[0] === 'object' || source.text.startsWith('#!');
  return /^#{1,6}\s|^[-*] .*`/m.test(source.text) && !isData ? readPage(source) : null;
};

/**
 * Reads a Markdown page: its tables, the commands and configurations in its code blocks, and the streams and consumers
 * that its sections describe. If it has no tables or blocks to read, it reads the subjects in its text.
 */
function readPage(source: ImportSource): PartialImport | null {
  const blocks = blocksOf(source);
  const sections = sectionsIn(blocks, source);
  const inSections = new Set(sections.flatMap(({ lines }) => lines));
  const [tables, code] = [readTables(blocks, inSections, source), readCodeBlocks(blocks, source)];
  const hasBlocks = tables.parts.length > 0 || code.parts.some(({ design }) => hasItems(design));
  const prose = hasBlocks ? null : proseOf(blocks, inSections, source);
  const others = [...tables.parts, ...code.parts, ...(prose ? [prose] : [])];
  const designs = others.map(({ design }) => design);
  const parts = [...others, importSections(sections, designs, source)];
  if (!parts.some(({ lines }) => lines?.length)) return null;

  const read = joinParts(parts, source.name, 'Another part of the page');
  const taken = new Set([...tables.taken, ...code.taken, ...inSections]);
  return {
    ...read,
    kind: hasBlocks && blocks.some(({ is }) => is === 'code') ? `Page: ${read.kind}` : read.kind,
    remarks: [
      ...read.remarks,
      ...code.others.filter(({ line }) => !taken.has(line)).flatMap(missedIn),
      ...missingAssets(assetsNamedOnPage(blocks, source), read),
      ...unnamedLines(source.text, read.lines ?? [], [...taken]),
    ],
  };
}

/**
 * Reads the tables outside the code blocks and the sections. Their rows are split by the importer of tables, because
 * people paste tables that Markdown would not accept.
 */
function readTables(blocks: readonly Block[], inSections: ReadonlySet<number>, source: ImportSource): PageParts {
  const inCode = new Set(blocks.filter((block) => block.is === 'code' && block.isFenced).flatMap(linesOfBlock));
  const isOther = (text: string, line: number): boolean =>
    inCode.has(line) || (inSections.has(line) && text.includes('|'));
  const page = source.text
    .split('\n')
    .map((text, at) => (isOther(text, at + 1) ? '' : text))
    .join('\n');
  const read =
    markdownTables(page).length > 0 && importTables(new ImportSource(page, source.name, source.only, source.columns));
  if (!read || !('design' in read)) return { parts: [], taken: [] };
  return {
    parts: [{ ...read, remarks: read.remarks?.filter(({ code }) => code !== 'unread-lines') ?? [] }],
    // The introduction can enclose a code block.
    taken: linesOfTables(page).filter((line) => !inCode.has(line)),
  };
}

/** What a page from which nothing was taken says about streams and consumers. */
export function missedOnPage(source: ImportSource): Remark[] {
  const blocks = blocksOf(source);
  return [
    ...blocks.flatMap(missedIn),
    ...missingAssets(assetsNamedOnPage(blocks, source), { design: emptyDesign('') }),
  ];
}

/** A script or a list has lines that look like headings, so a page needs a fence or further markup. */
export function isPage(source: ImportSource): boolean {
  const { text, documents } = source;
  if (text.startsWith('#!') || isProgram(source)) return false;
  // Headings with lists of settings below them are YAML too.
  if (typeof documents[0] === 'object')
    return (
      Array.isArray(documents[0]) &&
      /^#{1,6} .*\n+- \p{Lu}/mu.test(text) &&
      sectionsIn(blocksOf(source), source).length > 0
    );
  const fences = text.match(/^[\s>]{0,99}(?:[-*+] |\d+[.)] )?(?:```|~~~)/gm) ?? [];
  const hasSentences = /^#{1,6} .*\n\n/m.test(text) && /^\p{Lu}\p{Ll}* .*[.:]$/mu.test(text);
  return fences.length > 1 || (!isSurelyScript(source) && (isMarkdown(source) || hasSentences));
}
