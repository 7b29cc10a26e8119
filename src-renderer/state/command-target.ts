import type { TargetState } from '#domain/connection/connection.ts';
import { natsOn, plainNats } from '#features/codegen/model/nats-command.ts';
import { textOn, type CommandTarget } from '#features/codegen/model/shown-command.ts';
import { useTopic } from '#renderer/host/index.ts';
import type { World } from './world.ts';

/**
 * The target of the terminal commands that this window shows. `undefined` until the host has reported the window's
 * target.
 */
export function useCommandTarget(): CommandTarget | undefined {
  return targetOf(useTopic('site.state', null));
}

/**
 * Adds the options that select this window's servers to a command of Jetlab or of the `nats` command line. Without
 * them, `nats` would use the context that is selected in the terminal. `null` if no command can reach these servers.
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
  // Prefix the name with the connection's kind, unless the connection is a context of the `nats` command line. Without
  // the prefix, `--context` would prefer a `nats` context of the same name.
  return { context: id.startsWith('context/') ? label : `${id.split('/')[0]}/${label}`, workspace };
}
