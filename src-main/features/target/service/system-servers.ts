import type { NatsConnection } from '@nats-io/transport-node';
import { goDurationMs, type Jsz } from '#broker/cluster/monitor/index.ts';
import type { RemoteServer, TargetServers } from '../model/servers.ts';
import { systemGroups } from './system-groups.ts';
import { pingServers, systemMonitor } from './system-requests.ts';

type Found = Awaited<ReturnType<typeof pingServers>>[number];

/**
 * Requests every server's report through the system account; `null` if the login is not in that account.
 *
 * @param before the servers of the last poll. A server that does not respond now stays in the result, without facts
 */
export async function askServers(
  connection: NatsConnection,
  before: readonly RemoteServer[],
): Promise<Pick<TargetServers, 'servers' | 'groups'> | null> {
  const found = await pingServers(connection);
  if (found.length === 0 && before.length === 0) return null;
  const names = new Map(found.map(({ id, name }) => [id, name]));
  const answers = await Promise.all(found.map((item) => askServer(connection, item, names)));
  const groups = systemGroups(answers.map(({ server, jsz }) => ({ name: server.name, jsz })));
  const servers = answers.map(({ server }) => server);
  // Also list the members of all Raft groups as servers. A server that is down does not respond, but it is still a
  // member.
  const members = groups.flatMap((group) => group.members.map(({ node }) => node));
  const unknown = members.map((name) => ({ name, cluster: null, version: null }));
  const all = new Map([...unknown, ...before].map((item) => [item.name, { ...item, facts: null }]));
  for (const server of servers) all.delete(server.name);
  return { servers: [...servers, ...all.values()], groups };
}

async function askServer(
  connection: NatsConnection,
  found: Found,
  names: ReadonlyMap<string, string>,
): Promise<{ server: RemoteServer; jsz: Jsz | null }> {
  const { name, cluster, ver: version } = found;
  const monitor = systemMonitor(connection, found);
  const orNull = () => null;
  const [varz, routez, gatewayz, leafz, jsz] = await Promise.all([
    monitor.varz().catch(orNull),
    monitor.routez().catch(orNull),
    monitor.gatewayz().catch(orNull),
    monitor.leafz().catch(orNull),
    monitor.jsz().catch(orNull),
  ]);
  if (varz === null) return { server: { name, cluster, version, facts: null }, jsz };
  // Keep only one route to each other server, although two servers are connected by several routes.
  const routes = new Map(
    (routez?.routes ?? []).map((route) => [route.remote_name ?? route.remote_id, goDurationMs(route.rtt)]),
  );
  const facts: RemoteServer['facts'] = {
    startedAt: Date.parse(varz.start) || 0,
    cpuPercent: varz.cpu,
    memoryBytes: varz.mem,
    connections: varz.connections,
    slowConsumers: varz.slow_consumers,
    routes: [...routes].map(([to, rttMs]) => ({ to, rttMs })).toSorted((a, b) => a.to.localeCompare(b.to)),
    // A gateway connection names its server by id, so the name must be looked up.
    gateways: Object.entries(gatewayz?.outbound_gateways ?? {}).map(
      ([
        to,
        {
          connection: { name: id },
        },
      ]) => ({
        cluster: to,
        to: names.get(id) ?? id,
      }),
    ),
    leafs: (leafz?.leafs ?? []).map((leaf) => ({
      to: leaf.name,
      account: leaf.account,
      rttMs: goDurationMs(leaf.rtt),
    })),
  };
  return { server: { name, cluster, version, facts }, jsz };
}
