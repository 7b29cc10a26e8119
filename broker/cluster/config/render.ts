import { accessMap, accountId, fileIn, loginFile } from '../access/index.ts';
import { LAB_ACCOUNT, LAB_USER } from '../access/model/access.ts';
import { OPEN_ACCESS } from '../access/model/lab-access.ts';
import { additionsFor } from './additions.ts';
import { confText, type ConfMap } from './conf-text.ts';
import { accountLimitsOn, serverLimits } from './limits.ts';
import { listenersMap } from './listeners.ts';
import { bindToLoopback } from './loopback.ts';
import {
  LAB_PASSWORD,
  monitorPath,
  ROUTE_USER,
  type ClusterConfig,
  type JoinedConfig,
  type ServerConfig,
} from './server-config.ts';

const HOST = '127.0.0.1';

/**
 * Renders the nats-server.conf of one node, for nats-server 2.10 and later. With this configuration the servers can
 * reach each other only through the link proxies. A test with real servers checks that: it cuts a node off and reads
 * /routez on every node.
 *
 * The file sets no `log_file`. The broker host reads the log from stderr, which also has the fatal lines of a failed
 * start.
 */
export function renderServerConfig(c: ServerConfig): string {
  const limits = serverLimits(c);
  const map: ConfMap = {
    server_name: c.node,
    server_tags: tagsOf(c),
    listen: `${HOST}:${c.ports.directClient}`,
    // Clients learn only the addresses of the proxies.
    client_advertise: `${HOST}:${c.member?.announced ?? c.ports.client}`,
    // The server chooses a free port. The node's monitor port is a proxy in front of it (host/monitor-proxy.ts).
    http: `${HOST}:-1`,
    http_base_path: monitorPath(c.secrets),
    pid_file: fileIn(c.dir, 'nats.pid'),
    ports_file_dir: c.dir,
    logtime_utc: true,
    write_deadline: '10s',
    lame_duck_grace_period: '2s',
    // 30 s is the shortest lame duck duration that the server accepts.
    lame_duck_duration: '30s',
    ...limits.top,
    jetstream: {
      store_dir: c.storeDir,
      max_memory_store: c.limits.maxMemoryStore,
      max_file_store: c.limits.maxFileStore,
      ...limits.jetstream,
      ...(c.joined?.domain !== undefined && { domain: c.joined.domain }),
    },
  };
  if (c.cluster !== null) map['cluster'] = clusterMap(c, c.cluster);
  if (c.joined !== undefined) Object.assign(map, joinedMap(c, c.joined));
  if (c.listeners !== undefined) Object.assign(map, listenersMap(c.ports, c.listeners));
  Object.assign(map, accessMap(c, accountLimitsOn(c)));
  const own = bindToLoopback(additionsFor(c.additions ?? '', c.member ? `n${c.member.number}` : c.node));
  const dialsSite = c.joined?.gateway !== undefined || c.joined?.leafDials !== undefined;
  if (dialsSite && !/^\s*ping_(?:interval|max)\b/m.test(own)) Object.assign(map, SITE_PINGS);
  return own.trim() === '' ? confText(map) : `${confText(map)}\n# Your additions\n${own}`;
}

/**
 * A server measures the round trip to another site with its pings, and has one interval for sites and clients. The high
 * `ping_max` leaves a silent client the usual six minutes. `SiteTimeouts` closes silent connections between sites.
 */
const SITE_PINGS = { ping_interval: '2s', ping_max: 180 };

function clusterMap(c: ServerConfig, cluster: ClusterConfig): ConfMap {
  const credentials = `${ROUTE_USER}:${encodeURIComponent(c.secrets.routePassword)}`;
  return {
    name: cluster.name,
    listen: `${HOST}:${c.ports.route}`,
    // Advertise an address on which nothing listens. Otherwise the servers would learn each other's real route ports
    // and bypass the link proxies.
    advertise: `${HOST}:1`,
    // `no_advertise` affects only client addresses. It is `false`, so that clients learn the addresses of all proxies.
    no_advertise: false,
    // Turns off route pooling, so that each pair of servers has one connection.
    pool_size: -1,
    // With this value a server notices a silent route after 2.2 to 3 s. The default is 30 s.
    ping_interval: '1s',
    ping_max: 2,
    authorization: { user: ROUTE_USER, password: c.secrets.routePassword, timeout: 2 },
    routes: cluster.dials.map((port) => `nats-route://${credentials}@${HOST}:${port}`),
  };
}

/**
 * Returns the `remotes` entry with which an edge opens its leaf connection. An edge logs in the same way as an
 * application.
 */
function leafRemote(dials: readonly number[], access: ServerConfig['access']): ConfMap {
  const file = access?.mode === 'operator' ? loginFile(access, LAB_USER) : null;
  const login = file === null ? `${LAB_USER}:${LAB_PASSWORD}@` : '';
  return {
    urls: dials.map((port) => `nats-leaf://${login}${HOST}:${port}`),
    account: accountId(access ?? OPEN_ACCESS, LAB_ACCOUNT),
    ...(access && file !== null && { credentials: fileIn(access.dir, file) }),
  };
}

function joinedMap(c: ServerConfig, { gateway, leafPort, leafDials }: JoinedConfig): ConfMap {
  const password = c.secrets.routePassword;
  const map: ConfMap = {};
  if (gateway !== undefined) {
    // The server requires the gateway to have the name of its cluster.
    const name = c.cluster?.name ?? '';
    map['gateway'] = {
      name,
      listen: `${HOST}:${gateway.port}`,
      // Advertises an unused address, as for routes. If the regions learned the real address, they would bypass the
      // proxies when a link is cut.
      advertise: `${HOST}:1`,
      reject_unknown_cluster: true,
      // Each region has its own gateway user name, so that a node cannot use the link proxies of another node. The
      // servers of a region tell each other their proxy addresses, but without the login. A node that dials such an
      // address therefore logs in with its own region's name, which the remote region refuses.
      authorization: { user: name, password, timeout: 2 },
      gateways: gateway.remotes.map((remote) => ({
        name: remote.name,
        urls: remote.dials.map((port) => `nats://${remote.name}:${encodeURIComponent(password)}@${HOST}:${port}`),
      })),
    };
  }
  if (leafPort !== undefined) map['leafnodes'] = { listen: `${HOST}:${leafPort}`, no_advertise: true };
  if (leafDials !== undefined) {
    map['leafnodes'] = { reconnect: 1, remotes: [leafRemote(leafDials, c.access)] };
  }
  return map;
}

/** A `node:` tag lets a stream's `placement` pick this node. The servers place nothing on a node with `!jetstream`. */
function tagsOf({ node, member, isExcluded }: ServerConfig): string[] {
  const tags = [node, ...(member?.replaces ?? [])].map((name) => `node:${name}`);
  return isExcluded ? [...tags, '!jetstream'] : tags;
}
