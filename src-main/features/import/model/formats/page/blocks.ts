import type { Nodes, Parent } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import type { ImportSource } from '../../source/source.ts';

interface Position {
  /** Its first and last line. Those of a code block are inside its fences. */
  line: number;
  lastLine: number;
  /** In how many list items it stands. */
  depth: number;
}

/** A line of a heading or a paragraph, without the marks of its lists and quotes. */
export interface TextLine {
  line: number;
  text: string;
  /** Its inline code. */
  codes: string[];
}

/** A block of a Markdown page. */
export type Block = Position &
  (
    | { is: 'code'; language: string; text: string; isFenced: boolean }
    | { is: 'heading'; level: number; lines: TextLine[] }
    | { is: 'paragraph' | 'item'; lines: TextLine[] }
  );

/**
 * Emphasis and links stay text, because `*` and `[id]` are parts of subjects too. So does HTML, because Markdown inside
 * `<details>` is meant to be read.
 */
const DISABLED = [
  'attention',
  'labelStartLink',
  'labelStartImage',
  'labelEnd',
  'autolink',
  'definition',
  'htmlText',
  'htmlFlow',
];

/** Lists and quotes that begin further to the right are not read. Each level takes a call. */
const MAX_INDENT = 400;

const parsed = new WeakMap<ImportSource, Block[]>();

/** The blocks of a page in their order, from its syntax tree. */
export function blocksOf(source: ImportSource): Block[] {
  if (!parsed.has(source))
    parsed.set(
      source,
      blocksIn(fromMarkdown(source.text, { extensions: [{ disable: { null: DISABLED } }] }), source.text, 0),
    );
  return parsed.get(source) ?? [];
}

function blocksIn(parent: Parent, page: string, depth: number): Block[] {
  return parent.children.flatMap((node, at): Block | Block[] => {
    const { start, end } = node.position ?? { start: { line: 0 }, end: { line: 0 } };
    const position = { line: start.line, lastLine: end.line, depth };
    if (node.type === 'code') {
      const isFenced = /^(?:```|~~~)/.test(textOf(node, page));
      const line = start.line + Number(isFenced);
      return {
        is: 'code',
        language: node.lang ?? '',
        text: node.value,
        isFenced,
        line,
        lastLine: line + node.value.split('\n').length - 1,
        depth,
      };
    }
    if (node.type === 'heading') return { is: 'heading', level: node.depth, lines: linesOf(node, page), ...position };
    if (node.type === 'paragraph')
      return {
        is: parent.type === 'listItem' && at === 0 ? 'item' : 'paragraph',
        lines: linesOf(node, page),
        ...position,
      };
    return 'children' in node && (node.position?.start.column ?? 0) < MAX_INDENT
      ? blocksIn(node, page, depth + Number(node.type === 'listItem'))
      : [];
  });
}

function linesOf({ children }: Parent, page: string): TextLine[] {
  const [start, end] = [children[0]?.position?.start, children.at(-1)?.position?.end];
  const codes = Map.groupBy(
    children.filter((node) => node.type === 'inlineCode'),
    ({ position }) => position?.start.line,
  );
  return page
    .slice(start?.offset ?? 0, end?.offset ?? 0)
    .split('\n')
    .map((text, at) => {
      const line = (start?.line ?? 0) + at;
      return {
        line,
        text: at === 0 ? text : text.replace(/^(?:\s*> )*\s*/, ''),
        codes: (codes.get(line) ?? []).map(({ value }) => value),
      };
    });
}

function textOf({ position }: Nodes, page: string): string {
  return page.slice(position?.start.offset, position?.end.offset);
}

/** The numbers of the lines of a block, with its fences. */
export function linesOfBlock(block: Block): number[] {
  const fences = Number(block.is === 'code' && block.isFenced);
  return Array.from({ length: block.lastLine - block.line + 1 + 2 * fences }, (_, at) => block.line - fences + at);
}
