import { natsCommandIn } from './nats-command.ts';
import type { Command } from './script-command.ts';

interface WrittenWord {
  word: string;
  line: number;
}

const wordsOf = (part: string): string[] => part.replaceAll('$$', '$').match(/[^\s"'\\;&|]+/g) ?? [];

/**
 * Finds the line numbers of the commands in a text whose line breaks YAML has folded into blanks. A `nats … add` is
 * found by its verb and name, if these occur exactly once. Any other command is found by how it begins.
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
  const written: WrittenWord[] = [];
  // The first line can have a key before the text.
  const count = wordsOf(text).length + 1;
  for (let line = first; line <= lines.length && written.length < count; line += 1)
    for (const word of wordsOf(lines[line - 1] ?? '')) written.push({ word, line });
  const verbs = written.flatMap(({ word }, at) => (/^(?:add|create|new)$/.test(word) ? at : []));
  const taken = new Set<WrittenWord>();
  return new Map(
    commands.flatMap((command) => {
      const { is, options = [] } = natsCommandIn(command.words) ?? {};
      const names = options.slice(0, is === 'consumer' ? 2 : 1);
      const [place, other] = verbs.filter(
        (at) => is?.[0] === written[at - 1]?.word[0] && names.every((name, i) => written[at + 1 + i]?.word === name),
      );
      const verb = other === undefined && names.length > 0 ? written[place ?? -1] : undefined;
      const starts = verb ? [verb] : likeliestStarts(command, written);
      // Equal commands take their places in order. A loop runs the same place again.
      const start = starts.find((one) => !taken.has(one)) ?? starts[0];
      if (start === undefined) return [];
      taken.add(start);
      return [[command, start.line] as const];
    }),
  );
}

/** The places at which the text agrees with the most words of a command. A variable can stand for any later word. */
function likeliestStarts(command: Command, written: readonly WrittenWord[]): WrittenWord[] {
  // A command of a function is reported at the call, which has other words.
  if (command.ownLine !== undefined) return [];
  const words = command.words.flatMap(wordsOf);
  const scoreAt = (at: number): number => {
    let score = 0;
    for (const [i, word] of words.entries()) {
      const here = written[at + i]?.word ?? '';
      if (here === word) score += 1;
      else if (!here.includes('$')) break;
    }
    return score;
  };
  const starts = written.flatMap((start, at) => (start.word === words[0] ? { start, score: scoreAt(at) } : []));
  const best = starts.reduce((most, { score }) => Math.max(most, score), 0);
  return starts.filter(({ score }) => score === best).map(({ start }) => start);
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
