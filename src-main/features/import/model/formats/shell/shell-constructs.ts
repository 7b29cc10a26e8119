import type { Found } from '../../found.ts';
import { formatLines } from '../../remarks/format-lines.ts';
import { assumed, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import type { Command } from './script-command.ts';
import { scriptLines } from './shell-words.ts';
import { withShQuotes } from './windows-syntax.ts';

/** What can change the commands of a script in a way that the reader does not follow. */
const CONSTRUCTS: readonly (readonly [RegExp, string])[] = [
  [/\b(?:declare|local|typeset) +-\w*n\b/, 'a reference to another variable'],
  [/\b(?:declare|local|typeset) +-\w*[ilu]\w* +(\w+)\b[^]{0,5000}?\s\1=/, 'the attributes of a variable'],
  [
    /^[ \t]*(?:export )?(RANDOM|E?UID|GROUPS|SECONDS|LINENO|PPID|_)=[^]{0,5000}?\$\{?\1\b/m,
    'the variables that bash sets itself',
  ],
  [/\b(\w+) ?\(\)[^]{0,5000}?\bsudo \1\s/, 'that sudo cannot call a function'],
  [/^[ \t]*(?:function )?[\w-]+ ?\(\)\s*\(/m, 'the calls and variables of a function whose body is a subshell'],
  [/\bIFS=(?!(?:\$?'[^']*'|"[^"]*"|[^\s;]*) +read\b)/, 'how IFS joins a list or splits a value'],
  [/^[ \t]*(\w+) +=[^]{0,5000}?\$\{?\1\b/m, 'that a shell assigns nothing if a blank stands before ='],
  [
    /^[ \t]*set +(?:-\w*e|-o errexit)[^]{0,5000}?^(?:false|test [^|&\n]+|\[[^|&\n]+\])[ \t]*$/m,
    'that set -e ends the script after a test that fails',
  ],
  [/%\w+:[^%\n]+%|!\w+!/, 'how a batch file changes or delays a variable'],
  [/\bnats .*\$'[^'\n]*\\/, "the escapes in $'…'"],
  [
    /(?<!\|)\|[ \t]*nats \w+ add\b(?!(?:.|\\\n)*--config|.*\|$)|\bnats \w+ add\b(?!.*--config).* < *(?!\/dev\/null)[\w./]+[ \t]*$/m,
    'the input of a nats command',
  ],
  [/\bnats .*\$\$(?![\w{(])/, 'the process id $$'],
  [/^(CMD|ENTRYPOINT) [^]{0,5000}?^\1 /m, 'that only the last such instruction of an image runs'],
];

/** Matches an assignment in PowerShell or a batch file. */
const WINDOWS_ASSIGNMENT = /^[ \t]*(?:\$[\w:]+[ \t]*=|@?set +"?\w+=)/im;
/** Matches the lines of these languages that Jetlab follows: a plain assignment, a print or a tool's call. */
const WINDOWS_PLAIN =
  /^\s*(?:$|\$(?:env:)?\w+\s*=\s*(?:"[^"`(]*"|'[^']*'|\d+)\s*(?:#.*)?$|@?set +"?\w+=[^&|^]*$|@?(?:echo|Write-\w+|nats|rpk)\b[^;&]*$)/i;

const AS_SH =
  'This is PowerShell or a batch file. Jetlab follows its quotes, escapes and plain variables, and reads the rest much as sh does, so values can be wrong or missing. Compare the design with the script.';

/** Whether a script uses more of PowerShell or cmd.exe than continued lines. */
const isForWindows = (text: string): boolean => WINDOWS_ASSIGNMENT.test(text) || withShQuotes(text) !== text;

/** Says that a PowerShell or batch script may be misread, and names the lines that may change its variables. */
export function unfollowedOnWindows({ text }: ImportSource): Remark[] {
  if (!isForWindows(text)) return [];
  const lines = scriptLines(text).flatMap((one) => (WINDOWS_PLAIN.test(one.text) ? [] : one.line));
  const sentence = `In PowerShell and batch files, Jetlab follows only plain assignments. A value can be wrong if it is changed in ${formatLines(new Set(lines))}.`;
  return [assumed(AS_SH), ...(lines.length === 0 ? [] : [assumed(sentence, lines[0])])];
}

/** Returns a remark for each kind of construct in a script that the reader does not follow. */
export function unfollowedConstructs(source: ImportSource): Remark[] {
  const places = [
    ...CONSTRUCTS.map(([pattern, what]) => [source.uncommented.search(pattern), what] as const),
    [changedReadOnly(source.uncommented), 'whether a read-only variable is set again'] as const,
  ];
  return places.flatMap(([at, what]) =>
    at < 0 ? [] : assumed(`Jetlab does not follow ${what}. Compare the design with the script.`, source.lineAt(at)),
  );
}

/** The offset of the first `readonly` of a variable that the script sets in several places or later; else -1. */
function changedReadOnly(script: string): number {
  const sets = Map.groupBy(script.matchAll(/(?<![\w-])\w+(?==)|(?<=\b(?:for|local|unset) )\w+/g), ([name]) => name);
  const changed = [...script.matchAll(/\b(?:readonly|declare +-r) +([^\n;]*)/g)].find(
    ({ 0: whole, 1: rest = '', index }) =>
      rest.split(' ').some((word) => {
        const [first, second] = sets.get(word.replace(/=.*/, '')) ?? [];
        return second !== undefined || (first?.index ?? 0) > index + whole.length;
      }),
  );
  return changed?.index ?? -1;
}

/** Names the lines of an sh script that may be misread, unless the account has a gap there already. */
export function complexLines({ text }: ImportSource, commands: readonly Command[], found: Found): Remark[] {
  if (isForWindows(text)) return [];
  const gaps = [...found.remarks.filter(({ kind }) => kind !== 'changed'), ...found.lines.filter(({ why }) => why)];
  const named = new Set(gaps.map(({ line }) => line));
  const lines = commands.flatMap(({ isComplex, line }) => (isComplex && !named.has(line) ? line : []));
  lines.sort((a, b) => a - b);
  const sentence = `Jetlab does not run the script, and may misread the shell syntax in ${formatLines(new Set(lines))}. Compare the design with the script.`;
  return lines.length === 0 ? [] : [assumed(sentence, lines[0])];
}
