import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { applyChange } from '#features/design/model/edit/change.ts';
import type { ImportFormat, PartialImport, ReadLine } from '../../imported-design.ts';
import { mergeImport } from '../../merge/merge-import.ts';
import { allLines } from '../../remarks/all-lines.ts';
import { withMovedLines } from '../../remarks/format-lines.ts';
import { takenTags } from '../../remarks/open-variables.ts';
import { leftOut, type Remark } from '../../remarks/remark.ts';
import { withoutTwins } from '../../remarks/twins.ts';
import { unnamedLines } from '../../remarks/unnamed-lines.ts';
import { yamlSlips } from '../../remarks/yaml-slips.ts';
import { repeatedJsonKeys } from '../../source/repeated-keys.ts';
import { ImportSource } from '../../source/source.ts';
import { importStreamsOfBlock } from '../design/project-streams.ts';
import { importConfigs } from '../json-config/configs.ts';
import { importKafka } from '../kafka/kafka.ts';
import { importMosquitto } from '../mosquitto/mosquitto.ts';
import { importNack } from '../nack/nack.ts';
import { importPrintedInfo } from '../printed-info/printed-info.ts';
import { importRabbitMq } from '../rabbitmq/rabbitmq.ts';
import { importServerConf } from '../server-conf/server-conf.ts';
import { importCommands } from '../shell/commands.ts';
import { ASSIGNED, variablesIn } from '../shell/shell-variables.ts';
import { importTables, linesOfTables } from '../table/tables.ts';
import { importTerraform } from '../terraform/terraform.ts';
import { importProse } from './prose.ts';

/**
 * The importers to try on each code block of a page. A block that only lists subject names is left to `importProse`,
 * which treats them as examples.
 */
const IN_BLOCKS: readonly ImportFormat[] = [
  importNack,
  importKafka,
  importRabbitMq,
  importConfigs,
  importStreamsOfBlock,
  importTerraform,
  importServerConf,
  importMosquitto,
  importPrintedInfo,
];
/** The importers of `IN_BLOCKS` are tried only on code blocks that contain one of these words. */
const CONFIGURES =
  /apiVersion|subjects|durable_name|"stream_name"|"num_replicas"|"storage": *"(?:file|memory)"|"mirror": *\{|^\s*streams:|"bindings"|^projects:|resource "|accounts|authorization|mappings|Information for|^(?:topic|pattern) (?:read|write|deny)/im;
/** Matches a line that opens or closes a code block. With further backticks, it is inline code. */
const FENCE = /^\s*(`{3,}(?!.*`)|~{3,})/;
/** Matches a code block inside a block quote. */
const QUOTED_BLOCK = /^> ?(```|~~~).*\n(?:>(?! ?\1).*\n)*> ?\1$/gm;
/** Matches the fence of a diagram or a program, whose lines are no commands. */
const NO_SCRIPT =
  /^\W*(?:mermaid|plantuml|puml|dot|graphviz|d2|go|golang|java|kotlin|rust|csharp|python|typescript|ts|sql|protobuf)\b/i;

/**
 * Imports a Markdown page: its tables, and the commands and configurations in its code blocks. If it has none of these,
 * imports its prose.
 */
export const importPage: ImportFormat = (source) => {
  const lines = source.text.replaceAll(QUOTED_BLOCK, (block) => block.replaceAll(/^> ?/gm, '')).split('\n');
  const blocks = blocksIn(lines);
  if (blocks.length === 0 || typeof source.documents[0] === 'object') return null;
  const isInside = new Set(blocks.flatMap(({ from, to }) => range(from, to)));
  const page = lines.map((line, at) => (isInside.has(at) ? '' : line)).join('\n');
  const parts: PartialImport[] = [];
  const taken: number[] = [];
  const tables = importTables(new ImportSource(page, source.name, source.only, source.columns));
  if (tables !== null && 'design' in tables) {
    parts.push(tables);
    // The introduction can enclose a code block, which `page` has as empty lines.
    taken.push(...linesOfTables(page).filter((line) => !isInside.has(line - 1)));
  }
  for (const { from, to } of blocks) {
    const block = lines.slice(from + 1, to).join('\n');
    if (!CONFIGURES.test(block)) continue;
    const ofBlock = new ImportSource(block, source.name);
    for (const format of IN_BLOCKS) {
      const read = format(ofBlock);
      if (read === null) continue;
      // A block without items still has the reasons for which they were left out.
      if ('design' in read && (hasItems(read.design) || read.lines?.some(({ is }) => is === 'left out'))) {
        const onPage = <T extends { line: number | null }>(entry: T): T => ({
          ...entry,
          line: entry.line === null ? null : entry.line + from + 1,
        });
        const own = [
          ...(read.remarks ?? []),
          ...repeatedJsonKeys(ofBlock),
          ...takenTags(read.design, ofBlock),
          ...yamlSlips(read.design, ofBlock),
        ];
        const remarks = own.map((remark) => withMovedLines(remark, (line) => `${line + from + 1}`));
        if (own.some(isAboutUnread)) remarks.push(leftOut('Jetlab reads only a part of this code block.', 1));
        parts.push({
          ...read,
          lines: allLines(read.design, read.lines ?? [], ofBlock).map(onPage),
          remarks: remarks.map(onPage),
        });
        taken.push(...range(from + 1, to + 1));
      }
      break;
    }
  }
  // Read all code blocks as one script, so that a variable set in one block is known in the next. Drop an `exit` at the
  // end of a block, because a person following the page would still run the next block.
  const isLastExit = (at: number): boolean => /^\W*exit\b/.test(lines[at] ?? '') && FENCE.test(lines[at + 1] ?? '');
  const isOnlyConfig = (from: number, to: number): boolean =>
    taken.includes(from + 1) && !lines.slice(from, to).some((line) => /\b(?:nats|rpk|kafka-topics\S*|cat) /.test(line));
  // People also put commands into a block with the wrong language.
  const isScript = (from: number, to: number): boolean =>
    !(NO_SCRIPT.test(lines[from] ?? '') || isOnlyConfig(from, to) || isDrawing(lines.slice(from + 1, to))) ||
    lines.slice(from, to).some((line) => /^(?:\$ )?(?:nats \w+ \w|\S*kafka-topics|rpk )/.test(line));
  const inScript = new Set(blocks.flatMap(({ from, to }) => (isScript(from, to) ? range(from, to) : [])));
  const script = lines
    .map((line, at) => (inScript.has(at) && !FENCE.test(line) && !isLastExit(at) ? line : ''))
    .join('\n');
  const commands = importCommands(new ImportSource(script, source.name));
  if (commands !== null && 'design' in commands && hasItems(commands.design)) {
    parts.push(commands);
    const used = new Set(variablesIn(script));
    const assigning = script
      .split('\n')
      .flatMap((line, at) => (used.has(ASSIGNED.exec(line)?.[1] ?? '') ? at + 1 : []));
    const made = new Set(commands.lines?.map(({ line }) => line));
    taken.push(
      ...assigning,
      ...blocks.flatMap(({ from, to }) =>
        range(from, to).some((at) => made.has(at + 1)) ? range(from + 1, to + 1) : [],
      ),
    );
  }
  const [first] = parts;
  if (first === undefined) return importProse(source) ?? commands;
  let design = emptyDesign(source.name);
  const conflicts: Remark[] = [];
  for (const part of parts) {
    const { design: own, twins } = withoutTwins(part.design, part.lines ?? []);
    const merge = mergeImport(design, { ...part, design: own }, 'Another part of the page');
    conflicts.push(...twins, ...merge.remarks);
    design = applyChange(design, merge).design;
  }
  const read = parts.flatMap((part): readonly ReadLine[] => part.lines ?? []);
  const remarks = parts.flatMap((part) => part.remarks ?? []).filter((remark) => !isAboutUnread(remark));
  const unnamed = unnamedLines(source.text, read, taken);
  return {
    kind: `Page: ${[...new Set(parts.map((part) => part.kind))].join(', ')}`,
    design,
    remarks: [...remarks, ...conflicts, ...(unnamed === null ? [] : [leftOut(unnamed)])],
    lines: read,
    followed: parts.flatMap((part) => part.followed ?? []),
    ...(first.columns === undefined ? {} : { columns: first.columns }),
  };
};

/** Whether a remark lists the unread lines of one part. The page has one such remark for all its parts. */
function isAboutUnread({ text }: Remark): boolean {
  return text.startsWith('Jetlab took nothing from');
}

/** Whether a code block is a drawing of boxes, and names no command that adds something. */
function isDrawing(block: readonly string[]): boolean {
  const text = block.join('\n');
  return /^\s*[┌╔]/m.test(text) && !/\b(?:add|create)\b|\w=/.test(text);
}

function hasItems({ subjects, streams, consumers, mappings, roles }: Design): boolean {
  return subjects.length + streams.length + consumers.length + mappings.length + roles.length > 0;
}

/** Finds the code blocks, each as the zero-based line numbers of its two fences. */
function blocksIn(lines: readonly string[]): { from: number; to: number }[] {
  const blocks: { from: number; to: number }[] = [];
  let open: { from: number; fence: string } | null = null;
  for (const [at, line] of lines.entries()) {
    const fence = FENCE.exec(line)?.[1];
    if (fence === undefined) continue;
    if (open === null) open = { from: at, fence };
    else if (fence.startsWith(open.fence)) {
      blocks.push({ from: open.from, to: at });
      open = null;
    }
  }
  return blocks;
}

function range(from: number, to: number): number[] {
  return Array.from({ length: to - from + 1 }, (_, at) => from + at);
}
