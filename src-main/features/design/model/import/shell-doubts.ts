/** Matches a program that runs the command in its arguments once, and unchanged. */
const RUNNER =
  /^(?:\S*\/)?(?:(?:ba|da|a|z)?sh|docker(?:-compose)?|podman(?:-compose)?|nerdctl|kubectl|oc|ssh|env|timeout|nohup|nice|command|call|cmd|pwsh|powershell|eval|RUN|CMD|ENTRYPOINT|&)$/;

/**
 * Says why a command may not run, if it is an argument of a program that Jetlab does not know, such as `trap`.
 *
 * @param before the words before the command
 */
export function doubtOfRunner(before: readonly string[]): string | undefined {
  const runner = before.find((word) => !/^\w+=/.test(word));
  if (runner === undefined || RUNNER.test(runner)) return undefined;
  return `Jetlab does not know whether and when ${runner} runs the command. It takes it as run.`;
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

/** Returns a warning if a word has an unquoted `>`, as in `orders.>`, or `&`, because a shell reads that as an operator. */
export function doubtOfOperator(written: readonly string[]): string | undefined {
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
