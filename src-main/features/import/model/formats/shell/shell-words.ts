/** A logical line of a script. Continued lines and multi-line strings count as one line. */
export interface ScriptLine {
  text: string;
  /** The line number, starting at 1. */
  line: number;
  /** How many continued lines were joined to the first. They leave no line break in `text`. */
  joined?: number;
}

const QUOTED = /'[^']*'|"(?:[^"\\]|\\[^])*"|\\[^]/g;
/** Unescaped backslashes continue a line in sh, backticks in PowerShell, carets in batch files. */
const CONTINUED = /(?:(?<=(?<!\\)(?:\\\\)*)\\|(?:^|\s)[`^])[ \t]*$/;
/** A quoted string with more lines than this counts as an unclosed quote. */
const MAX_QUOTED = 50;

/** Matches a here-document that `cat` only prints, such as the help of a script, or that `:` comments out. */
const PRINTED =
  /^[ \t]*(?:cat|:)[ \t]*(?:>&2[ \t]*)?<<-?[ \t]*['"]?(\w+)['"]?[ \t]*(?:>&2)?\n[^]{0,10000}?^[ \t]*\1$/gm;

/** Matches the assignment of an array at the start of a line, and captures what follows it. */
const ARRAY_FIRST =
  /^(\s*(?:(?:local|readonly|declare(?:\s+-\w+)*)\s+)?\w+=\((?:[^()'"]|'[^']*'|"[^"]*")*\))\s*(?:;|(?=#))([^]*)$/;

/**
 * Splits `A=(1 2); command` into two lines with the same line number, because an array is recognized only on a line of
 * its own.
 */
export function splitAfterArray(whole: ScriptLine): ScriptLine[] {
  const { text, line } = whole;
  const [, array, rest = ''] = ARRAY_FIRST.exec(text) ?? [];
  return array === undefined ? [whole] : [{ text: array, line }, ...splitAfterArray({ text: rest, line })];
}

/** Empties the lines of the here-documents that a script only prints, and of the block comments of PowerShell. */
export function withoutPrinted(text: string): string {
  const emptied = (lines: string): string => lines.replaceAll(/[^\n]/g, '');
  return text.replaceAll(PRINTED, emptied).replaceAll(/^[ \t]*<#(?:(?!<#)[^]){0,10000}?#>/gm, emptied);
}

/** The lines of a script without comments and printed here-documents. */
export function scriptLines(text: string): ScriptLine[] {
  const lines = withoutPrinted(text).split('\n');
  const found: ScriptLine[] = [];
  // Docker skips comments and empty lines inside a continued instruction.
  const isDockerfile = /^FROM \S/m.test(text) && /^(?:RUN|CMD|ENTRYPOINT) /m.test(text);
  for (let at = 0; at < lines.length; at += 1) {
    const line = at + 1;
    let whole = lines[at] ?? '';
    if (/^\s*(?:#|::|rem(?:\s|$))/i.test(whole)) continue;
    for (;;) {
      // A backslash at the end of a comment continues nothing.
      const code = withoutComment(whole);
      const isList = /^\s*(?:\w+=)?\w+=?\($|=\([^)]*$/.test(code);
      if (!(CONTINUED.test(code) || isList) || at + 1 >= lines.length) break;
      const next = lines[(at += 1)] ?? '';
      if (isDockerfile && /^\s*(?:#|$)/.test(next)) continue;
      const blank = continuesWord(code, next) ? '' : ' ';
      // In a pasted session, a continued line begins with the prompt `>`.
      whole = `${code.replace(CONTINUED, '')}${blank}${/^\s*\$ /.test(code) || next.startsWith('> -') ? next.replace(/^> /, '') : next}`;
    }
    const joined = at + 1 - line;
    const end = closingLine(whole, lines, at);
    if (end > at) {
      whole = [whole, ...lines.slice(at + 1, end + 1)].join('\n');
      at = end;
    }
    found.push({ text: whole, line, joined });
  }
  return found;
}

/** Whether a backslash ends a line in the middle of a word. An option on the next line is meant as a new word. */
function continuesWord(line: string, next: string): boolean {
  if (!line.endsWith('\\')) return false;
  return /^[^\s>-]/.test(next) || (/^\s/.test(next) && isOpen(line));
}

/** Removes the comment at the end of a line. A line with an open quote is returned unchanged. */
function withoutComment(line: string): string {
  const unquoted = line.replaceAll(QUOTED, (quoted) => '_'.repeat(quoted.length));
  return line.slice(0, /^[^'"]*?(?=\s#)/.exec(unquoted)?.[0].length);
}

/**
 * The index of the line that closes this line's open quote. Returns `at` if no quote is open, or if it is never closed.
 */
function closingLine(whole: string, lines: readonly string[], at: number): number {
  if (!isOpen(withoutComment(whole))) return at;
  let text = whole;
  for (let end = at + 1; end < Math.min(lines.length, at + MAX_QUOTED); end += 1) {
    text += `\n${lines[end] ?? ''}`;
    if (!isOpen(text)) return end;
  }
  return at;
}

function isOpen(text: string): boolean {
  return /(?:^|[\s=(,])["']/.test(text.replaceAll(QUOTED, ''));
}

/** A chain of commands in a substitution, if none is a tool whose commands Jetlab imports. */
const CHAIN = /(?![^()`\n]*\b(?:nats|rpk|kafka-topics))[^()`\n|;&]*[|;&][^()`\n]*/.source;
/** The parts of a word. Blanks and operators inside one of them do not end the word. */
const WORD_PARTS = [
  // A placeholder of documentation, such as `<stream name>`.
  /(?<!<)<[\w-]+(?: [A-Za-z][\w-]*)+>(?![\w/&])/,
  // A process substitution.
  /[<>]\((?:'[^']*'|"(?:[^"\\]|\\[^])*"|[^()'"]|\([^()]*\))*\)/,
  // Arithmetic, a command substitution, a parameter expansion, and a field of a template.
  /\$\(\([^()]*\)\)/,
  new RegExp(`\\$\\(${CHAIN}\\)|\`(?=\\w)${CHAIN}(?<!\\s)\``),
  /\$\{[#!]?\w(?:[^{}]|\{[^{}]*\}){0,400}\}/,
  /\{\{[^{}\n]{1,200}\}\}/,
  QUOTED,
  /[^\s;|]/,
].map(({ source }) => source);
/** Matches an operator between commands, a comment or a word, each in a group of its own. */
const TOKEN = new RegExp(
  String.raw`(&&|\|\||[;|]|(?<=\s)&(?=\s|$))|(?<=^|\s)(#.*)|((?:${WORD_PARTS.join('|')})+)`,
  'g',
);
/** Matches the operator of a redirection or a here-document. The `>` of `orders.>` counts as a part of its subject. */
const REDIRECTION = /(?:^(?:\d+|[&*]))?(?:<<<|<<-?|<[&>]?|(?<![.=,])>[>&]?)/;
/**
 * Matches the parts of a word in which `<` and `>` are not redirections: quoted text, `${…}`, and placeholders such as
 * `<id>`.
 */
const SHIELDED = new RegExp(String.raw`${QUOTED.source}|\$\{[^{}]*\}|\$\(\(.*\)\)|(?<!<)<[\w -]+>`, 'g');
const BEFORE_COMMAND = /^(?:if|elif|then|else|do|while|until|time|!)$/;
/** What bash passes in place of a process substitution, `<(…)`. */
const PIPE_FILE = '/dev/fd/63';

/** A marker that replaces a literal `$` (in single quotes or after a backslash), so that it starts no variable. */
const PLAIN_DOLLAR = '\uE000';

/** Restores the literal `$` signs in a word from `commandsOf`. Call it after the variables are expanded. */
export function withDollars(word: string): string {
  return word.replaceAll(PLAIN_DOLLAR, '$');
}

/** Splits a line into commands, and each command into words. Removes quotes and file redirections. */
export function commandsOf(text: string): string[][] {
  return quotedCommandsOf(text).map((words) => words.map(withoutQuotes));
}

/** Like `commandsOf`, but the words keep their quotes. */
export function quotedCommandsOf(text: string): string[][] {
  const commands: string[][] = [[]];
  for (const [, end, comment, word] of text.matchAll(TOKEN)) {
    if (comment !== undefined) break;
    if (end === undefined) commands.at(-1)?.push(word ?? '');
    else commands.push([]);
  }
  return commands.map(withoutRedirections);
}

/** Keeps the words that the shell passes as arguments. */
function withoutRedirections(words: readonly string[]): string[] {
  const masked = (word: string): string => word.replaceAll(SHIELDED, (part) => '_'.repeat(part.length));
  let isTarget = false;
  return words.flatMap((written, index) => {
    // Before an option, `>` is meant as the wildcard. `doubtOfOperator` reports it.
    if (written === '>' && words[index + 1]?.startsWith('--')) return written;
    const pipe = masked(written).search(/(?<!\.)[<>]\(.*\)/);
    const word = pipe < 0 ? written : written.slice(0, pipe) + PIPE_FILE;
    const code = masked(word);
    const at = isTarget ? 0 : code.search(REDIRECTION);
    if (at < 0) return word;
    isTarget = /(?:[<>]&?|<<-)$/.test(code.slice(at));
    // A parenthesis after the target closes a subshell.
    const closing = code.includes('(', at) ? '' : (/\)+$/.exec(code)?.[0] ?? '');
    return word.slice(0, at) + closing || [];
  });
}

/**
 * Removes the parentheses of subshells from the quoted words of a command, and counts how many subshells begin before
 * the command and end after it.
 *
 * @param open how many subshells are open already. Any further `)` belongs to something else, such as a `case`
 */
export function withoutSubshells(written: readonly string[], open: number) {
  const words = [...written];
  const at = words.findIndex((word) => !BEFORE_COMMAND.test(word));
  const begins = Number(/^\((?!\()/.test(words[at] ?? ''));
  if (begins > 0) words[at] = words[at]?.slice(1) ?? '';
  const code = words.join(' ').replaceAll(QUOTED, '');
  const ends = Number(open + begins > 0 && code.endsWith(')') && code.split(')').length > code.split('(').length);
  if (ends > 0) words.push(words.pop()?.slice(0, -1) ?? '');
  return { words: words.filter((word) => word !== ''), begins, ends };
}

/** Matches the first word of `NAME=$(nats …)`, and `NAME=$(` at the end of a line. */
const CAPTURE = /^(\w+)=\$(\((?:(?:[\w./-]*\/)?(?:nats|rpk|kafka-topics(?:\.sh)?))?)$/;

/**
 * Rewrites the quoted words of `NAME=$(nats …)` as the subshell `(nats …)`, which runs the same command. `captured` is
 * the variable that gets its output.
 */
export function withoutCapture(written: readonly string[]): { words: readonly string[]; captured?: string } {
  const at = written.findIndex((word) => !BEFORE_COMMAND.test(word));
  const [, captured, start = ''] = CAPTURE.exec(written[at] ?? '') ?? [];
  if (captured === undefined || (start === '(' && at < written.length - 1)) return { words: written };
  // In `A=$(nats …) command`, the subshell ends before the last word.
  if (written.slice(0, -1).some((word) => word.replaceAll(QUOTED, '').includes(')'))) return { words: written };
  return { words: written.with(at, start), captured };
}

/** Matches a word that is the name of a tool whose commands Jetlab imports, also directly after `$(`. */
const TOOL = /(?:^|[/(`])(?:nats|rpk|kafka-topics(?:\.sh)?)$/;

/**
 * Drops the arguments of a tool that runs inside `$(…)` or backticks, as in `A=$(docker exec box nats …)`. The import
 * does not follow such a tool, and its last word would end with the `)`.
 *
 * @param earlier the quoted words of the line's earlier commands, in which the substitution can begin
 */
export function withoutSubstitutedTool(written: readonly string[], earlier: readonly string[]): readonly string[] {
  const at = written.findIndex(
    (word, index) => TOOL.test(word) && endsInSubstitution([...earlier, ...written.slice(0, index + 1)].join(' ')),
  );
  return at < 0 ? written : written.slice(0, at + 1);
}

function endsInSubstitution(text: string): boolean {
  const code = text.replaceAll(QUOTED, '');
  const open: string[] = [];
  for (const [mark] of code.matchAll(/\$?\(|\)/g)) {
    if (mark === ')') open.pop();
    else open.push(mark);
  }
  return open.includes('$(') || code.split('`').length % 2 === 0;
}

/** For each command that `commandsOf` finds in a line, the operator that follows it, such as `&&`. */
export function operatorsIn(text: string): string[] {
  return [...text.matchAll(TOKEN)].flatMap(([, end]) => end ?? []);
}

/** The positions in a line at which a command begins after a `;`. */
export function startsAfterSemicolon(text: string): number[] {
  return [...text.matchAll(TOKEN)].flatMap(({ 1: end, index }) => (end === ';' ? index + 1 : []));
}

/** Where the shell splits the value of an unquoted variable into words. */
export type Splitting = 'at-blanks' | 'never' | 'unknown';

/**
 * Determines how a script's shell splits unquoted variables into words. PowerShell and zsh never split them. If the
 * script sets `IFS`, the separators are unknown.
 */
export function splittingOf(script: string): Splitting {
  if (/^#!.*\bzsh\b|^[ \t]*\$(?:env:)?\w+[ \t]*=/m.test(script)) return 'never';
  return /\bIFS=(?!.*\bread\b)/.test(script) ? 'unknown' : 'at-blanks';
}

/** Marks where quotes began or ended, because that ends the name of a variable. */
const BOUNDARY = '\uE002';
/** Matches a variable that would run into the text after it, as in `"$NAME"_DLQ` and `$A$B`. */
const UNDELIMITED = new RegExp(String.raw`\$([A-Za-z_]\w*)(?=${BOUNDARY}+\w|${BOUNDARY}*\$)`, 'g');

/** Removes the quotes and escapes of a word. A `$` that they protect becomes a marker (see `withDollars`). */
export function withoutQuotes(word: string): string {
  const plain = (text: string): string => text.replaceAll('$', PLAIN_DOLLAR);
  const marked = word.replaceAll(
    /\$?'([^']*)'|"((?:[^"\\]|\\[^])*)"|\\([^A-Za-z0-9])/g,
    (_, single?: string, double?: string, letter?: string) => {
      const text = double?.replaceAll(/\\(["\\$`])/g, (_, escaped: string) => plain(escaped));
      return BOUNDARY + (text ?? plain(single ?? letter ?? '')) + BOUNDARY;
    },
  );
  return marked.replaceAll(UNDELIMITED, '$${$1}').replaceAll(BOUNDARY, '');
}
