import { Found } from '../../found.ts';
import type { ImportFormat } from '../../imported-design.ts';
import { assumedHeadings, underSubjects } from '../../remarks/name-places.ts';
import { reason, remark, type Remark } from '../../remarks/remark.ts';
import { saysSubjects } from '../table/column-titles.ts';
import { BEFORE_ITEM, doubtsOfItems, withoutMarks, withoutSeparator } from './list-line.ts';

/** Matches the branch lines that programs such as `tree` draw: `├── created`. */
const DRAWN = /^[\s│┃|]*(?:[├└╰┣┗+`\\][─━-]+|\|[-_]+(?= ?[\w{<*>$]))\s*/;
/** Matches a name that looks like a whole subject, or like a heading, rather than like a token. */
const WHOLE_OR_HEADING = /\w\.[\w*>-]+$|^\p{Lu}|^(?:subjects|topics|root)$/u;

interface TreeLine {
  line: number;
  /** The column of the name in its line, in characters. */
  column: number;
  name: string;
  /** The rest of the line, after the name. */
  words: string;
  /** Whether other names are nested below it, so that it is no subject itself. */
  isBranch?: boolean;
  /** A name above it that can also be a heading, or a subject of its own. */
  doubtfulParent?: string | undefined;
  /** Whether it is indented less than the name before it of the same branch, which may then lack a parent. */
  isUneven?: boolean;
}

/**
 * Imports subjects that are written as a tree. Three layouts are supported: indentation, drawn branch lines (`├──`),
 * and lines that have blanks in place of the prefix that they share with the line above.
 */
export const importSubjectTree: ImportFormat = (source) => {
  // A title such as `Subjects:` and the fences of a code block are no part of the tree.
  const lines = source.text.split('\n').map((line) => (line.startsWith('```') || isTitle(line) ? '' : line));
  // YAML joins nested bullets to one text.
  const isOutline =
    lines.every((line) => /^\s*(?:- [^:]+|#.*)?$/.test(line)) && lines.some((line) => /^\s*- /.test(line));
  const isData =
    !isOutline &&
    typeof source.documents[0] === 'object' &&
    lines.some((line) => /:(?:\s|$)|^\s*(?:- |[[{])/.test(line));
  if (isData && !DRAWN.test(source.text)) return null;
  if (lines.some((line) => line.startsWith('|')) && !lines.some((line) => DRAWN.test(line))) return null;
  const isDrawn = lines.filter((line) => DRAWN.test(line)).length > 1 || /^\s*└─+ ?\w/m.test(source.text);
  const isContinued = lines.some((line) => /^\s+[/.][\w[{<+#*]/.test(line));
  if (!isDrawn && !isContinued && !lines.some((line) => /^(?:\t| {2,})\S/.test(line))) return null;
  const read = isDrawn ? drawnTree(lines) : isContinued ? continuedTree(lines) : indentedTree(lines);
  if (read === null) return null;
  if ('offset' in read) return read;
  const found = new Found();
  const isSaid = underSubjects(source.text, source.name);
  for (const { line, name, words, isBranch } of read) {
    // In a tree where each line continues the name in the line above, a single word is a setting or a heading and not a
    // subject, so leave it out.
    if (isBranch) found.leftOut(`${name} ${words}`, line, reason('tree-branch'));
    else if (isContinued && !isDrawn && !/[/.]/.test(name)) found.leftOut(name, line, reason('tree-single-token'));
    else found.listed(name, line, words);
    if (!isSaid(line)) found.guessed();
  }
  if (found.subjects.length === 0) return null;
  found.remarks.push(...assumedHeadings(found.lines), ...doubtsOfItems(found.lines, source));
  for (const [parent, [first]] of Map.groupBy(read, ({ doubtfulParent }) => doubtfulParent))
    if (parent !== undefined && first)
      found.remarks.push(remark('tree-parent', first.line, { parent, name: first.name }));
  const uneven = read.find(({ isUneven }) => isUneven);
  if (uneven) found.remarks.push(remark('tree-uneven', uneven.line));
  found.remarks.push(...skippedBranches(lines));
  const tabbed = lines.findIndex((line) => /^ *\t\s*\S/.test(line));
  if (!isContinued && tabbed >= 0 && lines.some((line) => /^\t* +\S/.test(line)))
    found.remarks.push(remark('tree-tabs-and-spaces', tabbed + 1));
  const own = isDrawn ? drawnLines(lines) : null;
  found.addUnnamedLines(
    source.text,
    lines.flatMap((text, at) =>
      lineOf(text, at + 1) === null || /^\s*#/.test(text) || own?.has(at) === false ? [] : [at + 1],
    ),
  );
  return found.imported('Tree of subjects', source.name);
};

/** Reports each line without a name, such as `...` or a comment, if the next line is nested below it. */
function skippedBranches(lines: readonly string[]): Remark[] {
  return lines.flatMap((text, at) => {
    const column = DRAWN.exec(text)?.[0].length ?? text.search(/[^\s│┃|]/);
    const isBranch =
      column > 0 && lineOf(text, at + 1) === null && (lineOf(lines[at + 1] ?? '', 0)?.column ?? 0) > column;
    return isBranch ? remark('tree-nameless-branch', at + 1) : [];
  });
}

/** Whether a line is a title such as `Subjects:` or `NATS subject tree`. */
function isTitle(line: string): boolean {
  if (/^[A-Z]\w*(?: \w+)+:\s*$|^(?:Events|Messages|Channels):\s*$/.test(line)) return true;
  return /^\S.*:\s*$|^[A-Z](?:[a-z]|\w* \w)/.test(line) && saysSubjects(line.replace(/ (?:tree|hierarchy)\b/i, ''));
}

function lineOf(text: string, line: number): TreeLine | null {
  const start = DRAWN.exec(text)?.[0] ?? BEFORE_ITEM.exec(text)?.[0] ?? '';
  const rest = withoutMarks(text.slice(start.length));
  // A placeholder in brackets can have blanks.
  const name = /^(?:\[[^\]]*\]|<[^>]*>|\{[^}]*\}|[^\s[<{])+/.exec(rest)?.[0] ?? '';
  if (name === '' || /^(?:#\s|\/\/)/.test(rest) || /^[.…]+$/.test(name)) return null;
  const words = withoutSeparator(rest.slice(name.length)).replace(/^\(\s*([^()]*)\)$/, '$1');
  // The numbers of a list can differ in their width.
  const column = /\w/.test(start) ? text.search(/\S/) + 2 : start.length;
  return { line, column, name: name.replace(/:$/, ''), words };
}

/** Nests the lines by the columns of their names. Returns the leaves, and the branches that have words after them. */
function nested(lines: readonly TreeLine[]): TreeLine[] {
  const open: (TreeLine & { isDoubtfulPrefix: boolean })[] = [];
  return lines.flatMap((line, at) => {
    let sibling: TreeLine | undefined;
    while ((open.at(-1)?.column ?? -1) >= line.column) sibling = open.pop();
    const above = (open.at(-1)?.name ?? '').replace(/[/.]+$/, '');
    const own = line.name.replace(/^[/.]+/, '');
    // A line can have its whole name, as when a list is only grouped.
    const isWhole = above === '' || own.startsWith(`${above}.`) || own.startsWith(`${above}/`);
    const parent = open.at(-1);
    const isDoubtful =
      parent !== undefined && (isWhole ? /\w[./]\w/.test(above) : parent.isDoubtfulPrefix || /\w\.[\w*>{]/.test(own));
    const whole = {
      ...line,
      isUneven: (sibling?.column ?? 0) > line.column + 1 || (sibling === undefined && parent?.isUneven === true),
      doubtfulParent: isDoubtful ? above : parent?.doubtfulParent,
      name: isWhole ? own : `${above}${`${above}${line.name}`.includes('/') ? '/' : '.'}${own}`,
    };
    open.push({ ...whole, isDoubtfulPrefix: WHOLE_OR_HEADING.test(line.name) });
    const next = lines[at + 1];
    const isBranch = next !== undefined && next.column > line.column;
    return isBranch && line.words === '' ? [] : [{ ...whole, isBranch }];
  });
}

/** The indexes of the lines that belong to drawn trees: the branches, and the root above each tree. */
function drawnLines(lines: readonly string[]): Set<number> {
  const first = lines.findIndex((line) => DRAWN.test(line));
  const indentOf = (text = ''): number => text.search(/\S/);
  const isRoot = (text: string, at: number): boolean =>
    /^\s*[\w$/{<[]/.test(text) &&
    indentOf(text) <= indentOf(lines[first - 1]?.trim() ? lines[first - 1] : lines[first]) &&
    DRAWN.test((/^[\s│┃|]*$/.test(lines[at + 1] ?? '') ? lines[at + 2] : lines[at + 1]) ?? '');
  return new Set(lines.flatMap((text, at) => (DRAWN.test(text) || at === first - 1 || isRoot(text, at) ? [at] : [])));
}

function drawnTree(lines: readonly string[]): TreeLine[] {
  const own = drawnLines(lines);
  const read = lines.flatMap((text, at): TreeLine[] => {
    if (!own.has(at)) return [];
    const line = lineOf(text, at + 1);
    return line === null ? [] : [{ ...line, column: DRAWN.test(text) ? line.column : 0 }];
  });
  return nested(read);
}

/** Reads a tree that is nested by indentation. Returns `null` if the lines are not a tree of names. */
function indentedTree(lines: readonly string[]): TreeLine[] | null {
  const read: TreeLine[] = [];
  for (const [at, text] of lines.entries()) {
    if (/^\s*(?:#.*|\/\/.*)?$/.test(text)) continue;
    const line = lineOf(text.replaceAll('\t', '    '), at + 1);
    // Reject prose and code, which have sentences and punctuation.
    if (
      line === null ||
      /[;()="',]|:\S/.test(line.name) ||
      (line.words !== '' && !/\s[-–—#=>:(]|\t|^\S+: \w+ \w/.test(text.replace(/^\s*- /, '')))
    )
      return null;
    read.push(line);
  }
  const tree = nested(read);
  const leaves = tree.filter(({ isBranch }) => !isBranch);
  return leaves.length < 2 || leaves.every((line) => !/[./]/.test(line.name)) ? null : tree;
}

const TABS = [4, 8, 2, 3];

/**
 * Reads a tree in which a line has blanks in place of the prefix that it shares with the line above. Such a line starts
 * with `.` or `/`, directly below the separator where the two names diverge. Tries several tab widths, and uses the
 * first one at which all lines align.
 */
function continuedTree(lines: readonly string[]): TreeLine[] | { offset: number; text: string } | null {
  for (const width of TABS) {
    const read = aligned(lines, width);
    if (read !== null) return read;
  }
  const plain = lines.flatMap((text, at) => lineOf(text.replaceAll('\t', '    '), at + 1) ?? []);
  if (plain.some((line) => /[;()="'`,*]/.test(line.name))) return null;
  // If each line has a single token, the indentation alone decides the nesting.
  if (plain.every((line) => !/[./]/.test(line.name.replace(/^[./]|[./]$/g, '')))) return nested(plain);
  const at = lines.findIndex((line) => /^\s+[/.]/.test(line));
  const offset = lines.slice(0, at).join('\n').length + 1;
  return { offset, text: 'Jetlab cannot tell which line this one continues. Write the names in full' };
}

function aligned(lines: readonly string[], width: number): TreeLine[] | null {
  const found: TreeLine[] = [];
  let above = '';
  for (const [at, text] of lines.entries()) {
    const plain = withoutTabs(text, width);
    const line = lineOf(plain, at + 1);
    if (line === null) continue;
    // Reject code, which has punctuation and comments.
    if (/[;()="'`,*]|^\/\*/.test(line.name)) return null;
    const isNext = /^[/.]/.test(line.name) && line.column > 0;
    if (isNext && !/[/.]/.test(above.charAt(line.column)) && above.length !== line.column) return null;
    above = isNext ? above.slice(0, line.column) + line.name : line.name;
    found.push({ ...line, name: above });
  }
  return found;
}

function withoutTabs(text: string, width: number): string {
  let out = '';
  for (const letter of text) out += letter === '\t' ? ' '.repeat(width - (out.length % width)) : letter;
  return out;
}
