import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { natsError } from '#basics/errors/nats-errors.ts';
import { additionsFor, maskSecrets, productionFiles } from '#broker/cluster/config/index.ts';
import type { FaultRecipe } from '#broker/cluster/fault/model/fault.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { LabSummary } from '#broker/cluster/lab/model/lab.ts';
import { NODE_OPERATIONS, requireAllowed, type NodeAction } from '#broker/cluster/lab/model/node-operations.ts';
import type { Actor, NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Cluster } from '#broker/index.ts';
import { withTimeline, type TimelineAction } from '#features/event/service/with-timeline.ts';
import type { SeenStream } from '#features/stream/service/seen-streams.ts';
import { clientsOf } from '#features/target/service/clients.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { serve, type ValueSource } from '#platform/rpc/serve.ts';
import { lab as labPart } from '../contract/lab.ts';
import { node as nodePart } from '../contract/node.ts';
import { raft as raftPart } from '../contract/raft.ts';
import { describeMemoryLoss } from '../model/memory-loss.ts';
import { connectionsSource } from './connections-source.ts';
import { isLabServer } from './is-lab-server.ts';
import { NO_LISTENER, type LabListener } from './lab-listener.ts';
import type { LabService } from './lab-service.ts';
import { logSource } from './log-source.ts';
import { heldStreams } from './memory/held-streams.ts';
import type { OwnConfig } from './own-config.ts';
import { RaftLogs } from './raft-logs.ts';
import { reportExposed } from './report-exposed.ts';
import type { ServerVersions } from './server-versions.ts';
import { stepDown } from './step-down.ts';
import { previewWipe, wipe } from './wipe.ts';

export interface ServeLabOptions {
  lab: LabService;
  ownConfig: OwnConfig;
  versions: ServerVersions;
  listener?: LabListener;
  /** Injects a fault, without waiting for its proof. */
  inject(input: { recipe: FaultRecipe; boundMs?: number | undefined }, by: Actor): Promise<unknown>;
  /** The last known streams and their replicas. */
  seenStreams(): readonly SeenStream[];
  shutdown(by: Actor): void;
  summary: ValueSource<LabSummary>;
}

/** Implements the lab, node and raft parts of the contract. Reports actions to `listener`, for the timeline. */
export function serveLab({
  lab,
  ownConfig,
  versions,
  listener = NO_LISTENER,
  inject,
  seenStreams,
  shutdown,
  summary,
}: ServeLabOptions) {
  /**
   * Returns the running cluster if it has the node and the node's state allows the action. Checking first keeps refused
   * actions off the timeline.
   */
  function clusterFor(node: NodeName, action: NodeAction): Cluster {
    requireKnown(lab, node);
    const { cluster } = lab.run;
    requireAllowed(node, action, lab.status.state(node));
    return cluster;
  }

  async function onNode(action: 'start' | 'stop' | 'resume', node: NodeName, by: Actor): Promise<null> {
    const cluster = clusterFor(node, action);
    await withTimeline(listener, { kind: NODE_OPERATIONS[action].kind, by, node }, () =>
      cluster.node(node)[action](by),
    );
    return null;
  }

  const raftLogs = new RaftLogs(lab);
  /**
   * Stops, kills, pauses or otherwise disrupts a node by injecting a fault, so that the action has an id, a proof and
   * an end.
   */
  async function breakNode(
    action: 'stop' | 'kill' | 'pause' | 'lame-duck' | 'restart',
    { node, boundMs }: { node: NodeName; boundMs?: number | undefined },
    by: Actor,
  ): Promise<null> {
    clusterFor(node, action);
    await inject({ recipe: { kind: `node.${action}`, aim: { by: 'node', node } }, boundMs }, by);
    return null;
  }

  /**
   * Stops a node, usually by injecting a fault. It stops the node directly in two cases: if the node has no process
   * (the stop then only cancels its pending restart), and on Windows (where a node cannot be stopped gracefully).
   */
  function stop(input: { node: NodeName }, by: Actor): Promise<null> {
    const isFault = 'pid' in lab.status.state(input.node) && process.platform !== 'win32';
    return isFault ? breakNode('stop', input, by) : onNode('stop', input.node, by);
  }

  return {
    ...serve(labPart, {
      'lab.snapshot': () => lab.status.snapshot,
      'lab.summary': () => summary,
      'lab.start': async (_, { actor }) => {
        ownConfig.requireStartable(actor);
        await withTimeline(listener, { kind: 'lab.start', by: actor }, () => lab.start(actor));
      },
      'lab.stop': (_, { actor }) => withTimeline(listener, { kind: 'lab.stop', by: actor }, () => lab.stop(actor)),
      'lab.reset': async ({ confirm }, { actor }) => {
        requireConfirmed(confirm, 'reset');
        await withTimeline(listener, { kind: 'lab.reset', by: actor }, () => lab.reset(actor));
      },
      'lab.setPersistence': async ({ persistence, acceptsLoss }, { actor }) => {
        const action = { kind: 'lab.setPersistence', by: actor, persistence } as const;
        await withTimeline(listener, action, () => lab.setPersistence(persistence, actor, acceptsLoss));
      },
      'lab.memoryLoss': async ({ stops, written = [] }) => describeMemoryLoss(await heldStreams(lab), stops, written),
      'lab.restartLoss': async ({ stops, version }) => {
        // Finding a version can download it, which a preview should do only if the answer depends on it.
        const matters = version !== undefined && (await lab.memory.plan(stops)).carried.length > 0;
        const release = matters ? (await lab.programs.find(version)).version : undefined;
        return (await lab.memory.plan(stops, release)).loss;
      },
      'lab.ownConfig': () => ownConfig.text,
      'lab.writeOwnConfig': async ({ text, acceptsLoss }, { actor }) => ({
        how: await withTimeline(listener, { kind: 'lab.writeOwnConfig', by: actor }, () =>
          ownConfig.write(text, actor, acceptsLoss),
        ),
        exposed: await reportExposed(lab.run, lab.status),
      }),
      'lab.useVersion': async ({ version, node, acceptsLoss }, { actor }) => {
        if (node !== null) requireKnown(lab, node);
        return { release: await versions.use(version, node, actor, acceptsLoss) };
      },
      'lab.giveVersionsBack': (_, { actor }) => versions.giveBack(actor),
      'lab.productionFiles': ({ target }) => {
        const { sites, program } = lab.status;
        const { account, access, additions } = lab.run.cluster;
        const shape = { sites, account, access, version: program?.version ?? 'latest' };
        // Number the nodes by their position in the lab. The placeholder `{node}` in the user's configuration lines
        // then becomes one digit, even for a node named n12.
        const linesOf = (node: NodeName) => additionsFor(additions, `n${lab.status.allNodes.indexOf(node) + 1}`);
        return { files: productionFiles({ ...shape, additions: linesOf }, target) };
      },
      'lab.hasServer': (server) => isLabServer(lab, server),
      'lab.lookAgain': () => lab.watch.refresh(),
      'lab.dismissNotice': ({ id }) => {
        lab.status.notices.dismiss(id);
        lab.status.publish();
      },
      'lab.shutdown': (_, { actor }) => {
        // Delay the shutdown, so that the response is sent first.
        setTimeout(() => shutdown(actor), 20);
      },
    }),
    ...serve(nodePart, {
      'node.start': ({ node }, { actor }) => onNode('start', node, actor),
      'node.stop': (input, { actor }) => stop(input, actor),
      'node.kill': (input, { actor }) => breakNode('kill', input, actor),
      'node.pause': (input, { actor }) => breakNode('pause', input, actor),
      'node.resume': ({ node }, { actor }) => onNode('resume', node, actor),
      'node.lameDuck': (input, { actor }) => breakNode('lame-duck', input, actor),
      'node.restart': (input, { actor }) => breakNode('restart', input, actor),
      'node.previewWipe': ({ node }) => {
        requireKnown(lab, node);
        return previewWipe(lab, node, seenStreams());
      },
      'node.wipe': async ({ node, confirm }, { actor }) => {
        requireKnown(lab, node);
        requireConfirmed(confirm, node);
        requireAllowed(node, 'wipe', lab.status.state(node));
        return withTimeline(listener, { kind: 'node.wipe', by: actor, node }, () => wipe(lab, node, seenStreams()));
      },
      'node.config': async ({ node }) => {
        requireKnown(lab, node);
        const path = join(lab.storage.nodeDir(node), 'nats-server.conf');
        const text = await readFile(path, 'utf8').catch(() => lab.runOrNull?.cluster.configText(node));
        if (text === undefined) throw labError('lab-not-running', { workspace: lab.storage.nodeDir(node) });
        return { path, text: maskSecrets(text) };
      },
      'node.connections': ({ nodes }) => connectionsSource(lab, nodes),
      'node.subscriptions': async ({ node, cid }) => {
        const client = (await clientsOf(lab, node)).find((item) => item.cid === cid);
        return (client?.subscriptions_list_detail ?? [])
          .map(({ subject, qgroup, msgs }) => ({ subject, queue: qgroup || null, messages: msgs }))
          .toSorted((a, b) => a.subject.localeCompare(b.subject, 'en'));
      },
      'node.history': () => lab.status.history,
      'node.log': ({ nodes }) => logSource(lab, nodes),
    }),
    ...serve(raftPart, {
      'raft.groups': () => lab.status.groups,
      'raft.log': ({ group }) => raftLogs.of(group),
      'raft.logs': () => raftLogs.all,
      'raft.stepDown': async ({ group: id, preferred }, { actor }) => {
        const groupNow = (wanted: string) => lab.status.group(wanted);
        const { system, account } = lab.run;
        const group = groupNow(id);
        if (group === null) throw natsError('group-unknown', { group: id });
        const { leader: from } = group;
        const action: TimelineAction = {
          kind: 'raft.stepDown',
          by: actor,
          group: id,
          from,
          preferred: preferred ?? null,
        };
        return withTimeline(listener, action, () => stepDown({ system, account, groupNow }, group, preferred));
      },
    }),
  };
}

function requireKnown(lab: LabService, node: NodeName): void {
  if (lab.status.allNodes.includes(node)) return;
  throw labError('node-unknown', { node, known: [...lab.status.allNodes] });
}
