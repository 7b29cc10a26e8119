/** Describes where the cursor is in a YAML text. The text is still being edited, so it may not be valid YAML. */
export interface CursorContext {
  /**
   * The keys that lead to the cursor, without list indexes. If the cursor is in a value, the path ends with that
   * value's key.
   */
  path: string[];
  isValue: boolean;
  /** The word before the cursor. */
  typed: string;
  /** The keys before the cursor in the same mapping. */
  siblings: string[];
  /** The subject of the request step that the cursor is in, as it is written; empty if it has none. */
  subject: string;
}

/** A mapping that has not ended yet. */
interface Level {
  /** The column in which the mapping's keys begin; `null` for a mapping in braces. */
  column: number | null;
  keys: string[];
  /** Whether the parser is still inside the value of the mapping's last key. */
  isInValue: boolean;
  subject: string;
}

/**
 * Matches one YAML token: a key, a quoted text, a comment, a punctuation mark, or a word. Fields such as `{{id}}`
 * belong to their word.
 */
const TOKEN =
  /["']?([\w$@.-]+)["']?:(?=\s|$)|"(?:[^"\\\n]|\\.)*"?|'[^'\n]*'?|#.*|\n|-(?= )|(?:\{\{[^{}\n]*\}\}|[^\s,{}[\]])+|[,{}[\]]/g;

export function cursorContextAt(text: string, position: number): CursorContext {
  const typed = /[^\s,{}[\]"']*$/.exec(text.slice(Math.max(0, position - 500), position))?.[0] ?? '';
  const before = text.slice(0, position - typed.length).replace(/["']$/, '');
  const line = before.slice(before.lastIndexOf('\n') + 1);
  // If the cursor is at the beginning of a line, append a dummy key, so that walking the text finds the mapping that
  // the cursor belongs to.
  const isKey = /^[\s-]*$/.test(line);
  const levels = walk(isKey ? `${before}-:` : before, () => undefined);
  const last = levels.at(-1);
  const isValue = !isKey && (last?.isInValue ?? false);
  const path = levels.flatMap(({ keys }, i) => (i < levels.length - 1 || isValue ? keys.slice(-1) : []));
  const siblings = last?.keys.slice(0, isKey ? -1 : undefined) ?? [];
  const step = levels[path[0] === 'steps' ? levels.findIndex(({ keys }, i) => i > 0 && keys.length > 0) : 0];
  return { path, isValue, typed, siblings, subject: step?.subject ?? '' };
}

/** Returns every key of a YAML text, each with its parent keys. */
export function keysIn(text: string): { name: string; above: string[] }[] {
  const all: { name: string; above: string[] }[] = [];
  walk(text, (name, levels) => all.push({ name, above: levels.slice(0, -1).flatMap(({ keys }) => keys.slice(-1)) }));
  return all;
}

/**
 * Scans a YAML text, and calls `onKey` for each key. Returns the mappings and lists that are still open at its end, the
 * outermost first.
 */
function walk(text: string, onKey: (name: string, levels: readonly Level[]) => void): Level[] {
  const levels: Level[] = [];
  const open = (column: number | null): number => levels.push({ column, keys: [], isInValue: false, subject: '' });
  const closeBeyond = (column: number): void => {
    while ((levels.at(-1)?.column ?? -1) > column) levels.pop();
  };
  let lineStart = 0;
  for (const { 0: token, 1: key, index } of text.matchAll(TOKEN)) {
    const [column, last] = [index - lineStart, levels.at(-1)];
    if (token === '\n') lineStart = index + 1;
    else if (token === '{' || token === '[') open(null);
    else if (token === '}' || token === ']') {
      if (last?.column === null) levels.pop();
    } else if (token === ',') {
      if (last?.column === null) last.isInValue = false;
    } else if (token === '-') closeBeyond(column);
    else if (key !== undefined) {
      closeBeyond(column);
      if (levels.at(-1)?.column !== null && levels.at(-1)?.column !== column) open(column);
      const level = levels.at(-1);
      level?.keys.push(key);
      if (level) level.isInValue = true;
      onKey(key, levels);
    } else if (last?.keys.at(-1) === 'subject' && last.subject === '')
      last.subject = token.replaceAll(/^["']|["']$/g, '');
  }
  return levels;
}
