import { shellWord } from '#basics/text/shell-word.ts';

/**
 * The servers that a `jetlab` command shown to the user must act on. It is never optional, because a copied command
 * without `--context` would change the lab instead of the remote servers.
 */
export interface CommandTarget {
  /** The connection, as `--context` takes it; `null` for the lab. */
  context: string | null;
  /** The lab's workspace folder if one was given; `null` for the default. */
  workspace: string | null;
}

/** Commands that also work with `--context`. All others belong to the lab. */
const ANYWHERE = new Set(
  [
    'audit',
    'connect',
    'connection',
    'consumer',
    'consumers',
    'dead-letters',
    'design',
    'groups',
    'kv',
    'obj',
    'pub',
  ].concat('mock', 'request', 'services', 'status', 'stream', 'streams', 'sub', 'undo', 'why'),
);

/**
 * Formats a `jetlab` command for the user to copy into a terminal, with the options that select its target. Each word
 * is one argument.
 */
export function shownCommand(target: CommandTarget, ...words: readonly string[]): string {
  return `jetlab ${words.map(shellWord).join(' ')}${optionsOf(target)}`;
}

/**
 * A suggested `jetlab` command that still lacks the options for its target, because the check that suggests it does not
 * know the target. The type is opaque so that it cannot be shown directly: `commandOn` turns it into text that names
 * the target.
 */
export interface PlainCommand {
  readonly needs: 'a site';
}

export function plainCommand(...words: readonly string[]): PlainCommand {
  return `jetlab ${words.map(shellWord).join(' ')}` as unknown as PlainCommand;
}

/**
 * Formats a suggested command with the options that select the target; `null` if the command works only on the lab and
 * the target is not the lab.
 */
export function commandOn(target: CommandTarget, plain: PlainCommand): string | null {
  return textOn(target, plain as unknown as string);
}

/** Like `commandOn`, but takes the command as plain text, as a window shows it. */
export function textOn(target: CommandTarget, command: string): string | null {
  const isAnywhere = ANYWHERE.has(/^jetlab ([\w-]+)/.exec(command)?.[1] ?? '');
  return target.context === null || isAnywhere ? `${command}${optionsOf(target)}` : null;
}

/** Adds the target to the commands in backquotes in a help text. Lab-only commands stay unchanged. */
export function helpOn(target: CommandTarget, help: string): string {
  return help.replaceAll(/`(jetlab [^`]+)`/g, (_, command: string) => {
    return `\`${textOn(target, command) ?? command}\``;
  });
}

function optionsOf({ context, workspace }: CommandTarget): string {
  const options = { context, workspace };
  return Object.entries(options)
    .flatMap(([name, value]) => (value === null ? [] : [` --${name} ${shellWord(value)}`]))
    .join('');
}
