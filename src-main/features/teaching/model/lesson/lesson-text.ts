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

/** Matches `**bold**`, `` `code` `` or `{{value}}`. A mark that is not closed stays plain text. */
const MARKED = /\*\*([^*\n]+)\*\*|`([^`\n]+)`|\{\{\s*([a-z][a-z0-9-]{0,31})\s*\}\}/g;
/** A row of a table: `| a | b |`. The line below the head has only dashes. */
const ROW = /^\s*\|(.*)\|\s*$/;
const RULE = /^\s*\|[\s|:-]+\|\s*$/;
const ITEM = /^\s*(?:[-*]|(\d{1,2})\.)\s+(.*)$/;

/**
 * Parses the simple markup of lessons. Everything else is plain text: there are no links, pictures or HTML. An empty
 * line ends a paragraph.
 */
export function parseLessonText(text: string): TextBlock[] {
  const blocks: TextBlock[] = [];
  for (const chunk of text.split(/\r?\n\s*\n/)) {
    let open: Lines | null = null;
    for (const line of chunk.split(/\r?\n/).filter((item) => item.trim() !== '')) {
      const next: Lines = continued(open, line) ?? startOf(line);
      if (next !== open && open) blocks.push(blockOf(open));
      open = next;
    }
    if (open) blocks.push(blockOf(open));
  }
  return blocks;
}

/** The lines of one block of text. A list has one line for each item. */
interface Lines {
  kind: 'paragraph' | 'bullets' | 'numbers' | 'table';
  lines: string[];
}

function startOf(line: string): Lines {
  const row = ROW.exec(line);
  if (row) return { kind: 'table', lines: RULE.test(line) ? [] : [row[1] ?? ''] };
  const item = ITEM.exec(line);
  if (!item) return { kind: 'paragraph', lines: [line.trim()] };
  return { kind: item[1] === undefined ? 'bullets' : 'numbers', lines: [item[2] ?? ''] };
}

/** Adds a line to the open block if it belongs there, and returns the block. `null` if the line begins a new block. */
function continued(open: Lines | null, line: string): Lines | null {
  if (open === null) return null;
  const next = startOf(line);
  if (next.kind === open.kind && next.kind !== 'paragraph') open.lines.push(...next.lines);
  else if (next.kind === 'paragraph' && open.kind !== 'table' && (open.kind === 'paragraph' || /^\s/.test(line))) {
    open.lines.push(`${open.lines.pop() ?? ''} ${line.trim()}`);
  } else return null;
  return open;
}

function blockOf({ kind, lines }: Lines): TextBlock {
  if (kind === 'table')
    return { kind, rows: lines.map((row) => row.split('|').map((cell) => parseParts(cell.trim()))) };
  if (kind === 'paragraph') return { kind: 'paragraph', parts: parseParts(lines.join(' ')) };
  return { kind: 'list', ordered: kind === 'numbers', items: lines.map(parseParts) };
}

/** The names of the values in a text, in order. */
export function valuesIn(text: string): string[] {
  return parseLessonText(text)
    .flatMap((block) =>
      block.kind === 'paragraph' ? block.parts : block.kind === 'list' ? block.items.flat() : block.rows.flat(2),
    )
    .flatMap((part) => (part.kind === 'value' ? [part.name] : []));
}

function parseParts(text: string): TextPart[] {
  const parts: TextPart[] = [];
  let from = 0;
  for (const mark of text.matchAll(MARKED)) {
    if (mark.index > from) parts.push({ kind: 'text', text: text.slice(from, mark.index) });
    const [whole, bold, code, name] = mark;
    if (bold !== undefined) parts.push({ kind: 'bold', text: bold });
    else if (code !== undefined) parts.push({ kind: 'code', text: code });
    else if (name !== undefined) parts.push({ kind: 'value', name });
    from = mark.index + whole.length;
  }
  if (from < text.length) parts.push({ kind: 'text', text: text.slice(from) });
  return parts;
}
