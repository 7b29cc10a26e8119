import { compareVersions } from '#basics/nats/config-field.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import { jetStreamOn } from '../jetstream/ask-once.ts';
import { findDeleted } from '../jetstream/find-deleted.ts';
import { portsIn } from '../lab/cluster-layout.ts';
import { membersOf, regionNodes } from '../lab/model/lab-shape.ts';
import type { NodeName } from '../lab/model/node.ts';
import { peerIdOf } from '../lab/peer-id.ts';
import type { StoredAsset } from '../lab/stored-assets.ts';
import { MonitorError, NodeMonitor } from '../monitor/index.ts';
import type { MemberLab } from './member-lab.ts';
import { successorOf } from './model/lab-members.ts';
import type { MemberChange } from './model/member-change.ts';
import { nodeOfChange, type PlanInput } from './model/plan-input.ts';
import { groupName, surveyOf, type NodeReport, type Survey, type SurveyedGroup } from './model/survey.ts';

/** The timeout for a node's monitoring response. It is long, so that a slow node is not mistaken for a dead one. */
const ANSWER_MS = 10_000;
/**
 * How long to wait for the routes of a node that has just started, and how often to check. Such a node is ready before
 * it has all its routes, because the other nodes dial it only once a second.
 */
const ROUTES = { timeoutMs: 5_000, everyMs: 100 };

/** A stream or consumer of one node. `account` is `null` for the lab's account for applications. */
type Asset = Omit<StoredAsset, 'account'> & { account: string | null };

/**
 * Asks every running node which Raft groups it has, in all accounts, and combines the answers.
 *
 * @param starting how many nodes are about to start; they already count towards the majority
 */
export async function readSurvey(lab: Pick<MemberLab, 'cluster' | 'shape'>, starting = 0): Promise<Survey> {
  const { layout, accountId } = lab.cluster;
  const reports = await askRunning(lab, async (monitor): Promise<NodeReport> => {
    const [jsz, { routes }] = await Promise.all([monitor.jsz(), monitor.routez()]);
    const names = routes.flatMap(({ remote_name }) => remote_name ?? []);
    return { node: monitor.node, jsz, routes: layout.sites.length > 1 ? null : names };
  });
  // Includes the names of removed nodes, because a group can still list them.
  const last = membersOf(lab.shape())?.lastNumber ?? 0;
  const known = [...layout.nodes, ...Array.from({ length: last }, (_, i) => `n${i + 1}`)];
  const names = new Map(known.map((node) => [peerIdOf(node), node]));
  // Do not count a node that the servers have already removed towards the majority. Such a node has turned its
  // JetStream off.
  const leaving = membersOf(lab.shape())?.leaving;
  const isOut = reports.some(({ node, jsz }) => node === leaving && jsz.disabled);
  const size = regionNodes(layout.sites).length - Number(isOut);
  return surveyOf(reports, { size, starting, account: accountId, nameOf: (peer) => names.get(peer) });
}

/** Reads everything that the plan of a change depends on. */
export async function readPlanInput(lab: MemberLab, change: MemberChange): Promise<PlanInput> {
  const members = membersOf(lab.shape());
  // If an interrupted replacement is resumed and its new node is down, Jetlab restarts that node. The survey therefore
  // counts the new node as starting, because the majority may depend on it.
  const spare = members && change.kind === 'replace' ? successorOf(members, change.node)?.name : undefined;
  const read = () => readSurvey(lab, spare === undefined || isRunning(lab, spare) ? 0 : 1);
  const [survey, versions] = await Promise.all([
    pollUntil(read, ({ partlyConnected }) => partlyConnected.length === 0, ROUTES),
    askRunning(lab, async (monitor) => (await monitor.varz()).version),
  ]);
  const node = nodeOfChange(change);
  const isSilent = node !== null && lab.cluster.layout.nodes.includes(node) && !survey.answering.includes(node);
  const groups = isSilent ? await withSilentNode(node, lab, survey) : survey.groups;
  return {
    shape: lab.shape(),
    states: lab.cluster.states(),
    survey: { ...survey, groups },
    version: versions.toSorted(compareVersions)[0] ?? '99.0.0',
    account: lab.cluster.accountId,
  };
}

/** Returns the groups of a survey, completed by what Jetlab knows of a node that does not answer. */
async function withSilentNode(node: NodeName, lab: MemberLab, survey: Survey): Promise<Survey['groups']> {
  const { cluster } = lab;
  const onDisk = (await cluster.storedAssets(node)).map((asset) => ({
    ...asset,
    account: asset.account === cluster.accountId ? null : asset.account,
  }));
  const stored = new Map(
    onDisk.map(({ account, stream, consumer, hasData }) => [groupName(account, stream, consumer).id, hasData]),
  );
  const hasMemory = !['stopped', 'crashed'].includes(cluster.node(node).state.at);
  const copyOf = (id: string) => (stored.get(id) ? 'filled' : hasMemory && !stored.has(id) ? 'unknown' : 'empty');
  const groups = [...survey.groups.values(), ...(await groupsOnlyOn(node, onDisk, lab, survey))];
  return new Map(groups.map((group) => [group.id, { ...group, silentCopy: copyOf(group.id) }]));
}

/**
 * Returns the Raft groups that exist only on the unresponsive `node`. These are the groups that are on its disk or were
 * last seen on it, and that no other node reports. They have no message count, because messages may have been acked
 * since Jetlab last counted.
 */
async function groupsOnlyOn(
  node: NodeName,
  onDisk: readonly Asset[],
  lab: MemberLab,
  survey: Survey,
): Promise<SurveyedGroup[]> {
  const seen = lab.lastSeen?.().filter(({ replicas }) => replicas.includes(node)) ?? [];
  const consumers = (lab.lastGroups?.() ?? []).filter(
    ({ isDurable, members }) => isDurable && members.length === 1 && members[0]?.node === node,
  );
  const stored: Asset[] = [
    ...seen.map(({ name, replicas, tags = [] }) => ({
      account: null,
      stream: name,
      consumer: null,
      replicas: replicas.length,
      tags,
    })),
    ...consumers.map(({ stream, consumer }) => ({ account: null, stream: stream ?? '', consumer, replicas: 1 })),
    ...onDisk,
  ];
  const unreported = stored.filter(
    ({ account, stream, consumer }) => !survey.groups.has(groupName(account, stream, consumer).id),
  );
  const deleted = await deletedAmong(unreported, lab, survey);
  return unreported.flatMap((asset): SurveyedGroup[] => {
    if (deleted.includes(asset)) return [];
    const { account, stream, consumer, replicas, tags = [] } = asset;
    const name = groupName(account, stream, consumer);
    const ofStream = stored.findLast((item) => item.account === account && item.stream === stream && !item.consumer);
    const size = replicas || (ofStream?.replicas ?? 1);
    const isOnAllMembers = account === null && (consumer === null || size === ofStream?.replicas);
    const last = isOnAllMembers ? seen.find((item) => item.name === stream) : undefined;
    const group = { ...name, replicas: size, isDurable: true, tags, leader: null, current: [] };
    return [{ ...group, members: [...(last?.replicas ?? [node])], desired: null, copies: new Map([[node, null]]) }];
  });
}

/**
 * Returns the streams and consumers that were deleted after their node went down, and so are still on that node's disk.
 */
async function deletedAmong(unreported: Asset[], { cluster }: MemberLab, { meta, groups }: Survey): Promise<Asset[]> {
  // An unreported replicated consumer counts as deleted: if it still existed, the other members of its stream would
  // report it.
  const replicated = unreported.filter(
    ({ account, stream, consumer, replicas }) =>
      consumer !== null && replicas !== 1 && groups.has(groupName(account, stream, null).id),
  );
  if (meta.leader === null) return replicated;
  const api = jetStreamOn(portsIn(cluster.layout.block, meta.leader).directClient, cluster.logins.account);
  const own = unreported.filter(({ account }) => account === null);
  return [...replicated, ...(await findDeleted(api, own))];
}

/** Calls `ask` for each running node. Skips paused nodes, which would accept the request and never answer. */
async function askRunning<T>(lab: Pick<MemberLab, 'cluster'>, ask: (monitor: NodeMonitor) => Promise<T>): Promise<T[]> {
  const { sites, block } = lab.cluster.layout;
  const running = regionNodes(sites).filter((node) => isRunning(lab, node));
  const answers = running.map(async (node) => {
    const monitor = new NodeMonitor({ node, monitorPort: portsIn(block, node).monitor, timeoutMs: ANSWER_MS });
    try {
      return [await ask(monitor)];
    } catch (error) {
      if (error instanceof MonitorError) return [];
      throw error;
    } finally {
      monitor.close();
    }
  });
  return (await Promise.all(answers)).flat();
}

function isRunning({ cluster }: Pick<MemberLab, 'cluster'>, node: NodeName): boolean {
  return ['joining', 'ready'].includes(cluster.node(node).state.at);
}
