import { LAB_USER } from '#broker/cluster/access/model/access.ts';
import { loginOf, type LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import { bearerJwt } from '#broker/cluster/config/index.ts';
import { NETWORK_USER } from '#broker/cluster/link/model/listeners.ts';
import { NO_LOGIN_HELP, type LoginHelp } from '#features/codegen/model/login/login-help.ts';
import { listenerError } from '../model/errors.ts';
import type { ListenerName } from '../model/state.ts';

/**
 * Returns how a client of a listener logs in.
 *
 * @param user `null` is the default user
 * @param lab.plain how a NATS client on loopback logs in as that user
 * @throws JetlabError `listener-needs-password`, `listener-needs-bearer` if the user's login does not work for the
 *   listener
 */
export function loginFor(
  name: ListenerName,
  user: string | null,
  lab: { access: LabAccess; plain: LoginHelp; networkPassword: string },
): LoginHelp {
  const { access, plain } = lab;
  if (access.mode === 'operator') {
    if (name === 'network') return plain;
    if (user !== null && user !== LAB_USER) throw listenerError('listener-needs-bearer', { user, name });
    return { ...NO_LOGIN_HELP, password: bearerJwt(access) };
  }
  if (user === null && name === 'network')
    return { ...NO_LOGIN_HELP, user: NETWORK_USER, password: lab.networkPassword };
  if (user !== null) {
    const { login, password } = loginOf(access, user);
    const isGuessable = !password || password === user;
    if (login === 'nkey' || (name === 'network' && isGuessable))
      throw listenerError('listener-needs-password', { user, name });
  }
  return { ...NO_LOGIN_HELP, user: plain.user, password: plain.password };
}
