import type { Command } from 'commander';
import { nearestName } from '#basics/text/nearest-name.ts';
import type { Cli } from '#cli/cli.ts';
import { valuesOf } from './candidates.ts';
import { namesOf } from './names.ts';

/**
 * Returns the existing name that the user probably meant by a misspelled argument, such as `ORDERS` for `orders`.
 * Returns `null` if no name is similar, or if the names cannot be listed.
 */
export async function suggestName(cli: Cli, command: Command): Promise<string | null> {
  for (const [at, argument] of command.registeredArguments.entries()) {
    const typed = command.args[at];
    const { kinds } = valuesOf(command, `<${argument.name()}>`);
    const lists = await Promise.all(kinds.map((kind) => namesOf(cli, kind, command.args[0] ?? null).catch(() => [])));
    const names = lists.flat();
    if (typed !== undefined && kinds.length > 0 && !names.includes(typed)) return nearestName(typed, names);
  }
  return null;
}
