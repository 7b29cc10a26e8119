import type { Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { nearestName } from '#domain/text/nearest-name.ts';
import { valuesOf } from './candidates.ts';
import { namesOf } from './names.ts';

/**
 * Returns the existing name that an argument of the command is probably a misspelling of: `ORDERS` for `orders`.
 * `null` if none is near, or the names cannot be listed.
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
