import { natsCommandIn } from './nats-command.ts';
import type { Command } from './script-command.ts';

/**
 * Finds the line numbers of the `nats … add` commands in a text whose line breaks YAML has folded into blanks. A
 * command gets a line number only if its verb and its first argument occur literally, and exactly once, in the text.
 *
 * @param lines the lines of the file
 * @param first the number of the line at which the text begins
 */
export function linesOfFolded(
  commands: readonly Command[],
  text: string,
  lines: readonly string[],
  first: number,
): Map<Command, number> {
  const wordsOf = (part: string): string[] => part.match(/[^\s"'\\]+/g) ?? [];
  const written: { word: string; line: number }[] = [];
  // The first line can have a key before the text.
  const count = wordsOf(text).length + 1;
  for (let line = first; line <= lines.length && written.length < count; line += 1)
    for (const word of wordsOf(lines[line - 1] ?? '')) written.push({ word, line });
  const verbs = written.flatMap(({ word }, at) => (/^(?:add|create|new)$/.test(word) ? at : []));
  return new Map(
    commands.flatMap((command) => {
      const { is, options = [] } = natsCommandIn(command.words) ?? {};
      const names = options.slice(0, is === 'consumer' ? 2 : 1);
      const [place, other] = verbs.filter(
        (at) => is?.[0] === written[at - 1]?.word[0] && names.every((name, i) => written[at + 1 + i]?.word === name),
      );
      const line = other === undefined ? written[place ?? -1]?.line : undefined;
      return line === undefined || names.length === 0 ? [] : [[command, line] as const];
    }),
  );
}

/**
 * Returns the line on which a command is written if it follows `&&`, `||` or `;` in a statement that spans several
 * lines. Otherwise returns `command.line`.
 */
export function lineInChain(command: Command, lines: readonly string[]): number {
  const { line, ownLine } = command;
  let last = line;
  while (lines[last - 1]?.endsWith('\\')) last += 1;
  if (ownLine !== undefined || last === line) return line;
  const own = linesOfFolded([command], lines.slice(line - 1, last).join('\n'), lines, line).get(command) ?? line;
  return own <= last && lines.slice(line - 1, own).some((text) => /&&|\|\||;/.test(text)) ? own : line;
}
