import type { RootContent } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { gfmTableFromMarkdown } from 'mdast-util-gfm-table';
import { gfmTable } from 'micromark-extension-gfm-table';

/**
 * One block of a lesson's parsed text: a paragraph, a list or a table. Its parts are plain text, bold text, code or
 * measured values.
 */
export type TextBlock =
  | { kind: 'paragraph'; parts: TextPart[] }
  | { kind: 'list'; ordered: boolean; items: TextPart[][] }
  /** A table. The first row is the header. */
  | { kind: 'table'; rows: TextPart[][][] };
export type TextPart = { kind: 'text' | 'bold' | 'code'; text: string } | { kind: 'value'; name: string };

const VALUE = /\{\{\s*([a-z][a-z0-9-]{0,31})\s*\}\}/;
/** The parts of Markdown that stay plain text. Lessons come from anybody, and their subjects have `>` and `\`. */
const PLAIN = (
  'autolink blockQuote characterEscape characterReference codeFenced codeIndented definition hardBreakEscape ' +
  'headingAtx htmlFlow htmlText labelStartImage labelStartLink setextUnderline thematicBreak'
).split(' ');

/** Parses the Markdown of lessons: paragraphs, lists, tables, bold text and code, and `{{value}}`. */
export function parseLessonText(text: string): TextBlock[] {
  const { children } = fromMarkdown(text, {
    extensions: [gfmTable(), { disable: { null: PLAIN } }],
    mdastExtensions: [gfmTableFromMarkdown()],
  });
  const source = ({ position }: RootContent): string => text.slice(position?.start.offset, position?.end.offset);
  const partsOf = (node: RootContent): TextPart[] => {
    if (node.type === 'inlineCode') return [{ kind: 'code', text: node.value }];
    if (node.type === 'strong' && source(node).startsWith('**'))
      return [{ kind: 'bold', text: oneLine(source(node).slice(2, -2)) }];
    // The stars of two wildcards and the underscores of a name are no emphasis.
    if (node.type === 'emphasis' || node.type === 'strong') {
      const mark = source(node).slice(0, node.type === 'strong' ? 2 : 1);
      return [plain(mark), ...node.children.flatMap(partsOf), plain(mark)];
    }
    if (node.type === 'text') return withValues(oneLine(node.value));
    return 'children' in node ? node.children.flatMap(partsOf) : [plain(' ')];
  };
  return children.map((block): TextBlock => {
    if (block.type === 'table') return { kind: 'table', rows: block.children.map((row) => row.children.map(partsOf)) };
    if (block.type === 'list')
      return { kind: 'list', ordered: block.ordered === true, items: block.children.map(partsOf) };
    return { kind: 'paragraph', parts: partsOf(block) };
  });
}

/** The names of the values in a text, in order. */
export function valuesIn(text: string): string[] {
  // Each start checks all lessons, and most texts have no value.
  if (!VALUE.test(text)) return [];
  return parseLessonText(text)
    .flatMap((block) =>
      block.kind === 'paragraph' ? block.parts : block.kind === 'list' ? block.items.flat() : block.rows.flat(2),
    )
    .flatMap((part) => (part.kind === 'value' ? [part.name] : []));
}

function withValues(text: string): TextPart[] {
  return text
    .split(VALUE)
    .flatMap((piece, at): TextPart[] =>
      at % 2 === 1 ? [{ kind: 'value', name: piece }] : piece === '' ? [] : [plain(piece)],
    );
}

const plain = (text: string): TextPart => ({ kind: 'text', text });
const oneLine = (text: string): string => text.replaceAll(/\s*\n\s*/g, ' ');
