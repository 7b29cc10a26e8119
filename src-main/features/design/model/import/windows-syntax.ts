type Dialect = 'powershell' | 'batch';

/** Matches an assignment or an escaped wildcard of PowerShell, or a command that a backtick continues. */
const POWERSHELL = /^[ \t]*(?:\$[\w:]+[ \t]*=|nats(?:\.exe)? [^`\n]*(?:\.`>| `$))/m;
/** Matches the same for a batch file, and its usual first line. */
const BATCH = /^[ \t]*(?:@echo off|@?set +"?\w+=|nats(?:\.exe)? [^^\n]*(?:\.\^>| \^$))/im;

/** Returns the language of a script for Windows; `null` for sh. */
function dialectOf(script: string): Dialect | null {
  if (POWERSHELL.test(script)) return 'powershell';
  return BATCH.test(script) ? 'batch' : null;
}

/** Rewrites the quotes and escapes of PowerShell or a batch file as those of sh. Line numbers stay the same. */
export function withShQuotes(script: string): string {
  // An sh script can hold a script for Windows, or have `set A=1` by mistake.
  const dialect = /^#!.*\b(?:ba|da|z)?sh\b/.test(script) ? null : dialectOf(script);
  if (dialect === null) return script;
  return dialect === 'batch' ? fromBatch(script) : fromPowerShell(script);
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
