import { isDeepStrictEqual } from 'node:util';
import type { NodeName, NodeState } from '#broker/cluster/lab/model/node.ts';
import type { LabStore } from '#platform/workspace/lab-store.ts';
import { describeCrashLosses, type VolatileReplica } from '../model/crash-losses.ts';
import type { LabRun } from './lab-run.ts';
import type { LabService } from './lab-service.ts';
import { VOLATILE_EPHEMERAL_KEY, VOLATILE_PERSISTENT_KEY } from './store-keys.ts';

const NOTICE = 'interrupted-streams';

/**
 * Tells the user at a start which streams a crash has emptied or deleted. While the lab runs, the store has the list
 * of the streams at risk, because a single server forgets even their names. An orderly stop removes the list. A move
 * of the streams, as in a resize, leaves it as it is until they have arrived, unless they are backed up.
 */
export function reportCrashLosses(lab: LabService, store: LabStore): void {
  const { status, clientBlock } = lab;
  const key = () => (status.persistence === 'ephemeral' ? VOLATILE_EPHEMERAL_KEY : VOLATILE_PERSISTENT_KEY);
  /** The run whose streams the list follows. Until there is one, the list is that of an earlier run. */
  let tracked: LabRun | null = null;
  const isTracking = () => tracked !== null && tracked === lab.runOrNull;
  const remember = (): void => {
    if (!isTracking()) return;
    const nodes = status.allNodes.filter((node) => !['stopped', 'crashed'].includes(status.state(node).at));
    const labels = [...new Set(volatileReplicas(lab, nodes).map(({ label }) => label))].toSorted();
    if (!isDeepStrictEqual(labels, store.read(key()))) store.write(key(), labels);
  };

  lab.beforeReady(async () => {
    const before = clientBlock.isOn ? null : store.read(key());
    const notice = before && (await findLosses(lab, before, status.startedAt ?? 0));
    if (notice !== null) status.notices.post(NOTICE, notice);
    tracked = lab.runOrNull;
    if (!clientBlock.isOn) remember();
  });
  lab.watch.onAssets(() => {
    if (!clientBlock.isOn) remember();
  });
  clientBlock.before(() => askNodes(lab).then(remember));
  lab.beforeStop(() => {
    if (isTracking() && (!clientBlock.isOn || lab.memory.isPending)) store.write(key(), null);
    tracked = null;
    status.notices.dismiss(NOTICE);
  });
  reportServerCrashes(lab);
}

/** Names the same losses when all servers have crashed while Jetlab ran on, once they are back. */
function reportServerCrashes(lab: LabService): void {
  const { status } = lab;
  const areAll = (at: NodeState['at']) => status.allNodes.every((node) => status.state(node).at === at);
  let crash: { run: LabRun; at: number; before: string[] } | null = null;
  status.snapshot.tap(() => {
    const run = lab.runOrNull;
    if (crash?.run !== run) crash = null;
    if (run === null || status.isStarting) return;
    if (areAll('crashed'))
      crash ??= { run, at: Date.now(), before: volatileReplicas(lab, status.allNodes).map(({ label }) => label) };
    if (crash === null || !areAll('ready')) return;
    findLosses(lab, crash.before, crash.at).then(
      (notice) => notice !== null && status.notices.post(NOTICE, notice),
      // The lab has stopped meanwhile.
      () => undefined,
    );
    crash = null;
  });
}

async function findLosses(lab: LabService, before: readonly string[], startedAt: number): Promise<string | null> {
  const { persistence, allNodes } = lab.status;
  const nodes = await askNodes(lab);
  return describeCrashLosses({
    persistence,
    before,
    replicas: volatileReplicas(lab, nodes),
    hasAllNodes: nodes.length === allNodes.length,
    startedAt,
  });
}

/** Asks each node for its streams, and returns the nodes that have answered. */
async function askNodes({ run, status: { allNodes } }: LabService): Promise<NodeName[]> {
  const answers = await Promise.all(
    allNodes.map(async (node) =>
      run
        .monitorOf(node)
        ?.jsz()
        .catch(() => null),
    ),
  );
  return allNodes.filter((_, i) => answers[i]);
}

/** The replicas at risk in the last answers of these nodes, of all accounts. */
function volatileReplicas({ run, status }: LabService, nodes: readonly NodeName[]): VolatileReplica[] {
  return nodes.flatMap((node) => {
    const edge = status.sites.find((site) => site.kind === 'edge' && site.nodes.includes(node));
    return (run.pollers.get(node)?.monitor.lastAccounts ?? []).flatMap((account) => {
      const owner = (account.id ?? account.name) === run.accountId ? '' : ` of the account ${account.name}`;
      return account.stream_detail
        .filter(({ config }) => status.persistence === 'ephemeral' || config?.storage === 'memory')
        .map(({ name, state, created }) => ({
          label: `${name}${owner}${edge ? ` on the edge ${edge.name}` : ''}`,
          messages: state.messages,
          createdAt: Date.parse(created),
        }));
    });
  });
}
