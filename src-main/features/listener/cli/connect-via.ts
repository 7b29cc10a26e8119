import { PROTOCOL_NAMES } from '#broker/cluster/link/model/listeners.ts';
import type { Cli } from '#cli/cli.ts';
import { valueOf, type Lab } from '#cli/lab.ts';
import { connectionHelp } from '#features/codegen/model/connection-snippets.ts';
import type { LoginHelp } from '#features/codegen/model/login/login-help.ts';
import { listenerError } from '../model/errors.ts';
import { listenerHelp, type ListenerHelp } from '../model/help.ts';
import { allUrlsOf, isOpen, type ListenerName, type ListenerState } from '../model/state.ts';

/** The data from which `jetlab connect --via` builds its output. */
export interface Via extends ListenerHelp {
  state: ListenerState;
  login: LoginHelp;
  /** Why the listener does not work now. */
  problems: string[];
}

/**
 * Reads the URLs, the login and the sample code for a listener.
 *
 * @throws JetlabError `listener-closed`, `network-with-tls`
 */
export async function readVia(lab: Lab, name: ListenerName, user: string | null): Promise<Via> {
  const state = await valueOf(lab, 'listener.state', null);
  if (!isOpen(state, name)) throw listenerError('listener-closed', { name });
  if (name === 'network' && (await valueOf(lab, 'access.state', null)).encryption !== 'none')
    throw listenerError('network-with-tls', {});
  const login = await lab.host.call('listener.login', { name, user });
  const { [name]: problems } = await lab.host.call('listener.problems', null);
  return { state, login, problems, ...listenerHelp(state, name, login) };
}

/** Prints the addresses and the login for a listener. With `onlySample`, prints only its sample code. */
export function printVia({ out }: Cli, name: ListenerName, via: Via, onlySample: boolean): void {
  const { state, login, urls, sample } = via;
  const { envLines } = connectionHelp(urls, login);
  const hosts = name === 'network' ? state.hosts.flatMap((host) => allUrlsOf(state, host)) : [];
  for (const problem of via.problems) out.remark(problem);
  out.answer({ urls, login, envLines, sample, ...(name === 'network' && { hosts }) }, (style) => {
    if (onlySample) return sample.code.trimEnd().split('\n');
    return [
      ...(hosts.length === 0 ? urls : hosts.map((host) => `${PROTOCOL_NAMES[host.protocol]}: ${host.urls.join(',')}`)),
      '',
      ...(login.user === null ? [] : [`Log in as ${login.user}.`]),
      ...(login.creds === null ? [] : [`Log in with ${login.creds}.`]),
      ...(process.platform === 'win32' ? envLines.powershell : envLines.posix).split('\n'),
      '',
      style.faint(`${sample.fileName} (--sample prints only this):`),
      ...sample.code.trimEnd().split('\n'),
    ];
  });
}
