import { formatLines } from '../../remarks/format-lines.ts';
import { leftOut, type Remark } from '../../remarks/remark.ts';
import { listRemark, type FieldPlace } from '../../remarks/unused-fields.ts';
import type { ImportSource } from '../../source/source.ts';
import { fieldNamed } from '../../values/field-names.ts';
import { commandName, natsCommandIn, onlyLooks } from './nats-command.ts';
import type { Command } from './script-command.ts';
import { isInJson, type WrittenFile } from './written-files.ts';

const MAX_NAMED = 20;
const STRAY_OPTIONS = 'Jetlab finds no command for these options. The line before them may lack a backslash.';
/**
 * Matches the first word of a command whose name is known only at run time: `eval`, an unresolved `$variable`, or a
 * variable that expanded to a whole `nats …` command.
 */
const COMPUTED_COMMAND = /^(?:eval$|\$\{?[@*]\}?$|\$\{?\w+(?:\[[@*]\])?\}?$|(?:\S*\/)?nats\s)/;
const NOT_WORKED_OUT =
  'Jetlab cannot work out a command that the script puts together as it runs. Streams and consumers that it adds are missing.';

/** Names the commands of a script that add nothing to a design, except those that only look or print. */
export function otherCommands(commands: readonly Command[], files: readonly WrittenFile[]): Remark[] {
  const remarks: Remark[] = [];
  const computed = new Set<number>();
  const linesByName = new Map<string, Set<number>>();
  for (const { words, line, ownLine = line } of commands) {
    const [first = ''] = words;
    const name = files.some((file) => isInJson(file, line)) ? '' : commandName(words) || strayName(words);
    const isHidden = natsCommandIn(words.map((word) => word.replace(/^[({!@-]+(?=nats$)/, ''))) !== null;
    if (isHidden || COMPUTED_COMMAND.test(first)) computed.add(line);
    else if (/^--\w/.test(first)) remarks.push(leftOut(STRAY_OPTIONS, line));
    else if (first === '?') remarks.push(leftOut('Jetlab does not read the answers to prompts.', line));
    else if (/\D/.test(name) && !onlyLooks(words))
      linesByName.set(name, (linesByName.get(name) ?? new Set<number>()).add(ownLine));
  }
  for (const line of computed) remarks.push(leftOut(NOT_WORKED_OUT, line));
  const named = [...linesByName].slice(0, MAX_NAMED).map(([name, at]) => `${name} (${formatLines(at)})`);
  const more = linesByName.size > MAX_NAMED ? ` and ${linesByName.size - MAX_NAMED} more` : '';
  if (named.length > 0) remarks.push(leftOut(`Jetlab left out the other commands: ${named.join(', ')}${more}.`));
  return remarks;
}

/** The name in a line that is no plain command, such as `$DIR/more.sh`, `- orders.paid` or `max_age: 7d`. */
function strayName([first = '', second = '']: readonly string[]): string {
  if (first.endsWith(':') && second !== '' && (fieldNamed('stream', first) ?? fieldNamed('consumer', first)))
    return first;
  const word = /^[-*]$/.test(first) ? second : first;
  return /[a-z]\.[a-z*>]/i.test(word) && !/[=@]|:\/\//.test(word) ? word : '';
}

/** Matches `echo` or `printf` with a redirection to a file, and captures the file. */
const PRINTS_TO_FILE =
  /^[ \t]*(?:echo|printf) (?:[^'"\n>|;&#]|'[^']*'|"(?:[^"\\]|\\.)*")*>>? *["']?([\w$~./][^\s"';]*)/gm;

/** Names the files that a script writes with `echo`, except logs and devices. */
export function printedFiles(source: ImportSource): Remark[] {
  const places = [...source.text.matchAll(PRINTS_TO_FILE)]
    .map(({ 1: file = '', index }): FieldPlace => [file, source.lineAt(index)])
    .filter(([file]) => !/^\/dev\/|(?<![a-z])log/i.test(file));
  return listRemark('Jetlab does not read what the script prints into', places);
}
