type Dialect = 'powershell' | 'batch';

/** Matches an assignment, parameters or an escaped wildcard of PowerShell, or a command that a backtick continues. */
const POWERSHELL = /^[ \t]*(?:\$[\w:]+[ \t]*=|[Pp]aram ?\(\s*[[$]|nats(?:\.exe)? [^`\n]*(?:\.`>| `$))/m;
/** Matches the same for a batch file, and its usual first line. */
const BATCH = /^[ \t]*(?:@echo off|@?set +"?\w+=|nats(?:\.exe)? [^^\n]*(?:\.\^>| \^$))/im;
/** An sh script can hold a script for Windows, or have `set A=1` by mistake. */
const SH = /^#!.*\b(?:ba|da|z)?sh\b|^(?:export )?\w+=|^[ \t]*nats .* \\$/m;

/** Returns the language of a script for Windows; `null` for sh. */
function dialectOf(script: string): Dialect | null {
  if (SH.test(script)) return null;
  if (POWERSHELL.test(script)) return 'powershell';
  return BATCH.test(script) ? 'batch' : null;
}

/** Rewrites the quotes and escapes of PowerShell or a batch file as those of sh. Line numbers stay the same. */
export function withShQuotes(script: string): string {
  // Each code block of a page can have another language.
  const blocks = script.split(/(^[ \t]*```.*)/m).map((block) => {
    const dialect = dialectOf(block);
    if (dialect === null) return block;
    return dialect === 'batch' ? fromBatch(block) : fromPowerShell(block);
  });
  return blocks.join('');
}

/** Matches a comment, a quoted text, an escaped character, or a `>` inside a word. */
const POWERSHELL_PART = /(?<!\S)#.*|'(?:[^'\n]|'')*'|"(?:[^"`\n]|""|`.)*"|`[^\s\w`]|(?<=[.=,])>/g;

function fromPowerShell(script: string): string {
  return script.replaceAll(POWERSHELL_PART, (part) => {
    const inner = part.slice(1, -1);
    if (part.startsWith('#')) return part;
    if (part.startsWith("'")) return `'${inner.replaceAll("''", String.raw`'\''`)}'`;
    return part.startsWith('"') ? `"${inner.replaceAll(/""|`["$`]|\\/g, escapeLast)}"` : escapeLast(part);
  });
}

/** Matches a quoted text, an escaped character, or a character that has a meaning only in sh. */
const BATCH_PART = /"(?:[^"\\\n]|\\.)*"|\^[^\s\w]|[$';]|(?<=\S +)#/g;

function fromBatch(script: string): string {
  return (
    script
      .replaceAll(BATCH_PART, (part) => (part.startsWith('"') ? part.replaceAll('$', escapeLast) : escapeLast(part)))
      // Before a name, `%%` belongs to a variable.
      .replaceAll(/%%(?![\w~%])/g, '%')
  );
}

const escapeLast = (text: string): string => `\\${text.slice(-1)}`;
