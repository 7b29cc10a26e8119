import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { LAB_ACCOUNT } from '#broker/cluster/access/model/access.ts';
import { accountName } from '#broker/cluster/config/index.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { StreamDetail } from '#broker/cluster/monitor/model/jsz.ts';
import { snapshotsMemory } from '#features/stream/model/snapshots-memory.ts';
import { losesSourcePositions } from '#features/stream/model/source-position.ts';
import type { HeldStream } from '../../model/memory-loss.ts';
import type { LabRun } from '../lab-run.ts';
import type { LabStatus } from '../lab-status.ts';
import type { NodePrograms } from '../node-programs.ts';

/** The parts of the lab that know what its nodes hold. */
export interface HoldingLab {
  readonly run: LabRun;
  readonly runOrNull: LabRun | null;
  readonly status: LabStatus;
  readonly programs: NodePrograms;
}

/** One node's report of its replica of a stream. */
interface Replica {
  node: NodeName;
  account: string;
  edge: string | null;
  /** Whether the node is in no cluster. */
  isSingle: boolean;
  hasMetaLeader: boolean;
  detail: StreamDetail;
}

/** Asks the running nodes for the streams of the user's accounts. Those of Play and of the system are left out. */
export async function heldStreams(lab: HoldingLab): Promise<HeldStream[]> {
  if (lab.runOrNull === null) return [];
  const running = lab.status.allNodes.filter((node) => 'pid' in lab.status.state(node));
  const replicas = (await Promise.all(running.map((node) => replicasOn(lab, node)))).flat();
  return [...Map.groupBy(replicas, labelOf).values()].map((same) => describe(lab, same, replicas));
}

async function replicasOn({ run, status }: HoldingLab, node: NodeName): Promise<Replica[]> {
  const { access } = run.cluster;
  const monitor = run.pollers.get(node)?.monitor;
  // A paused node does not answer, and still has the streams of its last answer.
  const jsz = await monitor?.jsz().catch(() => null);
  const site = status.sites.find(({ nodes }) => nodes.includes(node));
  const edge = site?.kind === 'edge' ? site.name : null;
  const isSingle = edge !== null || status.nodes.length === 1;
  const hasMetaLeader = isSingle || Boolean(jsz?.meta_cluster?.leader);
  const accounts = [LAB_ACCOUNT, ...access.tenants.map(({ name }) => name)];
  return (monitor?.lastAccounts ?? []).flatMap(({ id, name, stream_detail: details }) => {
    const account = accountName(access, id ?? name);
    if (!accounts.includes(account)) return [];
    return details.map((detail) => ({ node, account, edge, isSingle, hasMetaLeader, detail }));
  });
}

function describe(lab: HoldingLab, same: readonly Replica[], all: readonly Replica[]): HeldStream {
  const leading = same.find(({ node, isSingle, detail }) => isSingle || detail.cluster?.leader === node);
  const replica = leading ?? same[0]!;
  const { account, edge, isSingle, detail } = replica;
  const isInMemory = isMemory(replica);
  return {
    account,
    edge,
    name: detail.name,
    label: labelOf(replica),
    isInMemory,
    messages: detail.state.messages,
    holders: same.map(({ node }) => node),
    replicas: configOf(replica).num_replicas ?? 1,
    isOnSingleServer: isSingle,
    noSnapshot: whyNoSnapshot(lab, leading),
    sourcedBy: [...new Set(all.filter((other) => !isMemory(other) && sources(other, replica)).map(labelOf))],
    losesSourcePositions: losesSourcePositions({ config: configOf(replica), state: detail.state }),
    memoryConsumers: isInMemory ? [] : memoryConsumers(same),
  };
}

function whyNoSnapshot({ programs, status }: HoldingLab, leading: Replica | undefined): string | null {
  if (leading === undefined || status.state(leading.node).at === 'paused') return 'they have no leader that answers';
  if (!leading.hasMetaLeader) return 'the cluster has no meta leader';
  if (leading.edge !== null && leading.account !== LAB_ACCOUNT) return 'Jetlab reaches only the account LAB on an edge';
  const { version } = programs.of(leading.node);
  return snapshotsMemory(version) ? null : `nats-server ${version} cannot back up a stream in memory`;
}

function memoryConsumers(same: readonly Replica[]): HeldStream['memoryConsumers'] {
  const held = same.flatMap(({ node, detail }) =>
    detail.consumer_detail
      .filter(({ config, delivered }) => config?.durable_name && config['mem_storage'] && delivered?.consumer_seq)
      .map(({ name }) => ({ name, node })),
  );
  return [...Map.groupBy(held, ({ name }) => name)].map(([name, on]) => ({
    name,
    holders: on.map(({ node }) => node),
  }));
}

/** Whether `copy` has `origin` as a source. A source in another account or domain counts by its name alone. */
function sources(copy: Replica, origin: Replica): boolean {
  const isBeside = copy.account === origin.account && copy.edge === origin.edge;
  return (configOf(copy).sources ?? []).some(
    ({ name, external }) => name === origin.detail.name && (external ? !isBeside : isBeside),
  );
}

function configOf({ detail }: Replica): StreamConfig {
  return { ...detail.config, name: detail.name } as StreamConfig;
}

function isMemory({ detail }: Replica): boolean {
  return detail.config?.storage === 'memory';
}

function labelOf({ account, edge, detail }: Replica): string {
  const owner = account === LAB_ACCOUNT ? '' : ` of the account ${account}`;
  return `${detail.name}${owner}${edge === null ? '' : ` on the edge ${edge}`}`;
}
