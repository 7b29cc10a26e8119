import type { PartialImport } from '../../imported-design.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import { ImportSource } from '../../source/source.ts';
import { importEmbedded } from '../embedded.ts';
import { definitionIn } from '../shell/definition.ts';
import { importScriptsInYaml, partsOfScripts } from '../shell/script.ts';
import { TOOLS } from '../shell/tools.ts';
import { known } from '../shell/walk/value.ts';
import { walkScripts } from '../shell/walk/walk.ts';
import { createdByProgram } from '../source-code/client-calls.ts';
import { linesOfBlock, type Block } from './blocks.ts';

/** Matches the language of a diagram, a program or data, whose lines are no commands. */
const NO_SCRIPT =
  /^(?:mermaid|plantuml|puml|dot|graphviz|d2|go|golang|java|kotlin|rust|csharp|python|typescript|ts|js|javascript|sql|protobuf|ya?ml|json|toml)$/i;
/** Matches a line that begins with a command of a tool. People put them anywhere, also into a block of another language. */
const COMMAND_LINE = /^(?:\$ )?(?:nats \w+ \w|\S*kafka-topics|rpk )/m;

/** Matches a here-document of a shell, and not one of Terraform. */
const HERE_DOCUMENT = /(?<!= *)<<-? *['"]?\w/;

/** What one way of reading gives of a page. */
export interface PageParts {
  parts: PartialImport[];
  /** The lines that it has used. */
  taken: number[];
}

/**
 * Reads each code block by the importer of its own format. Those with commands are one script, so that a variable of
 * one block is known in the next.
 */
export function readCodeBlocks(blocks: readonly Block[], source: ImportSource): PageParts & { others: Block[] } {
  const configs = new Map<Block, PartialImport>();
  for (const block of blocks) {
    const part = block.is === 'code' && !HERE_DOCUMENT.test(block.text) ? importBlock(block, source) : null;
    if (part !== null) configs.set(block, part);
  }
  const scripts = new Set(blocks.filter((block) => isScript(block, configs.has(block))));
  const walked = walkScripts(Array.from(scripts, (block) => ({ text: known(scriptOf(block)), firstLine: block.line })));
  const ofScripts = partsOfScripts(walked, source);
  const made = new Set(ofScripts.flatMap(({ lines = [] }) => lines.map(({ line }) => line)));
  const used = Array.from(scripts, linesOfBlock).filter((lines) => lines.some((line) => made.has(line)));
  return {
    parts: [...configs.values(), ...ofScripts],
    taken: [...Array.from(configs.keys(), linesOfBlock), ...used].flat(),
    others: blocks.filter((block) => !scripts.has(block) && !configs.has(block)),
  };
}

function importBlock(
  { text, line, language }: Extract<Block, { is: 'code' }>,
  source: ImportSource,
): PartialImport | null {
  const part = importEmbedded(text, line, source.name);
  if (part !== null || !/^(?:ya?ml|json|)$/i.test(language) || (language === '' && COMMAND_LINE.test(text)))
    return part;
  // The lines above keep the numbers of a Compose file or a job.
  const read = TOOLS.test(text)
    ? importScriptsInYaml(new ImportSource('\n'.repeat(line - 1) + text, source.name))
    : null;
  return read !== null && 'design' in read ? read : null;
}

function isScript(block: Block, isConfig: boolean): boolean {
  if (
    COMMAND_LINE.test(scriptOf(block)) &&
    !(isConfig && /^(?:ya?ml|json)$/i.test(block.is === 'code' ? block.language : ''))
  )
    return block.is === 'code' || COMMAND_LINE.test(block.lines[0]?.text ?? '');
  if (block.is !== 'code' || isConfig || NO_SCRIPT.test(block.language) || /^\s*[┌╔]/m.test(block.text)) return false;
  return TOOLS.test(block.text) || /^(?:\$ )?(?:export |set )?\$?\w+ ?=|\(\) *\{|<<-? *['"]?\w/m.test(block.text);
}

function scriptOf(block: Block): string {
  return block.is === 'code' ? block.text : block.lines.map(({ text }) => text).join('\n');
}

/** Names the commands in a sentence, which can as well forbid them, and the calls of a program. */
export function missedIn(block: Block): Remark[] {
  const lines = scriptOf(block)
    .split('\n')
    .map((text, at) => ({ text, line: block.line + at }));
  const commands = lines.flatMap(({ text, line }) => {
    // A command without a name is only mentioned.
    const command = /\bnats\s.*\s--\w/.test(text) || block.is === 'code' ? definitionIn(text) : null;
    return command === null
      ? []
      : remark(block.is === 'code' ? 'unread-definition' : 'command-in-sentence', line, { command });
  });
  return [...commands, ...(block.is === 'code' ? createdByProgram(block.text, block.line) : [])];
}
