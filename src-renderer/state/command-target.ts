import type { TargetState } from '#basics/nats/connection.ts';
import { natsOn, plainNats } from '#features/codegen/model/nats-command.ts';
import { textOn, type CommandTarget } from '#features/codegen/model/shown-command.ts';
import { useTopic } from '#renderer/host/index.ts';
import type { World } from './world.ts';

/**
 * Returns the servers and workspace that CLI commands shown in this window must address. `undefined` until the host has
 * reported the window's target.
 */
export function useCommandTarget(): CommandTarget | undefined {
  return targetOf(useTopic('site.state', null));
}

/**
 * Takes a `jetlab` or `nats` CLI command, and adds the options that point it at this window's servers. Without these
 * options, `nats` would use whichever context is selected in the terminal. Returns `null` if no command can reach the
 * servers.
 */
export function commandHere(
  { site, destination }: Pick<World, 'site' | 'destination'>,
  command: string,
): string | null {
  const at = targetOf(site);
  if (at === undefined) return null;
  if (!command.startsWith('nats ')) return textOn(at, command);
  return destination === undefined ? null : natsOn(destination, plainNats(command));
}

function targetOf(targetState: TargetState | undefined): CommandTarget | undefined {
  if (targetState === undefined) return undefined;
  const { workspace = null } = targetState;
  if (targetState.kind === 'lab') return { context: null, workspace };
  const { id, label } = targetState.connection;
  // A context of the `nats` CLI is passed by its name alone. Any other connection gets its kind as a prefix, because
  // `--context` would otherwise prefer a `nats` context of the same name.
  return { context: id.startsWith('context/') ? label : `${id.split('/')[0]}/${label}`, workspace };
}
