import { randomBytes } from 'node:crypto';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { natsError } from '#basics/errors/nats-errors.ts';
import { checkConfig } from '#broker/cluster/config/check-config.ts';
import { checkAdditions, findOwnListener, SYSTEM_USER } from '#broker/cluster/config/index.ts';
import { ClusterContext, FaultInjector } from '#broker/cluster/fault/index.ts';
import { askJetStream } from '#broker/cluster/jetstream/ask-once.ts';
import { portsIn } from '#broker/cluster/lab/cluster-layout.ts';
import { Cluster } from '#broker/cluster/lab/cluster.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { QuickElections } from '#broker/cluster/lab/quick-elections.ts';
import { protocolsOf, type LabListeners } from '#broker/cluster/link/model/listeners.ts';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { claimFreeBlock, findFreeBlock } from '#broker/cluster/ports/index.ts';
import type { PortBlock } from '#broker/cluster/ports/model/port-block.ts';
import { launchBrokerHost, type BrokerHost } from '#broker/observe/host/launch.ts';
import { ClusterError } from './cluster-error.ts';
import type { OpenedProject } from './project-process.ts';
import { stepDown } from './step-down.ts';

export interface RunOptions {
  nodes: readonly NodeName[];
  program: { path: string };
  port: number | undefined;
  keepLogs: string | undefined;
  /** The user's lines for the configuration of every server. */
  config: string;
  listeners: LabListeners;
  elections: 'quick' | 'server';
  project: OpenedProject | null;
  /**
   * The entry files of the child processes: broker/observe/host/main.ts and broker/cluster/fault-client/main.ts, or their built
   * versions.
   */
  entries: { brokerHost: string; faultClient: string };
}

/**
 * The resources of one test cluster, such as its folder, ports and processes. They are released when the cluster
 * closes.
 */
export interface Parts {
  dir: string;
  runFile: string;
  temporary: readonly string[];
  releasePorts(): void;
  host: BrokerHost;
  cluster: Cluster;
  context: ClusterContext;
  injector: FaultInjector;
  /** Speeds up leader elections. `null` unless the option `elections` is `quick`. */
  elections: QuickElections | null;
  project: OpenedProject | null;
}

/** Chooses the ports and the folder of a cluster, and starts its broker host. Does not start the servers. */
export async function openParts(options: RunOptions): Promise<Parts> {
  const parent = options.keepLogs === undefined ? tmpdir() : resolve(options.keepLogs);
  await mkdir(parent, { recursive: true });
  const { block, release: releasePorts } = await choosePorts(options);
  const dir = await mkdtemp(join(parent, 'jetlab-cluster-'));
  const stores = join(dir, 'stores');
  const temporary = [options.keepLogs === undefined ? dir : stores];
  const runFile = join(dir, 'broker-host.json');
  try {
    const { entries, nodes, program, project } = options;
    const host = await launchBrokerHost({
      entry: entries.brokerHost,
      runFile,
      logDir: dir,
      temporary,
      keepsParent: false,
    });
    const systemPassword = password();
    const cluster = new Cluster({
      nodes,
      dir,
      storeDir: (node) => join(stores, node),
      block,
      program,
      host,
      secrets: { systemPassword, routePassword: password() },
      additions: additionsOf(options),
      ...(project && { account: project.settings.account, access: project.settings.access }),
      listeners: options.listeners,
    });
    const portOf = (node: NodeName): number => portsIn(cluster.layout.block, node).directClient;
    const context: ClusterContext = new ClusterContext({
      cluster,
      host,
      login: { user: SYSTEM_USER, password: systemPassword },
      clientLogin: NO_LOGIN,
      loadNode: () => null,
      clientEntry: entries.faultClient,
      request: (...asked) => askJetStream(portOf(firstReady(cluster)), ...asked),
      stepDown: (group) => stepDown(group, { portOf, groups: () => context.groups() }),
    });
    const elections = options.elections === 'quick' ? cluster.quickElections() : null;
    const injector = new FaultInjector(context, () => void elections?.watchForLeaderless());
    cluster.onState(() => {
      injector.nodeChanged();
      void elections?.watchForLeaderless();
    });
    cluster.onLayout(() => injector.membersChanged());
    const own = { dir, runFile, temporary, releasePorts, project };
    return { ...own, host, cluster, context, injector, elections };
  } catch (error) {
    releasePorts();
    await removeAll(temporary);
    throw error;
  }
}

/** The extra configuration lines for every server: first the project's, then those of the option `config`. */
function additionsOf({ config, project }: RunOptions): string {
  const own = project?.settings.config;
  return own ? `${own.text}\n${config}` : config;
}

/**
 * Checks the server configuration lines from the project and from the option `config`.
 *
 * @throws ClusterError `option-invalid` for the first mistake
 */
export async function requireValidConfig(
  cluster: Cluster,
  { config, program, project, listeners }: RunOptions,
): Promise<void> {
  for (const { file, text } of [project?.settings.config ?? [], { file: 'config', text: config }].flat()) {
    if (text === '') continue;
    const problem =
      checkAdditions(text) ??
      findOwnListener(text, listeners) ??
      (await checkConfig(program.path, cluster.configText('n1', text), text));
    if (problem === null) continue;
    const where = problem.line === null ? file : `line ${problem.line} of ${file}`;
    throw new ClusterError('option-invalid', `startCluster: ${where} is not valid: ${problem.reason}.`);
  }
}

async function choosePorts({ nodes, port, listeners }: RunOptions): Promise<{ block: PortBlock; release(): void }> {
  const protocols = protocolsOf(listeners);
  if (port === undefined) return claimFreeBlock(nodes, undefined, protocols);
  const { block } = await findFreeBlock({ wanted: port, nodes, protocols });
  return { block, release: () => undefined };
}

/** @throws JetlabError `no-server` */
export function firstReady(cluster: Cluster): NodeName {
  const [ready] = Object.entries(cluster.states()).find(([, state]) => state.at === 'ready') ?? [];
  if (ready === undefined) throw natsError('no-server', { request: 'this request' });
  return ready;
}

/** Deletes these folders with their contents. */
export async function removeAll(paths: readonly string[]): Promise<void> {
  await Promise.all(paths.map((path) => rm(path, { recursive: true, force: true, maxRetries: 5 })));
}

function password(): string {
  return randomBytes(12).toString('base64url');
}
