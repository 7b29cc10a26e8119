import { isJetlabError } from '#basics/errors/errors.ts';
import { parseConf, type ConfNode } from '#basics/nats/server-config/parse-conf.ts';
import { fileText } from '#basics/text/file-text.ts';
import type { GivenFile } from '../../files/given-file.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import { includedName } from './conf-reader.ts';

/** A part of a server configuration, from the file itself or from one that it includes. */
export interface IncludedText {
  path: string;
  text: string;
  /** The number of lines that precede this part in its file. */
  from: number;
}

interface Include {
  name: string;
  start: number;
  end: number;
}

/** Matches the files that are searched for includes. An included file can have any name. */
const CONF_NAME = /\.(?:conf|cfg|config|txt|inc)$|\/[^.]*$|^[^.]*$/;
const MAX_LEVELS = 10;

/**
 * Returns the files of a folder, except those that a nats-server configuration names in an `include`. Such a file
 * is not imported on its own, but as part of that configuration.
 *
 * @param included an output: for each configuration with includes, its path is mapped to its parts in reading order
 */
export function withoutIncluded(files: readonly GivenFile[], included: Map<string, IncludedText[]>): GivenFile[] {
  const contents = new Map(files.map(({ path, bytes }) => [path, bytes]));
  const textOf = (path: string): string | null => {
    const bytes = contents.get(path) ?? null;
    try {
      return bytes === null ? null : fileText(path, bytes).replaceAll(/\r\n?/g, '\n');
    } catch (error) {
      if (!isJetlabError(error, 'file-not-text')) throw error;
      return null;
    }
  };
  const taken = new Set<string>();
  const partsOf = (path: string, text: string, outer: readonly string[]): IncludedText[] => {
    const chain = [...outer, path];
    const partAt = (start: number, end?: number): IncludedText => ({
      path,
      text: text.slice(start, end),
      from: text.slice(0, start).split('\n').length - 1,
    });
    const parts: IncludedText[] = [];
    let at = 0;
    for (const { name, start, end } of outer.length > MAX_LEVELS ? [] : includesOf(text)) {
      const target = includedPath(path, name);
      const inner = target === null || chain.includes(target) ? null : textOf(target);
      if (target === null || inner === null) continue;
      taken.add(target);
      parts.push(partAt(at, start), ...partsOf(target, withoutOuterBraces(inner), chain));
      at = end;
    }
    return [...parts, partAt(at)];
  };
  for (const { path } of files.filter((file) => CONF_NAME.test(file.path))) {
    // Of files that include each other, the first must stay.
    if (taken.has(path)) continue;
    const parts = partsOf(path, textOf(path) ?? '', []);
    if (parts.length > 1) included.set(path, parts);
  }
  return files.filter(({ path }) => !taken.has(path));
}

/** The files that a server configuration includes. */
export function includesIn(text: string): string[] {
  return includesOf(text).map(({ name }) => name);
}

/** The includes of a configuration in reading order, with their positions. A text with a syntax error has none. */
function includesOf(text: string): Include[] {
  const within = (node: ConfNode): Include[] => {
    if (node.kind === 'list') return node.items.flatMap(within);
    if (node.kind !== 'map') return [];
    return node.entries.flatMap((entry) => {
      const name = includedName(text, entry);
      return name === null ? within(entry.value) : [{ name, start: entry.start, end: entry.value.end }];
    });
  };
  const file = /include/i.test(text) ? parseConf(text) : null;
  return file === null || 'offset' in file ? [] : within(file);
}

/**
 * Replaces the optional braces around a whole file with spaces, so that its options can be inserted into another file.
 */
function withoutOuterBraces(text: string): string {
  const file = parseConf(text);
  if ('offset' in file) return text;
  const [start, end] = [file.entries[0]?.start ?? 0, file.entries.at(-1)?.value.end ?? 0];
  const blank = (part: string): string => part.replaceAll(/[{}]/g, ' ');
  return blank(text.slice(0, start)) + text.slice(start, end) + blank(text.slice(end));
}

/**
 * Returns the path of an included file; `null` if it is outside the imported folder. The server resolves the name
 * relative to the including file's folder, even if the name begins with a slash.
 */
export function includedPath(from: string, name: string): string | null {
  // No file has this name, so a path that leaves the folder cannot come back into it.
  const root = '\0/';
  const path = resolved(root + from, `./${name}`);
  return path.startsWith(root) ? path.slice(root.length) : null;
}

/** Resolves an include path: `./accounts.conf` in `shop/server.conf` is `shop/accounts.conf`. */
export function resolved(from: string, name: string): string {
  const parts = name.startsWith('/') ? [] : from.split('/').slice(0, -1);
  for (const part of name.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  return parts.join('/');
}

/**
 * Returns a remark for each included file that uses a variable from outside itself and its own includes. The server
 * would not resolve it, because it parses each included file separately.
 */
export function crossFileVariableRemarks(parts: readonly IncludedText[]): Remark[] {
  const own = Map.groupBy(parts, ({ path }) => path);
  const setIn = (texts: readonly IncludedText[], name: string): boolean =>
    texts.some(({ text }) => new RegExp(`^\\s*["']?${name}["']?\\s*[:=]`, 'm').test(text));
  return [...own].slice(1).flatMap(([path, texts]) => {
    const text = texts.map((text) => text.text).join('\n');
    const used = new Set([...text.matchAll(/(?<=[\s:=,[{])\$([A-Za-z_]\w*)(?![\w.])/g)].map(([, name = '']) => name));
    // The files that it includes stand between its first part and its last.
    const isOwn = (part: IncludedText): boolean => part.path === path;
    const inside = parts.slice(parts.findIndex(isOwn), parts.findLastIndex(isOwn) + 1);
    const lent = [...used].filter((name) => !setIn(inside, name) && setIn(parts, name));
    return lent.length === 0 ? [] : remark('conf-lent-variable', null, { path, names: lent.map((name) => `$${name}`) });
  });
}
