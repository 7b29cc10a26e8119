import { listRemark, remark, type NamedLine, type Remark } from '../../remarks/remark.ts';

/** Matches an assignment, parameters or an escaped wildcard of PowerShell, or a command that a backtick continues. */
const POWERSHELL = /^[ \t]*(?:\$[\w:]+[ \t]*=|[Pp]aram ?\(\s*[[$]|nats(?:\.exe)?(?: [^`\n]*)?(?:\.`>| `$)|<#)/m;
/** Matches the same for a batch file, and its usual first line. */
const BATCH = /^[ \t]*(?:@echo off|@?set +"?\w+=|nats(?:\.exe)?(?: [^^\n]*)?(?:\.\^>| \^$))/im;
/** An sh script can hold a script for Windows, or have `set A=1` by mistake. */
const SH = /^#!.*\b(?:ba|da|z)?sh\b|^(?:export )?\w+=|^[ \t]*nats .* \\$/m;

/** Matches a command of a tool, up to the end of the block around it. */
const TOOL_CALL =
  /(?<=^|[\s{(&;])(?:\S*[\\/])?(?:nats|rpk|kafka-topics|docker)\b\S* (?:"(?:[^"\\]|\\.)*"|'[^']*'|\$\{\w+\}|\\[^]|[^{}()|;&"'])*/g;
/** Matches the names that a line sets. */
const SETS = /\$\{(\w+)\}(?= ?(?:[-+*/]?=|\+\+|--|,| in ))|\bset (?:\/\w )?"?(\w+)/gi;

/**
 * Rewrites a script for PowerShell or cmd.exe as bash, line for line; `null` for any other text. It keeps the plain
 * assignments and the commands of tools. A variable that any other line sets is unknown from there on.
 */
export function fromWindows(
  script: string,
  firstLine: number,
): { text: string; isPowerShell: boolean; remarks: Remark[] } | null {
  const isPowerShell = POWERSHELL.test(script);
  if (SH.test(script) || !(isPowerShell || BATCH.test(script))) return null;
  const spellings = new Map<string, string>();
  const variable = (written: string): string => {
    const name = written.replace(':', '_');
    if (!spellings.has(name.toLowerCase())) spellings.set(name.toLowerCase(), name);
    return spellings.get(name.toLowerCase()) ?? name;
  };
  const others: NamedLine[] = [];
  let line = firstLine;
  const statements = (isPowerShell ? fromPowerShell : fromBatch)(script, variable)
    .split(/(?<!\\)\n/)
    .map((statement) => {
      const breaks = statement.split('\n').length - 1;
      line += breaks + 1;
      const [, name = '', value = ''] =
        (isPowerShell
          ? /^\$\{(\w+)\} *= *("(?:[^"\\(]|\\.)*"|'[^']*'(?:\\''[^']*')*|-?\d+|\$\{\w+\}) *(?:#.*)?$/
          : /^@?set +"?(\w+)=([^&|"\n]*)"?$/i
        ).exec(statement) ?? [];
      if (name !== '') return `${variable(name)}=${isPowerShell ? value : value.replaceAll(' ', '\\ ')}`;
      if (/^\s*(?:$|#|@?(?:echo|Write-\w+)\b)/i.test(statement)) return '\n'.repeat(breaks);
      const calls = statement.match(TOOL_CALL) ?? [];
      if (calls[0]?.trim() === statement.trim().replace(/^[&@] ?/, '')) return calls[0];
      others.push(['', line - breaks - 1]);
      const set = Array.from(statement.matchAll(SETS), ([, one, other]) => `let ${variable(one ?? other ?? '')};`).join(
        ' ',
      );
      const kept = `${set} ${calls.join('; ')}`;
      return kept + '\n'.repeat(breaks + 1 - kept.split('\n').length);
    });
  const usesMore = spellings.size > 0 || others.length > 0 || /\.[`^]>/.test(script);
  return {
    text: statements.join('\n'),
    isPowerShell,
    remarks: [...(usesMore ? [remark('windows-script', null)] : []), ...listRemark('windows-lines', others)],
  };
}

const escapeLast = (text: string): string => `\\${text.slice(-1)}`;

/** Matches a comment, a quoted text, an escaped character, a continued line, a variable, or a `>` inside a word. */
const POWERSHELL_PART =
  /<#[^]*?#>|(?<!\S)#.*|'(?:[^'\n]|'')*'|"(?:[^"`\n]|""|`.)*"|`[ \t]*\n|`[^\s\w`]|\$(?:env:)?\w+|(?<=[.=,])>|\\/g;

function fromPowerShell(script: string, variable: (name: string) => string): string {
  const inner = (part: string): string => (part.startsWith('$') ? `\${${variable(part.slice(1))}}` : escapeLast(part));
  return script.replaceAll(POWERSHELL_PART, (part) => {
    if (/^<?#/.test(part)) return part.replaceAll(/.+/g, '');
    if (part.startsWith("'")) return `'${part.slice(1, -1).replaceAll("''", String.raw`'\''`)}'`;
    return part.startsWith('"')
      ? `"${part.slice(1, -1).replaceAll(/""|`["$`]|\\|\$(?:env:)?\w+/g, inner)}"`
      : inner(part);
  });
}

/** Matches a comment, a quoted text, an escaped character, a continued line, or a sign that has a meaning only in sh. */
const BATCH_PART = /^[ \t]*(?:@?rem\b|::).*|"(?:[^"\\\n]|\\.)*"|\^[ \t]*\n|\^[^\s\w]|[$';\\]|(?<=\S +)#/gim;

function fromBatch(script: string, variable: (name: string) => string): string {
  return script
    .replaceAll(BATCH_PART, (part) =>
      /^\s*(?:@?rem|::)/i.test(part) ? '' : part.startsWith('"') ? part.replaceAll('$', escapeLast) : escapeLast(part),
    )
    .replaceAll(
      /%(\d)|%%([a-z])\b|%%|%(\w+)%|%(\w+):[^%\n]+%|!(\w+)!/gi,
      (_, ...[argument, ofLoop, name, changed, delayed]: (string | undefined)[]) =>
        (argument ?? name)
          ? `\${${variable(argument ?? name ?? '')}}`
          : (ofLoop ?? changed ?? delayed)
            ? `$(${ofLoop ?? changed ?? delayed})`
            : '%',
    );
}
