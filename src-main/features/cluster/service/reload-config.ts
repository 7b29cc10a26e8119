import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { reloadServer } from '#broker/cluster/lab/reload-server.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { ConfigChange } from '#broker/index.ts';
import type { LabService } from './lab-service.ts';

/**
 * Changes the configuration of every node. Running nodes get a RELOAD request of the system
 * account, which works on every platform and reports errors. Stopped nodes read the configuration when they start.
 *
 * @returns the running nodes, which have read it
 * @throws JetlabError `server-refused` if a server refuses it; then all nodes get their old configuration again
 */
export async function reloadConfig(lab: LabService, change: ConfigChange): Promise<NodeName[]> {
  const { cluster, logins } = lab.run;
  const { account, access, guests, play, additions, listeners } = cluster;
  const login = trusting(logins.system, [guests, change.guests]);
  try {
    await cluster.rewrite(change);
    return await reloadAll(lab, login);
  } catch (error) {
    await cluster.rewrite({
      account,
      access,
      guests,
      additions,
      listeners,
      ...(change.play !== undefined && { play }),
    });
    await reloadAll(lab, login).catch(() => undefined);
    throw error;
  }
}

/**
 * Returns the login, extended to trust the certificate authorities in `guests`. An experiment can give the servers a
 * certificate that the lab's clients do not trust, and the reload that removes this certificate must still reach the
 * servers.
 */
function trusting(login: Login, guests: readonly ConfigChange['guests'][]): Login {
  if (!login.tls?.ca) return login;
  const authorities = [login.tls.ca, ...guests.flatMap((added) => added?.certificate?.ca ?? [])];
  return { ...login, tls: { ...login.tls, ca: authorities.join('\n') } };
}

async function reloadAll(lab: LabService, login: Login): Promise<NodeName[]> {
  const { cluster } = lab.run;
  const reloaded: NodeName[] = [];
  for (const [node, state] of Object.entries(cluster.states())) {
    const ports = lab.status.block.nodes[node];
    if (!('pid' in state) || state.at === 'paused' || ports === undefined) continue;
    await reloadServer(node, ports.directClient, login);
    reloaded.push(node);
  }
  return reloaded;
}
