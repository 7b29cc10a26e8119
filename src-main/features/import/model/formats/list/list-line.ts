import type { ReadLine } from '../../imported-design.ts';
import { listRemark, type NamedLine, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';

/**
 * Matches what stands before an item of a list or a tree: indentation, bullets, a number or a check box.
 * A `*` or `+` without a name after it is a wildcard.
 */
export const BEFORE_ITEM = /^\s*(?:(?:[*+](?!\s+(?:[#(–—-]|$))|[-•◦▪‣●○–·→]|\d+\.|\(?(?:\d+|[a-z])\)|\[[ xX]\])\s+)*/;

/** Matches a name at the start of an item that is bold, inline code or in typographic quotes. */
const MARKED = /^(?:\*\*`?(?=[\w${<])(\S+?)`?\*\*|`([^`\s]+)`|[“„‘]([^\s”“’]+)[”“’])(?=$|[\s:,;])/;

/** Returns an item without the marks around its name. */
export function withoutMarks(item: string): string {
  return item.replace(MARKED, '$1$2$3');
}

/** Matches one sign between a name and its purpose. Before a digit it is a part of the purpose, as in `-1` or `#1`. */
const SEPARATOR = /^\s*(?::|(?:[-–—=]+>?|>(?!=| ?\d)|[→←]|#+|\/\/+)(?!\d))/;

/** Returns the words after a name without the sign that separates them from it. */
export function withoutSeparator(words: string): string {
  return words.replace(SEPARATOR, '').trim();
}

/** Reports what the lines of a list or a tree leave open: where a name ends, and what a check box means. */
export function doubtsOfItems(entries: readonly ReadLine[], source: ImportSource): Remark[] {
  const namesWhere = (is: (name: string, text: string) => boolean): NamedLine[] =>
    entries
      .filter((entry) => entry.is === 'subject' && is(entry.found, source.textOf(entry.line ?? 0)))
      .map(({ found, line }) => [found, line]);
  const unticked = namesWhere((_, text) => /^\W*\[ \]/.test(text));
  return [...listRemark('listed-until-blank', namesWhere(mayGoOn)), ...listRemark('listed-unticked', unticked)];
}

/** Whether a single blank and a word follow a name. After a subject with dots, several words are its purpose. */
function mayGoOn(name: string, text: string): boolean {
  const own = text.includes(name) ? name : name.replace(/.*[./]/, '');
  const at = text.indexOf(own);
  const rest = at < 0 ? '' : text.slice(at + own.length - 1).trim();
  const isDotted = own.includes('.') && !own.includes('/');
  return /^[\p{L}\p{N}] [\p{L}\p{N}]/u.test(rest) && !(isDotted && rest.split(' ').length > 2);
}
