import { homedir } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import type { Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { facts } from '#cli/format/table.ts';
import { LINE_VARIABLE, SCRIPTS, SET_UP, SHELLS, type Shell } from '../model/shell-scripts.ts';
import { typedWords } from '../model/typed-words.ts';
import { candidatesAt } from './candidates.ts';
import { findCursor, type Cursor } from './cursor.ts';
import { namesOf, type NameKind } from './names.ts';

/**
 * How long the completion waits for the names of streams, nodes and the like. It is short, because the shell is blocked
 * meanwhile.
 */
const NAMES_TIMEOUT_MS = 3_000;

const HELP = `
jetlab must be on the PATH; \`npx --no-install jetlab shell install\` puts it there.
Add the line of your shell to its start-up file:
${facts(Object.values(SET_UP).map(({ file, line }) => [`  ${file}`, line])).join('\n')}`;

/**
 * Defines the command `jetlab completion`. It prints the completion script for a shell. When that script calls it back
 * with the line being typed, it prints the possible completions instead.
 */
export function completionCommand(completion: Command, cli: () => Cli): void {
  completion.registeredArguments[0]?.choices(SHELLS);
  completion.addHelpText('after', HELP).action(async (shell: Shell) => {
    const line = process.env[LINE_VARIABLE];
    if (line === undefined) return cli().out.lines(SCRIPTS[shell].split('\n'));
    const candidates = await complete(cli(), typedWords(line, shell === 'powershell' ? '`' : '\\').slice(1));
    // Exit at once, because an open connection to unresponsive servers would keep the process alive.
    process.stdout.write(candidates.map((word) => `${word}\n`).join(''), () => process.exit());
  });
}

async function complete(cli: Cli, words: readonly string[]): Promise<string[]> {
  const typed = words.at(-1) ?? '';
  const before = words.slice(0, -1).filter((word, i) => i > 0 || word !== 'help');
  const cursor = findCursor(await cli.programFor(before), before);
  const { words: fixed, kinds } = candidatesAt(cursor, typed);
  const names = await Promise.all(kinds.map((kind) => namesInTime(cli, cursor, kind)));
  return [...new Set([...fixed, ...names.flat()])].filter((word) => word.startsWith(typed));
}

/**
 * Lists the names of one kind, such as stream names. Returns an empty list if no lab is running or the timeout passes,
 * because an error message would only garble the user's prompt.
 */
async function namesInTime(cli: Cli, { values, args }: Cursor, kind: NameKind): Promise<string[]> {
  // The shell has not expanded `~` in a line that is still being typed.
  const workspace = values.get('--workspace')?.replace(/^~(?=\/|$)/, homedir());
  const target = cli.withOptions({ workspace, context: values.get('--context') });
  try {
    return await Promise.race([namesOf(target, kind, args[0] ?? null), setTimeout(NAMES_TIMEOUT_MS, [])]);
  } catch {
    return [];
  }
}
