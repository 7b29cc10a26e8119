import { readExpression, type Expression } from './hcl-expressions.ts';
import { HclError, HclScanner, NAME } from './hcl-scanner.ts';

/** A block as it is written, with its expressions not yet evaluated. */
export interface WrittenBlock {
  type: string;
  labels: string[];
  offset: number;
  /** Whether the block has a syntax error. It then lacks what follows the error. */
  isBroken: boolean;
  attributes: Map<string, Expression>;
  blocks: WrittenBlock[];
}

/** Matches a line at which reading goes on after a syntax error. */
const NEXT_BLOCK = /\n[ \t]*(?=(?:resource|module|variable|locals|provider|data|output|terraform)\b[^\n={]*\{)/g;

/**
 * Parses HCL, the language of Terraform, into its blocks. `errorAt` is the offset of the first syntax error, or `null`.
 * After an error, it goes on with the next block.
 *
 * The parsers on npm do not fit: `hcl2json` gives no positions, which the import's report needs for its line numbers,
 * and the grammar of tree-sitter needs a native module or an asynchronous start.
 */
export function parseHcl(text: string): { blocks: WrittenBlock[]; errorAt: number | null } {
  const scanner = new HclScanner(text);
  const file = emptyBlock('', 0);
  let errorAt: number | null = null;
  for (let from = scanner.skip(true); from < text.length; from = scanner.skip(true)) {
    try {
      readEntry(scanner, file);
    } catch (error) {
      if (!(error instanceof HclError)) throw error;
      errorAt ??= scanner.at;
      const last = file.blocks.at(-1);
      if (last?.offset === from) last.isBroken = true;
      // Search from the start of the error's line: if this block lacks a closing bracket, the error is found at the
      // head of the next block.
      NEXT_BLOCK.lastIndex = Math.max(from, text.lastIndexOf('\n', scanner.at));
      scanner.at = NEXT_BLOCK.test(text) ? NEXT_BLOCK.lastIndex : text.length;
    }
  }
  return { blocks: file.blocks, errorAt };
}

function emptyBlock(type: string, offset: number): WrittenBlock {
  return { type, labels: [], offset, isBroken: false, attributes: new Map(), blocks: [] };
}

const LABEL = new RegExp(String.raw`"[^"\n]*"|${NAME.source}`, 'uy');

/** Reads one attribute or block into `outer`. @throws HclError */
function readEntry(scanner: HclScanner, outer: WrittenBlock): void {
  const offset = scanner.at;
  const name = scanner.need(NAME);
  if (scanner.take(/=/y) !== undefined) {
    // Terraform refuses an attribute that is set twice, or outside a block.
    if (outer.attributes.has(name) || outer.type === '') scanner.fail();
    outer.attributes.set(name, readExpression(scanner));
    scanner.need(/\n|(?=\})|$/y);
    return;
  }
  const block = emptyBlock(name, offset);
  for (let label = scanner.take(LABEL); label !== undefined; label = scanner.take(LABEL))
    block.labels.push(label.replaceAll('"', ''));
  // A `resource` with two labels is never nested, so the enclosing block must lack its closing brace.
  if (name === 'resource' && block.labels.length === 2 && outer.type !== '') scanner.fail();
  scanner.need(/\{/y);
  outer.blocks.push(block);
  scanner.nested(() => {
    for (scanner.skip(true); scanner.match(/\}/y) === undefined; scanner.skip(true)) readEntry(scanner, block);
  });
}
