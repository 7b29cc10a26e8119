import { accountsOf, loginOf, type AccountExtras, type LabAccess } from '../access/model/lab-access.ts';
import type { ClientListeners } from '../link/index.ts';
import { ALL_ADDRESSES, listenerPorts, NETWORK_USER, protocolsOf, type LabListeners } from '../link/model/listeners.ts';
import { clientPortsOf } from '../ports/model/port-block.ts';
import type { NodePorts } from './model/node.ts';

interface Logins {
  account: AccountExtras;
  access: LabAccess;
}

/**
 * Returns the logins with `NETWORK_USER` added, if the lab is open to the network. Clients on other machines log in as
 * this user. Operator mode does not need the user.
 */
export function withNetworkUser({ account, access }: Logins, { network, password }: LabListeners): Logins {
  const isTaken = accountsOf(account, access).some(({ roles }) => roles.some(({ name }) => name === NETWORK_USER));
  if (network === null || access.mode === 'operator' || isTaken) return { account, access };
  return {
    account: { ...account, roles: [...account.roles, { name: NETWORK_USER }] },
    access: {
      ...access,
      logins: [...access.logins, { user: NETWORK_USER, login: 'password', password, expires: null }],
    },
  };
}

/** The ports of a node's client link, and who may connect through them. */
export function clientListeners(ports: NodePorts, listeners: LabListeners, logins: Logins): ClientListeners {
  const address = listeners.network?.address;
  const hosts = address === ALL_ADDRESSES ? [address] : ['127.0.0.1', ...(address === undefined ? [] : [address])];
  return {
    ports: protocolsOf(listeners).flatMap((protocol) =>
      clientPortsOf(ports).flatMap((pair) => {
        const { link, server } = listenerPorts(pair, protocol);
        return hosts.map((host) => ({ protocol, host, port: link, targetPort: server }));
      }),
    ),
    origins: listeners.websocket?.origins ?? [],
    logins: networkLogins(withNetworkUser(logins, listeners)),
  };
}

/**
 * Returns the logins that clients from the network may use: those whose password differs from the user name. `null` in
 * operator mode, where every login is a signed JWT.
 */
function networkLogins({ account, access }: Logins): ClientListeners['logins'] {
  if (access.mode === 'operator') return null;
  return accountsOf(account, access)
    .flatMap(({ roles }) => roles.map(({ name }) => loginOf(access, name)))
    .flatMap(({ user, login, password }) =>
      login === 'password' && password && password !== user ? [{ user, password }] : [],
    );
}
