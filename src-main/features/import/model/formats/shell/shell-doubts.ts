import type { NatsCommand } from './nats-command.ts';

/** Matches a program that runs the command in its arguments once, and unchanged. */
const RUNNER =
  /^(?:\S*\/)?(?:(?:ba|da|a|z)?sh|docker(?:-compose)?|podman(?:-compose)?|nerdctl|kubectl|oc|ssh|env|timeout|nohup|nice|command|call|cmd|pwsh|powershell|eval|RUN|CMD|ENTRYPOINT|&)$/;

/** Matches the words with which such a program only prints, checks or prepares the command. */
const DOES_NOT_RUN = /(?:[ =/](?:echo|printf)| create| --dry-run\S*|^command -[vV]|\b(?:ba)?sh -[a-z]*n[a-z]*)(?: |$)/;

/**
 * Says why a command may not run, if it is an argument of a program that Jetlab does not know, such as `trap`.
 *
 * @param before the words before the command
 */
export function doubtOfRunner(before: readonly string[]): string | undefined {
  const runner = before.find((word) => !/^\w+=/.test(word));
  if (runner === undefined || (RUNNER.test(runner) && !DOES_NOT_RUN.test(before.join(' ')))) return undefined;
  return `Jetlab does not know whether and when ${runner} runs the command. It takes it as run.`;
}

/** Says if a program before a command passes on other words than those that the command has. */
export function doubtOfArguments({ before, options }: NatsCommand): string | undefined {
  const word = before.includes('ssh') ? options.find((option) => /[\s<>$'"]/.test(option)) : undefined;
  if (word !== undefined)
    return `Jetlab takes ${word} as it is written. With ssh, another shell reads it without its quotes.`;
  return doubtOfShellArguments([...before, 'nats', ...options]);
}

/** Says if `sh -c` gets more than its script, as it does when quotes inside the script end it early. */
export function doubtOfShellArguments(words: readonly string[]): string | undefined {
  const at = words.findIndex(
    (word, index) => /^-[a-z]*c[a-z]*$/.test(word) && /(?:^|\/)(?:ba|da|a|z)?sh$/.test(words[index - 1] ?? ''),
  );
  if (at < 0 || words.length <= at + 2) return undefined;
  return 'A shell runs only the first argument after -c, and this one has more. Compare the design with the command.';
}

/**
 * Returns a warning if the text for another shell uses a variable of the script. That shell has the variable only if it
 * is passed on.
 */
export function doubtOfOtherShell(text: string, variables: ReadonlyMap<string, unknown>): string | undefined {
  const name = Array.from(text.matchAll(/\$\{?(\w+)/g), ([, used = '']) => used).find((used) => variables.has(used));
  return (
    name &&
    `Jetlab takes the script's value for $${name}. The command runs in another shell, which has it only if it is passed on.`
  );
}

/** Matches the parts of a word in which a shell reads no operators. */
const PROTECTED = /'[^']*'|"(?:[^"\\]|\\[^])*"|\\[^]|\$\{[^{}]*\}/g;

/**
 * Returns a warning if a word has an unquoted `>`, as in `orders.>`, or `&`, or is a lone `*`. A shell does not pass
 * these on.
 */
export function doubtOfOperator(written: readonly string[]): string | undefined {
  if (written.includes('*'))
    return 'Jetlab takes * as it is written. A shell puts the names of files there. Put it in quotes.';
  for (const word of written) {
    const [operator] = /(?<=[.=,])>|^>$|(?<=\w)&/.exec(word.replaceAll(PROTECTED, '_')) ?? [];
    if (operator !== undefined)
      return `Jetlab takes ${word} as it is written. A shell reads its ${operator} as ${operator === '>' ? 'a redirection' : 'the end of the command'}. Put it in quotes.`;
  }
  return undefined;
}

/**
 * Returns a warning if a part of a word is an unquoted variable whose value has a blank, as in `--subjects=$LIST`.
 *
 * @param valueOf fills in a variable
 */
export function doubtOfBlank(written: readonly string[], valueOf: (variable: string) => string): string | undefined {
  const parts = written.flatMap((word) =>
    (word.match(new RegExp(String.raw`${PROTECTED.source}|\$[\w@*]\w*`, 'g')) ?? []).filter((part) => part !== word),
  );
  const split = parts.find((part) => part.startsWith('$') && /\s/.test(valueOf(part)));
  return split && `Jetlab takes ${split} whole. A shell ends the argument at its first blank. Put it in quotes.`;
}
