import { textOn, type CommandSite } from '#domain/code/shown-command.ts';
import type { SiteState } from '#domain/connection/connection.ts';
import { shellWord } from '#domain/text/shell-word.ts';
import { useTopic } from '../host/index.ts';
import type { World } from './world.ts';

/** Where a command acts that this window shows. `undefined` until the host has told what the window works on. */
export function useCommandSite(): CommandSite | undefined {
  return siteOf(useTopic('site.state', null));
}

/**
 * The text of a command of Jetlab or of the `nats` command line, with the options for the servers of this window. Without
 * them, `nats` would work on the context that is selected in the terminal. `null` if no command reaches the servers.
 */
export function commandHere({ site, lab }: Pick<World, 'site' | 'lab'>, command: string): string | null {
  const at = siteOf(site);
  if (site === undefined || at === undefined) return null;
  if (!command.startsWith('nats ')) return textOn(at, command);
  const options = natsOptions(site, lab);
  return options && `${command} ${options}`;
}

function siteOf(site: SiteState | undefined): CommandSite | undefined {
  if (site === undefined) return undefined;
  const { workspace = null } = site;
  if (site.kind === 'lab') return { context: null, workspace };
  const { id, label } = site.connection;
  // A context of the `nats` command line comes first where two connections have one name.
  return { context: id.startsWith('context/') ? label : `${id.split('/')[0]}/${label}`, workspace };
}

function natsOptions(site: SiteState, lab: World['lab']): string | null {
  if (site.kind === 'lab') {
    const port = lab?.nodes[0]?.ports.client;
    return port === undefined ? null : `--server nats://127.0.0.1:${port}`;
  }
  const { id, label, login, urls } = site.connection;
  if (id.startsWith('context/')) return `--context ${shellWord(label)}`;
  return login === 'none' ? `--server ${shellWord(urls.join(','))}` : null;
}
