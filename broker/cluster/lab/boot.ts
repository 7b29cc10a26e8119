import { setTimeout as delay } from 'node:timers/promises';
import { isJetlabError, type JetlabError } from '#basics/errors/errors.ts';
import { NodeMonitor } from '../monitor/index.ts';
import { agreedLeader, countRoutes, unlistedNodes, type RouteCount } from './boot-evidence.ts';
import { BootLog } from './boot-log.ts';
import { labError } from './model/errors.ts';
import { regionNodes, type LabSite } from './model/lab-shape.ts';
import type { BootStep } from './model/lab.ts';
import type { NodeName, NodePorts, NodeState } from './model/node.ts';
import { hasQuorum } from './model/topology.ts';
import { nextPollMs } from './readiness.ts';

/**
 * Time limits for the case that all nodes are ready but the meta leader does not list one of them. In about one of
 * fifteen first starts on a busy machine, a meta leader of nats-server 2.10 adds the third node only after that node
 * has restarted. If a restart does not help, the start still succeeds and reports the node, because the cluster works
 * without it.
 */
const UNLISTED = { restartAfterMs: 8_000, giveUpMs: 15_000 };

/**
 * Now and then, a process of nats-server 2.10 sends no Raft message at all. Two such nodes of three leave the cluster
 * without a meta leader until they restart. With all routes up, sound nodes have held two elections within this time.
 */
const NO_LEADER_MS = 20_000;

/** Matches what `/healthz` says of a server that works, except for one stream or consumer. */
const UNHEALTHY_ASSET = /^JetStream (?:stream|consumer) '/;

/** The result of a start: the nodes that run, but did not become fully ready in time. */
export interface BootResult {
  /** The nodes that run although the meta leader does not list them. They get no replicas. */
  unlisted: NodeName[];
  /** The nodes that are still `joining`, with the reason from `/healthz`. */
  unhealthy: { node: NodeName; reason: string }[];
}

interface BootOptions {
  /** All nodes of the lab. */
  nodes: readonly NodeName[];
  sites: readonly LabSite[];
  ports(node: NodeName): NodePorts;
  stateOf(node: NodeName): NodeState;
  /** Returns the meta leader that this node named in its latest answer. */
  metaLeaderSeenBy(node: NodeName): string | null;
  /** Restarts a node. Called for a node that has failed to join the meta group. */
  restart(node: NodeName): Promise<void>;
  /** Resolves when the state of a node changes, so that the next check can run at once. */
  nextChange(): Promise<void>;
  /** Limit for the time from the start until all nodes are ready, in milliseconds. */
  timeoutMs: number;
  /**
   * Whether the start succeeds after `timeoutMs` if every node answers and a majority works, but some stay `joining`.
   * Such a lab serves clients, and the user needs it running to save the data or to repair the node.
   */
  acceptsUnhealthy: boolean;
  /** When aborted, the boot rejects with the `reason` of the signal. */
  signal: AbortSignal;
  report(step: BootStep): void;
}

/**
 * Follows a start of the whole cluster, from processes to JetStream, and reports each step with its evidence.
 * Supervisors start the nodes. Resolves when every node is ready, and the meta leader lists it.
 *
 * @throws JetlabError `node-exited-at-start` if a node has crashed and Jetlab will not restart it, `node-wrong-state`
 * if a node was stopped during the start, `not-ready-in-time` after the timeout
 */
export async function followBoot(options: BootOptions): Promise<BootResult> {
  const startedAt = Date.now();
  const log = new BootLog(startedAt, options.report);
  const monitors = options.nodes.map((node) => new NodeMonitor({ node, monitorPort: options.ports(node).monitor }));
  const restarted = new Set<NodeName>();
  // A node that ran before this start can have streams in memory, which a restart would empty.
  const mayRestart = regionNodes(options.sites).filter((node) => !hasAnswered(options.stateOf(node)));
  try {
    for (;;) {
      options.signal.throwIfAborted();
      await checkProgress(options, log, monitors, startedAt);
      if (failsToElect(options, log)) await Promise.all(mayRestart.splice(0).map(options.restart));
      const unlisted = await checkJetStream(options, log, monitors, restarted);
      if (log.isOver) return { unlisted, unhealthy: [] };
      const waitedMs = Date.now() - startedAt;
      if (waitedMs > options.timeoutMs) return endLate(options, log, waitedMs);
      await nextOccasion(options, nextPollMs(waitedMs));
    }
  } catch (error) {
    const node = isJetlabError(error, 'node-exited-at-start') ? error.details.node : null;
    log.failed(error instanceof Error ? error.message : String(error), node);
    throw error;
  } finally {
    for (const monitor of monitors) monitor.close();
  }
}

/** Waits until the next check: the given time, or less if a node changes or the boot is aborted. */
async function nextOccasion(options: BootOptions, ms: number): Promise<void> {
  const occasion = new AbortController();
  const signal = AbortSignal.any([options.signal, occasion.signal]);
  void options.nextChange().then(() => occasion.abort());
  await delay(ms, undefined, { signal }).catch(() => undefined);
}

async function checkProgress(
  options: BootOptions,
  log: BootLog,
  monitors: readonly NodeMonitor[],
  startedAt: number,
): Promise<void> {
  checkProcesses(options, log, startedAt);
  if (!log.isDone('processes')) return;
  if (regionNodes(options.sites).length === 1) {
    log.done('routes', 'a single server has no routes', null);
    log.done('meta-leader', 'a single server needs none', null);
  } else if (!log.isDone('meta-leader')) {
    if (!log.isDone('routes')) checkRoutes(await countRoutes(options.sites, monitors), log);
    checkLeader(options, leaderSeen(options), log);
  }
}

function checkProcesses(options: BootOptions, log: BootLog, startedAt: number): void {
  const left = options.nodes.find((node) => wasStoppedAfter(options.stateOf(node), startedAt));
  if (left !== undefined) {
    throw labError('node-wrong-state', { node: left, action: 'become ready', state: 'stopped' });
  }
  const gaveUp = options.nodes.find((node) => gaveUpAfter(options.stateOf(node), startedAt));
  if (gaveUp !== undefined) throw exitedAtStart(gaveUp, options.stateOf(gaveUp));
  if (log.isDone('processes')) return;

  const answering = options.nodes.filter((node) => hasAnswered(options.stateOf(node)));
  const silent = options.nodes.find((node) => !answering.includes(node)) ?? null;
  if (silent === null) {
    const ports = options.nodes.map((node) => options.ports(node).client);
    const verb = ports.length === 1 ? 'answers' : 'answer';
    log.done('processes', `${list(options.nodes)} ${verb} on ${plural('port', ports.length)} ${list(ports)}`, null);
    return;
  }
  const state = options.stateOf(silent);
  const evidence =
    state.at === 'crashed'
      ? `${silent} stopped${state.fatal === null ? '' : `: ${state.fatal}`}; Jetlab starts it again`
      : `${answering.length} of ${options.nodes.length} answer`;
  log.progress('processes', answering.length, options.nodes.length, evidence, silent);
}

function checkRoutes(routes: RouteCount, log: BootLog): void {
  const evidence = `${routes.up} of ${routes.total} routes`;
  if (routes.up === routes.total) log.done('routes', evidence, null);
  else log.progress('routes', routes.up, routes.total, evidence, null);
}

/**
 * Returns the meta leader that all nodes agree on. If all nodes are ready but disagree, returns the leader named by the
 * node that became ready last. Jetlab stops polling a node once it is ready, so after a second election the answers of
 * the other nodes may be stale.
 */
function leaderSeen(options: BootOptions): NodeName | null {
  const nodes = regionNodes(options.sites);
  const agreed = agreedLeader(nodes.map(options.metaLeaderSeenBy));
  if (agreed !== null || !nodes.every((node) => options.stateOf(node).at === 'ready')) return agreed;
  const [last] = nodes.toSorted((a, b) => options.stateOf(b).since - options.stateOf(a).since);
  return last === undefined ? null : options.metaLeaderSeenBy(last);
}

/**
 * Updates the boot step "meta leader". Nodes can agree on a leader before all routes are up. To keep the steps in
 * order, this step is marked as done only after the step "routes".
 */
function checkLeader(options: BootOptions, leader: NodeName | null, log: BootLog): void {
  if (leader !== null) {
    if (log.isDone('routes')) log.done('meta-leader', `${leader} leads`, leader);
    return;
  }
  const waitingFor = options.nodes.flatMap((node) => {
    const state = options.stateOf(node);
    return state.at === 'joining' ? [`${node}: ${state.waitingFor}`] : [];
  });
  log.progress('meta-leader', 0, 1, `Electing${waitingFor[0] === undefined ? '' : `. ${waitingFor[0]}`}`, null);
}

function failsToElect(options: BootOptions, log: BootLog): boolean {
  const hasNoLeader = (node: NodeName) => options.metaLeaderSeenBy(node) === null;
  return log.runningMs('meta-leader') > NO_LEADER_MS && regionNodes(options.sites).every(hasNoLeader);
}

/**
 * Updates the boot step "jetstream", and returns the nodes that the meta leader does not list as peers. The result is
 * empty until all nodes are ready. If exactly one node stays unlisted, it is restarted once.
 */
async function checkJetStream(
  options: BootOptions,
  log: BootLog,
  monitors: readonly NodeMonitor[],
  restarted: Set<NodeName>,
): Promise<NodeName[]> {
  if (!log.isDone('meta-leader')) return [];
  const ready = options.nodes.filter((node) => options.stateOf(node).at === 'ready');
  const late = options.nodes.find((node) => !ready.includes(node)) ?? null;
  const { length: total } = options.nodes;
  if (late !== null) {
    log.progress('jetstream', ready.length, total, `${ready.length} of ${total} are ready`, late);
    return [];
  }
  const members = regionNodes(options.sites);
  const unlisted = await unlistedNodes(monitors.filter(({ node }) => members.includes(node)));
  const [first = null] = unlisted;
  const waitedMs = Date.now() - Math.max(...options.nodes.map((node) => options.stateOf(node).since));
  if (first === null || waitedMs > UNLISTED.giveUpMs) {
    log.done('jetstream', `${list(options.nodes)} ${total === 1 ? 'is' : 'are'} ready`, first);
    return unlisted;
  }
  log.progress('jetstream', total - unlisted.length, total, `The meta leader does not list ${first} yet`, first);
  // Restart a node only if it is the only unlisted one. While there is no meta leader, all nodes count as unlisted.
  if (waitedMs >= UNLISTED.restartAfterMs && unlisted.length === 1 && !restarted.has(first)) {
    restarted.add(first);
    await options.restart(first);
  }
  return unlisted;
}

function hasAnswered(state: NodeState): boolean {
  return state.at !== 'starting' && state.at !== 'crashed' && state.at !== 'stopped';
}

/**
 * Whether the node was stopped during this start. A stop before `startedAt` does not count: that node is about to be
 * started by its supervisor.
 */
function wasStoppedAfter(state: NodeState, startedAt: number): boolean {
  return state.at === 'stopped' && state.how !== 'never-started' && state.since > startedAt;
}

function gaveUpAfter(state: NodeState, startedAt: number): boolean {
  return state.at === 'crashed' && state.retryAt === null && state.since > startedAt;
}

function exitedAtStart(node: NodeName, state: NodeState): JetlabError {
  if (state.at !== 'crashed') throw new Error(`${node} is ${state.at}, not crashed`);
  const { exitCode, signal, fatal } = state;
  return labError('node-exited-at-start', { node, exitCode, signal, fatal });
}

/** Handles a start that has reached its time limit. Throws, unless `acceptsUnhealthy` is set and a majority works. */
function endLate(options: BootOptions, log: BootLog, waitedMs: number): BootResult {
  const late = options.nodes.filter((node) => options.stateOf(node).at !== 'ready');
  const unhealthy = late.flatMap((node) => {
    const state = options.stateOf(node);
    return state.at === 'joining' ? [{ node, reason: state.waitingFor }] : [];
  });
  const members = regionNodes(options.sites);
  const working = members.filter((member) =>
    unhealthy.every(({ node, reason }) => node !== member || UNHEALTHY_ASSET.test(reason)),
  );
  const serves = unhealthy.length === late.length && log.isDone('routes') && hasQuorum(working.length, members.length);
  const [first] = unhealthy;
  if (!options.acceptsUnhealthy || first === undefined || !serves) throw tooLate(options, waitedMs);
  // The nodes can disagree here, because a node that is ready is not asked again after a second election.
  log.done('meta-leader', 'a majority knows a leader', null);
  log.done('jetstream', `${list(late)} ${late.length === 1 ? 'is' : 'are'} not ready`, first.node);
  return { unlisted: [], unhealthy };
}

function tooLate(options: BootOptions, waitedMs: number): JetlabError {
  const lastSeen = options.nodes.map((node) => `${node} ${words(options.stateOf(node))}`).join(', ');
  const seconds = Math.round(waitedMs / 1_000);
  return labError('not-ready-in-time', { what: 'Starting the cluster', seconds, lastSeen });
}

function words(state: NodeState): string {
  return state.at === 'joining' ? `joining (${state.waitingFor})` : state.at;
}

function list(items: readonly (string | number)[]): string {
  return items.join(' ');
}

function plural(word: string, count: number): string {
  return count === 1 ? word : `${word}s`;
}
