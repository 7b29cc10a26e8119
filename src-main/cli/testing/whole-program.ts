import type { Command } from 'commander';
import { buildProgram, complete, withSubcommands } from '../program.ts';

const understood = (): never => {
  throw new Error('The command was understood.');
};

/** Builds the Commander program for these arguments. A command that Commander accepts throws instead of running. */
async function programFor(args: string[], writeErr = (_text: string): void => undefined): Promise<Command> {
  const built = await buildProgram('0.0.0', args, understood);
  for (const command of withSubcommands(built)) command.configureOutput({ writeErr });
  return built;
}

/**
 * Parses a command line, quoted as in a shell, and returns the resulting error. For an invalid line, that is
 * Commander's error, which has a `code`. For a valid line, it is a plain error that is thrown instead of running the
 * command.
 */
export function parseError(line: string, writeErr?: (text: string) => void): Promise<unknown> {
  const words = [...line.matchAll(/"([^"]*)"|'([^']*)'|([^\s"']+)/g)].map(([, a, b, c]) => a ?? b ?? c ?? '');
  return programFor(words, writeErr)
    .then((built) => built.parseAsync(words, { from: 'user' }))
    .catch((thrown: unknown) => thrown);
}

/** Returns what Commander prints on standard error for these arguments. */
export async function usageError(line: string): Promise<string> {
  let printed = '';
  await parseError(line, (text) => (printed += text));
  return printed;
}

/** Builds the Commander program with the modules of all commands loaded. */
export async function wholeProgram(): Promise<Command> {
  const whole = await programFor([]);
  await Promise.all(whole.commands.map((command) => complete(command as Command, understood)));
  return whole;
}
