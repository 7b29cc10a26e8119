import { Found } from '../../found.ts';
import type { ImportFormat } from '../../imported-design.ts';
import { underSubjects } from '../../remarks/name-places.ts';
import { reason, remark } from '../../remarks/remark.ts';
import { isMakefile, otherKind } from '../../source/other-kinds.ts';
import type { ImportSource } from '../../source/source.ts';
import { isFileOrHost } from '../../values/read-name.ts';
import { DEFINITION } from '../shell/definition.ts';
import { plainColumns } from '../table/tables.ts';
import { BEFORE_ITEM } from './list-line.ts';

/** Matches the parts of a page that are not its text: front matter, code blocks and HTML tags with attributes. */
const MARKUP = /(?<![^])---\n[^]*?\n---$|^ *```[^]*?^ *```|<\w+ [^<>]*=[^<>]*>/gm;
/** Matches a line of settings or of a program. */
const NO_PROSE = /^[ \t]*(?:- )?[a-z][\w-]*:(?:\s|$)|[{;]$|\w ?=[^>]|^#!/m;
const ABOUT_SUBJECTS = /\b(?:subjects?|topics?|routing keys?)\b/i;
/** Matches a word that is a name of several tokens, and captures it without the marks around it. */
const NAME = /^(?:\*\*)?[("'`]*([A-Za-z][\w-]+(?:[./](?:[\w-]+|[*>+#]|\{[\w-]+\}|<[\w-]+>))+)[)"'`]*(?:\*\*)?[:,.]?$/;
/** Matches what separates a label from the name after it. */
const AFTER_LABEL = /(?:[:→–—-]\**|[-=]>)$/;

/** Matches a line with a bullet or a label, which a log or a list of files does not have. */
const LISTED = /^\s*(?:[-*+] |\d+[.)] |\**\p{Lu}\p{Ll})/u;
const SAYS_SUBJECT = /\b(?:subject|topic|publish|subscri)\w*[ :*]/i;
const TITLE = /^#|:[\s*]*$|^[\p{L} ]+$/u;

interface Item {
  name: string;
  line: number;
  /** The words of the line that are no names. */
  others: string;
}

/**
 * Imports a list that no other importer reads: one between sentences or other lists, or with a label before each name.
 * All its names are assumed.
 */
export const importLooseList: ImportFormat = (source) => {
  const prose = source.text.replaceAll(MARKUP, (markup) => markup.replaceAll(/.+/g, ''));
  if (NO_PROSE.test(prose) || hasOtherKind(source)) return null;
  const items = likelySubjects(prose, source.name);
  if (items.length === 0) return null;
  const found = new Found();
  const isSaid = underSubjects(source.text, source.name);
  for (const { name, line, others } of items) {
    found.written(name, line, {}, others === '' ? [] : [reason('listed-words', { words: others })]);
    if (isSaid(line)) found.remarks.push(remark('listed-among-words', line, { name }));
    else found.guessed();
  }
  found.addUnnamedLines(source.text);
  return found.imported('List of names', source.name);
};

/** The names below or beside a word such as “subjects”; or all, if the text is mostly a list. */
function likelySubjects(prose: string, fileName: string): Item[] {
  const lines = prose.split('\n');
  // Elsewhere, a name with slashes is more likely a path.
  const isMqtt = /mqtt/i.test(fileName + prose);
  const items = lines.flatMap((text, at) => itemsIn(text, at + 1)).filter(({ name }) => isMqtt || !name.includes('/'));
  const listed = /\bNATS\b/.test(prose) ? items : items.filter(({ line }) => LISTED.test(lines[line - 1] ?? ''));
  if (listed.length > 1 && listed.length * 2 > lines.filter((line) => /^[^#]*\w/.test(line)).length) return items;
  const title = [`# ${fileName}`, ...lines].findIndex((line) => TITLE.test(line) && ABOUT_SUBJECTS.test(line));
  return items.filter(({ line }) => (title >= 0 && line > title) || SAYS_SUBJECT.test(lines[line - 1] ?? ''));
}

/** Whether Jetlab can say why it does not read a text. That helps more than some of its names. */
function hasOtherKind(source: ImportSource): boolean {
  return (
    otherKind(source) !== null || DEFINITION.test(source.text) || isMakefile(source) || plainColumns(source).length > 0
  );
}

/**
 * The names of a line that are at its start, after a label, in parentheses or in inline code. The first one has the
 * line's other words.
 */
function itemsIn(text: string, line: number): Item[] {
  // A single `#` can also begin a comment.
  if (/^\s*(?:#(?!#)|\/\/)/.test(text)) return [];
  const words = text
    .replace(/^(?:#+|>) /, '')
    .replace(BEFORE_ITEM, '')
    .trim()
    .split(/\s+/);
  const names = words.map((word, at) => {
    const name = NAME.exec(word)?.[1];
    const standsOut = at === 0 || /^[(`]/.test(word) || AFTER_LABEL.test(words[at - 1] ?? '');
    return name !== undefined && standsOut && !isFileOrHost(name) ? name : null;
  });
  const others = words.filter((_, at) => names[at] === null).join(' ');
  return names.filter((name) => name !== null).map((name, at) => ({ name, line, others: at === 0 ? others : '' }));
}
