import { isJetlabError } from '#domain/errors.ts';
import { fileText, type Decoder } from '#domain/text/file-text.ts';
import type { GivenFile } from './given-file.ts';

/** A part of a server configuration, from the file itself or from one that it includes. */
export interface IncludedText {
  path: string;
  text: string;
  /** The number of lines that precede this part in its file. */
  from: number;
}

const INCLUDE = /^[ \t]*include[ \t]*[=:]?[ \t]*["']?([^\s"';]+)["']?[ \t]*;?[ \t]*$/;
const MAX_LEVELS = 10;

/**
 * Returns the files of a folder, except those that a nats-server configuration names in an `include` line. Such a file
 * is not imported on its own, but as part of that configuration.
 *
 * @param included an output: for each configuration with includes, its path is mapped to its parts in reading order
 */
export function withoutIncluded(
  files: readonly GivenFile[],
  included: Map<string, IncludedText[]>,
  Text: Decoder,
): GivenFile[] {
  const texts = new Map<string, string>();
  for (const { path, bytes } of files) {
    if (bytes === null || !/\.(?:conf|cfg|config|txt|inc)$|\/[^.]*$|^[^.]*$/.test(path)) continue;
    try {
      texts.set(path, fileText(path, bytes, Text).replaceAll(/\r\n?/g, '\n'));
    } catch (error) {
      if (!isJetlabError(error, 'file-not-text')) throw error;
    }
  }
  const taken = new Set<string>();
  const partsOf = (path: string, level: number): IncludedText[] => {
    const lines = (texts.get(path) ?? '').split('\n');
    const parts: IncludedText[] = [];
    let from = 0;
    for (const [at, line] of lines.entries()) {
      const name = INCLUDE.exec(line)?.[1];
      const target = name === undefined ? '' : resolved(path, name);
      if (!texts.has(target) || target === path || level > MAX_LEVELS) continue;
      taken.add(target);
      parts.push({ path, text: lines.slice(from, at).join('\n'), from }, ...partsOf(target, level + 1));
      from = at + 1;
    }
    return [...parts, { path, text: lines.slice(from).join('\n'), from }];
  };
  for (const path of texts.keys()) {
    const parts = partsOf(path, 0);
    if (parts.length > 1) included.set(path, parts);
  }
  return files.filter(({ path }) => !taken.has(path));
}

/** The files that a server configuration includes. */
export function includesIn(text: string): string[] {
  return text.split('\n').flatMap((line) => INCLUDE.exec(line)?.[1] ?? []);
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
 * Returns a remark for each included file that uses a variable from another file. The server would not resolve it,
 * because it parses each included file separately.
 */
export function crossFileVariableRemarks(parts: readonly IncludedText[]): string[] {
  const own = Map.groupBy(parts, ({ path }) => path);
  const setIn = (text: string, name: string): boolean => new RegExp(`^\\s*["']?${name}["']?\\s*[:=]`, 'm').test(text);
  return [...own].slice(1).flatMap(([path, texts]) => {
    const text = texts.map((text) => text.text).join('\n');
    const used = new Set([...text.matchAll(/(?<=[\s:=,[{])\$([A-Za-z_]\w*)(?![\w.])/g)].map(([, name = '']) => name));
    const lent = [...used].filter((name) => !setIn(text, name) && parts.some((part) => setIn(part.text, name)));
    return lent.length === 0
      ? []
      : [
          `${path} uses ${lent.map((name) => `$${name}`).join(', ')} from the file that includes it. nats-server 2.15 does not find it there and does not start: set it in ${path} itself.`,
        ];
  });
}
