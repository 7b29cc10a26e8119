import type { Comment } from '#basics/yaml/comments.ts';
import { DESIGN_LISTS } from '../document.ts';
import { isHolder } from './written-texts.ts';

/** The key under which an item of a top-level list stores the comments before or inside it. */
export const COMMENT_KEY = '#';

/**
 * Escapes a key from the file that begins with `#` by adding another `#`, so that it cannot collide with the keys that
 * Jetlab adds in memory, such as `COMMENT_KEY`.
 */
function keyInMemory(key: string): string {
  return key.startsWith('#') ? `#${key}` : key;
}

const LISTS: ReadonlySet<string> = new Set(DESIGN_LISTS);

/** Whether a top-level key is one of a design's lists. Jetlab adds comments and its own keys only to those lists. */
function isDesignList(key: string): boolean {
  return LISTS.has(key);
}

/**
 * Applies `keyInMemory` to parsed data, at the top level and in the items of lists, which is where Jetlab adds keys of
 * its own.
 */
export function keysInMemory(value: unknown): unknown {
  if (value === null || typeof value !== 'object' || Array.isArray(value)) return value;
  const renamed = (map: object): object =>
    Object.keys(map).some((key) => key.startsWith('#'))
      ? Object.fromEntries(Object.entries(map).map(([key, inner]) => [keyInMemory(key), inner as unknown]))
      : map;
  for (const [key, list] of Object.entries(value)) {
    if (!Array.isArray(list) || !isDesignList(key)) continue;
    for (const [at, item] of list.entries()) {
      if (item !== null && typeof item === 'object' && !Array.isArray(item)) list[at] = renamed(item as object);
    }
  }
  return renamed(value);
}

/**
 * Puts each comment into the item of a design's list that it is about, or else under its top-level key.
 *
 * @param offsetOf where a key or an item begins in the text
 */
export function addComments(
  design: Record<string, unknown>,
  comments: readonly Comment[],
  end: number,
  offsetOf: (holder: unknown, key: string | number) => number | null,
): void {
  if (comments.length === 0) return;
  const parts = Object.entries(design)
    .flatMap(([key, value]) => [
      { section: key.replace(/^#/, ''), item: null, offset: offsetOf(design, key) ?? 0 },
      ...(Array.isArray(value) && isDesignList(key) ? value : []).map((item: unknown, at) => ({
        section: key,
        item,
        offset: offsetOf(value, at) ?? 0,
      })),
    ])
    .toSorted((a, b) => a.offset - b.offset);
  const texts = new Map<string | object, string[]>();
  let at = 0;
  for (const { text, about } of comments) {
    while ((parts[at + 1]?.offset ?? Infinity) <= about) at += 1;
    const { section = '', item = null } = about === end ? {} : (parts[at] ?? {});
    const owner = isHolder(item) && !Array.isArray(item) ? item : section;
    if (texts.get(owner)?.push(text) === undefined) texts.set(owner, [text]);
  }
  const sections: [string, string][] = [];
  for (const [owner, lines] of texts) {
    const comment = lines.join('\n');
    if (typeof owner === 'string') sections.push([owner, comment]);
    else if (comment !== '') Reflect.set(owner, COMMENT_KEY, comment);
  }
  if (sections.length > 0) design[COMMENT_KEY] = Object.fromEntries(sections);
}
