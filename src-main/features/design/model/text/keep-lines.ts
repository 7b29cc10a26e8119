import { DESIGN_LISTS, type Design, type DesignList } from '../document.ts';
import { COMMENT_KEY } from './comments.ts';
import { parseDesign, type ParsedDesign } from './parse.ts';
import { patchYaml } from './patch-yaml.ts';
import { fieldLines, itemInFile, printDesign, settingInFile } from './print.ts';

/** The text of a design file, together with the design that was parsed from it. */
export interface DesignText extends Pick<ParsedDesign, 'locate'> {
  text: string;
  design: Design;
}

/** A text with more characters than this is assumed to be generated, so its formatting is not preserved. */
const MAX_COUNT = 300_000;

/**
 * Prints a design that was changed since it was read. Reuses the original lines of all unchanged parts, with their
 * comments and formatting, so that a diff shows only the change.
 */
export function printChanged(from: DesignText, design: Design): string {
  if (design === from.design) return from.text;
  const printed = printDesign(design);
  if (from.text.length > MAX_COUNT || printDesign(from.design) === from.text) return printed;
  // Compare without comments, because an edit that removes a line also removes its comment.
  const wanted = printDesign(withoutComments(design));
  const isSame = (text: string): boolean => {
    const again = parseDesign(text).design;
    return again !== null && printDesign(withoutComments(again)) === wanted;
  };
  return [true, false].map((isPatched) => keepLines(from, design, isPatched)).find(isSame) ?? printed;
}

function withoutComments({ [COMMENT_KEY]: _comments, ...design }: Design): Design {
  const plain = DESIGN_LISTS.map((list) => [
    list,
    (design[list] as Item[]).map(({ [COMMENT_KEY]: _comment, ...item }) => item),
  ]);
  return { ...design, ...(Object.fromEntries(plain) as object) } as Design;
}

interface Section {
  key: string;
  lines: string[];
}

/**
 * Prints a design, and reuses the original lines of its unchanged parts.
 *
 * @param isPatched whether a changed item also keeps its formatting, if only its values differ
 */
function keepLines(from: DesignText, design: Design, isPatched: boolean): string {
  const lines = from.text.split('\n');
  const heads = lines.flatMap((line, at) => {
    const key = /^(["']?)([^\s"'#-][^"':]*)\1\s*:/.exec(line)?.[2];
    return key === undefined ? [] : [{ key, at }];
  });
  const starts = heads.map(({ at }) => leadOf(lines, at));
  const end = leadOf(lines, lines.length);
  const sections = heads.flatMap(({ key, at }, i): Section[] => {
    const own = { start: starts[i] ?? 0, head: at, end: starts[i + 1] ?? end };
    const value = design[key];
    if (value === from.design[key]) return [{ key, lines: lines.slice(own.start, own.end) }];
    if (value === undefined || (Array.isArray(value) && value.length === 0)) return [];
    const items = isList(key) ? itemLines(from, design, key, lines, own, isPatched) : null;
    const patched = isPatched
      ? patchYaml(lines.slice(own.head, own.end), inFile(key, from.design[key]), inFile(key, value))
      : null;
    return [{ key, lines: [...lines.slice(own.start, own.head), ...(items ?? patched ?? fieldLines(key, value))] }];
  });
  for (const [key, value] of Object.entries(design)) {
    const isEmpty = value === undefined || (Array.isArray(value) && value.length === 0);
    if (value === from.design[key] || isEmpty || heads.some((head) => head.key === key)) continue;
    const later = sections.findIndex((section) => indexOf(section.key) > indexOf(key));
    const added = [...(isList(key) ? [''] : []), ...fieldLines(key, value)];
    sections.splice(later < 0 ? sections.length : later, 0, { key, lines: added });
  }
  return [
    ...(heads.length === 0 ? [] : lines.slice(0, starts[0])),
    ...sections.flatMap((section) => section.lines),
    ...lines.slice(end),
  ].join('\n');
}

/**
 * Returns the lines to print for a top-level list: its key, then its items. `null` if the original items are not on
 * separate lines.
 */
function itemLines(
  from: DesignText,
  design: Design,
  list: DesignList,
  lines: readonly string[],
  own: { head: number; end: number },
  isPatched: boolean,
): string[] | null {
  const before: readonly unknown[] = from.design[list];
  const dashes = before.map((_, at) => from.locate([list, at]).line - 1);
  if (dashes.length === 0 || dashes.some((at) => !/^ *- /.test(lines[at] ?? ''))) return null;
  const starts = dashes.map((at) => leadOf(lines, at));
  const indent = ' '.repeat((lines[dashes[0] ?? 0] ?? '').indexOf('-'));
  const blockOf = (at: number): string[] => lines.slice(starts[at], starts[at + 1] ?? own.end);
  const indexes = new Map(before.map((item, at) => [item, at]));
  const after: readonly unknown[] = design[list];
  const kept = new Set(after);
  const names = new Map(before.map((item, at) => [nameOf(item), kept.has(item) ? undefined : at]));
  const items = after.flatMap((item, at): string[] => {
    const oldIndex = indexes.get(item);
    if (oldIndex !== undefined) return blockOf(oldIndex);
    // Match a changed item with its earlier version by name, or else by index.
    const former =
      names.get(nameOf(item)) ?? (after.length === before.length && !kept.has(before[at]) ? at : undefined);
    const patched = isPatched && former !== undefined ? patchedItem(list, blockOf(former), before[former], item) : null;
    return (
      patched ??
      fieldLines(list, [item])
        .slice(1)
        .map((line) => (line === '' ? '' : indent + line.slice(2)))
    );
  });
  return [...lines.slice(own.head, starts[0]), ...items];
}

/**
 * Edits the original lines of a changed list item so that they have its new values. Returns `null` if the item must be
 * printed from scratch.
 */
function patchedItem(list: DesignList, lines: readonly string[], before: unknown, after: unknown): string[] | null {
  const [old, next] = [before as Item, after as Item];
  return old[COMMENT_KEY] === next[COMMENT_KEY]
    ? patchYaml(lines, itemInFile(list, old), itemInFile(list, next))
    : null;
}

type Item = Record<string, unknown>;

/** Converts a top-level field of the design to the form that it has in the file. */
function inFile(key: string, value: unknown): unknown {
  return isList(key) && Array.isArray(value)
    ? value.map((item) => itemInFile(key, item as Item))
    : settingInFile(key, value);
}

function nameOf(item: unknown): string {
  const { subject, name, stream, durable_name: durable, on } = item as Item;
  return JSON.stringify([subject, name, stream, durable, on]);
}

/** Returns the index of the first of the empty lines and comments that directly precede the line `at`. */
function leadOf(lines: readonly string[], at: number): number {
  let start = at;
  while (start > 0 && /^\s*(?:#.*)?$/.test(lines[start - 1] ?? '')) start -= 1;
  return start;
}

function isList(key: string): key is DesignList {
  return (DESIGN_LISTS as readonly string[]).includes(key);
}

/**
 * Returns the sort position of a top-level key in the file. A key that is not a design list gets -1, so it comes first.
 */
function indexOf(key: string): number {
  return (DESIGN_LISTS as readonly string[]).indexOf(key);
}
