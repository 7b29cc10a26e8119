import type { NatsConnection } from '@nats-io/transport-node';
import { Jsz, type NodeMonitor, type StreamDetail } from '#broker/cluster/monitor/index.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { findStreams, type FoundStreams } from '#features/target/service/find-streams.ts';
import { groupOf, silentGroup, untoldGroups } from '#features/target/service/group-of.ts';
import { detailsOf } from '#features/target/service/remote-poller.ts';
import { systemGroups } from '#features/target/service/system-groups.ts';
import { pingServers, systemMonitor } from '#features/target/service/system-requests.ts';
import type { Target } from '#features/target/service/target.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { userInfo } from '#platform/nats/user-info.ts';
import type { NodeSnapshot, ClusterSnapshot } from '../model/cluster-snapshot.ts';
import { askMore, NOTHING_MORE } from './ask-more.ts';

/** The maximum number of requests that one audit sends to remote servers. */
const MAX_REQUESTS = 40;
/** The number of streams in one page of the JetStream API's stream list. */
const PAGE = 256;
const AT_ONCE = 8;
const TIMEOUT_MS = 10_000;
const ONE_MS = 3_000;

export type Polled = Pick<ClusterSnapshot, 'nodes' | 'groups' | 'ownAccount'>;

/**
 * Polls remote servers. The system account sees everything; other accounts see their own streams.
 *
 * @throws JetlabError if the account may not list its streams
 */
export async function pollRemote(target: Target): Promise<Polled> {
  const { account } = target.run;
  const [servers, details] = await Promise.all([
    pollServers(target),
    findStreams(account)
      .then((found) => withConsumers(account, found))
      .catch((error: unknown) => ({ error })),
  ]);
  if (servers !== null) {
    const own = 'error' in details ? [] : groupsOf(details, '');
    return { ...servers, groups: [...servers.groups, ...untoldGroups(own, servers.groups)] };
  }
  if ('error' in details) throw details.error;
  return snapshotOf(target, details);
}

/**
 * Reads one stream of remote servers with its consumers, in two requests.
 *
 * @throws JetlabError like `readStream`
 */
export async function pollAsset(target: Target, stream: string): Promise<Pick<ClusterSnapshot, 'nodes' | 'groups'>> {
  const { account } = target.run;
  const context = { request: `the state of ${stream}`, stream, timeoutMs: ONE_MS };
  const infos = [await account.api.streamInfo(stream, context)];
  return snapshotOf(target, await withConsumers(account, { infos, missing: [] }));
}

function snapshotOf(target: Target, reported: Reported): Pick<ClusterSnapshot, 'nodes' | 'groups'> {
  const [server = ''] = target.status.nodes;
  const jsz = { ...Jsz.parse({}), account_details: [{ name: '', stream_detail: reported.streams }] };
  const node = { name: server, varz: null, jsz, isOfLeaders: true, routes: null, ...NOTHING_MORE, process: null };
  return { nodes: [node], groups: groupsOf(reported, server) };
}

/**
 * Reads every server's reports through the system account. Uses the connection's main login if that is in the system
 * account, and otherwise the connection's separate system login. Returns `null` if neither gives access.
 *
 * @param options.isRefused whether the main login was refused before, so that it is not tried again
 */
export async function pollServers(target: Target, { isRefused = false } = {}): Promise<Polled | null> {
  const connection = target.run.account.pick('an audit');
  const servers = isRefused ? [] : await pingServers(connection);
  const monitors =
    servers.length > 0
      ? servers.map((server) => systemMonitor(connection, server))
      : target.status.nodes.flatMap((node) => target.run.monitorOf(node) ?? []);
  if (monitors.length === 0) return null;
  const nodes = await Promise.all(monitors.map(nodeOf));
  // If the servers answered the ping, the main login is itself in the system account. That account has no streams, so
  // `ownAccount` is `null`.
  const ownAccount = servers.length > 0 ? null : await accountOf(connection, nodes);
  return { nodes, groups: systemGroups(nodes), ownAccount };
}

/** The name by which the servers report the account of this connection; `undefined` if they do not say. */
async function accountOf(connection: NatsConnection, nodes: readonly NodeSnapshot[]): Promise<string | undefined> {
  const own = (await userInfo(connection))?.account;
  if (own === undefined) return undefined;
  return nodes.flatMap(({ jsz }) => jsz?.account_details ?? []).find(({ id }) => id === own)?.name ?? own;
}

type Reported = Awaited<ReturnType<typeof withConsumers>>;

function groupsOf({ streams, missing, silent }: Reported, server: string): RaftGroup[] {
  return [
    ...streams.flatMap(({ name: stream, cluster, consumer_detail }) => [
      groupOf({ stream, cluster, server }),
      ...consumer_detail.map((item) => groupOf({ stream, consumer: item.name, cluster: item.cluster, server })),
    ]),
    ...missing.map((stream) => silentGroup({ stream })),
    ...silent.map(silentGroup),
  ];
}

async function nodeOf(monitor: NodeMonitor): Promise<NodeSnapshot> {
  const orNull = () => null;
  const [varz, jsz, routez] = await Promise.all([
    monitor.varz().catch(orNull),
    monitor.jsz().catch(orNull),
    monitor.routez().catch(orNull),
  ]);
  const routes = routez && [...new Set(routez.routes.flatMap(({ remote_name }) => remote_name ?? []))];
  return {
    name: monitor.node,
    varz,
    jsz,
    isOfLeaders: false,
    routes,
    ...(await askMore(monitor, varz)),
    process: null,
  };
}

/**
 * Returns the streams of an account, and adds the consumers of as many streams as a few requests allow. Streams with
 * the most consumers are read first. For the other streams, the checks report the consumers as unknown.
 */
async function withConsumers(
  account: AccountSession,
  { infos, missing }: Pick<FoundStreams, 'infos' | 'missing'>,
): Promise<{ streams: StreamDetail[]; missing: string[]; silent: { stream: string; consumer: string }[] }> {
  const silent: { stream: string; consumer: string }[] = [];
  const streams = detailsOf(infos);
  const wanted = streams
    .filter(({ state }) => state.consumer_count > 0)
    .toSorted((a, b) => b.state.consumer_count - a.state.consumer_count)
    .slice(0, Math.max(0, MAX_REQUESTS - Math.ceil((streams.length + 1) / PAGE)));
  await Promise.all(
    Array.from({ length: AT_ONCE }, async () => {
      for (let stream = wanted.pop(); stream !== undefined; stream = wanted.pop()) {
        const { name } = stream;
        const asked = { request: `the consumers of ${name}`, stream: name, timeoutMs: TIMEOUT_MS };
        const answer = await account.api.listConsumers(name, asked).catch(() => null);
        const [details] = detailsOf([{ config: { name }, consumer_detail: answer?.['consumers'] }]);
        stream.consumer_detail = details?.consumer_detail ?? [];
        silent.push(...(answer?.missing ?? []).map((consumer) => ({ stream: name, consumer })));
      }
    }),
  );
  return { streams, missing, silent };
}
