import { isJetlabError } from '#basics/errors/errors.ts';
import type { LabSite } from '#broker/cluster/lab/model/lab-shape.ts';
import type { ServerProgram } from '#broker/cluster/lab/model/lab.ts';
import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import { NO_LISTENERS, protocolsOf, type ClientProtocol } from '#broker/cluster/link/model/listeners.ts';
import { findFreeBlock, hasAddress, type FreeBlock } from '#broker/cluster/ports/index.ts';
import { DEFAULT_PORT_BASE } from '#broker/cluster/ports/model/port-block.ts';
import { launchBrokerHost, type ClusterTimings } from '#broker/index.ts';
import type { Workspace } from '#platform/workspace/workspace.ts';
import { savePorts } from './lab-ports.ts';
import { LabRun } from './lab-run.ts';
import { readAccess } from './read-access.ts';
import { PORT_BASE_KEY } from './store-keys.ts';

export interface OpenRunOptions {
  workspace: Workspace;
  sites: readonly LabSite[];
  /** The path of the script that is started as the broker host process. */
  entry: string;
  fixedPort: () => number | null;
  firstPort?: number | undefined;
  /** Whether to reuse the ports of the last run, even if the default ports are free again. */
  keepsPorts: boolean;
  timings?: Partial<ClusterTimings> | undefined;
  storeDir(node: NodeName): string;
  program(node: NodeName): ServerProgram;
  poll: ConstructorParameters<typeof LabRun>[0]['poll'];
}

/**
 * Prepares a start of the lab: chooses ports, starts the broker host, and creates the `LabRun`. Does not start the
 * servers.
 */
export async function openRun(options: OpenRunOptions): Promise<FreeBlock & { run: LabRun }> {
  const { files, lab, setup } = options.workspace;
  const stored = setup.read('listeners') ?? NO_LISTENERS;
  // A laptop on another network may lack the configured address. The lab then starts without the network listener, and
  // shows a notice.
  const listeners = stored.network && !hasAddress(stored.network.address) ? { ...stored, network: null } : stored;
  const { block, moved } = await choosePorts({
    sites: options.sites,
    protocols: protocolsOf(listeners),
    fixed: options.fixedPort(),
    first: options.firstPort ?? DEFAULT_PORT_BASE,
    lastUsed: lab.read(PORT_BASE_KEY),
    keepsPorts: options.keepsPorts,
  });
  const host = await launchBrokerHost({ entry: options.entry, runFile: files.brokerHostFile, logDir: files.lab });
  const { sites, storeDir, program, timings, poll } = options;
  const account = setup.read('account') ?? undefined;
  const access = readAccess(setup, Date.now());
  const additions = setup.read('own-config') ?? undefined;
  const run = new LabRun({
    host,
    sites,
    dir: files.lab,
    storeDir,
    block,
    program,
    account,
    access,
    additions,
    listeners,
    timings,
    poll,
  });
  lab.write(PORT_BASE_KEY, block.base);
  savePorts(options.workspace);
  return { run, block, moved };
}

/**
 * Chooses the block of ports for a start of the lab. If the settings fix the first port, uses the block that begins
 * there, or throws `port-in-use`. With the setting Automatic, tries the default block, then the block that was used
 * last, then the next free one. So the ports usually stay the same, even while another program uses the default block.
 */
async function choosePorts(options: {
  sites: readonly LabSite[];
  protocols: readonly ClientProtocol[];
  fixed: number | null;
  /** The first port to try if the port setting is Automatic: 4222, except in tests. */
  first: number;
  lastUsed: number | null;
  keepsPorts: boolean;
}): Promise<FreeBlock> {
  const { sites, protocols } = options;
  const nodes = sites.flatMap((site) => site.nodes);
  if (options.fixed !== null) return findFreeBlock({ wanted: options.fixed, nodes, sites, protocols });
  const automatic = await findFreeBlock({ wanted: null, nodes, sites, protocols, from: options.first });
  const prefersLast = options.keepsPorts || automatic.moved !== null;
  if (!prefersLast || options.lastUsed === null || options.lastUsed === automatic.block.base) return automatic;
  try {
    const again = await findFreeBlock({ wanted: options.lastUsed, nodes, sites, protocols });
    return { ...again, moved: automatic.moved };
  } catch (error) {
    if (isJetlabError(error, 'port-in-use')) return automatic;
    throw error;
  }
}
