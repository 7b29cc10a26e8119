import type { TargetState } from '#basics/nats/connection.ts';
import { isLabServer } from '#features/cluster/service/is-lab-server.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { logSource } from '#features/cluster/service/log-source.ts';
import { ConnectionRegistry, type LabEdge } from '#features/connection/service/connection-registry.ts';
import { CopyService } from '#features/connection/service/copy/copy-service.ts';
import type { Keychain } from '#features/connection/service/keychain.ts';
import { RemoteTargets } from '#features/connection/service/remote-targets.ts';
import { contract } from '#features/contracts.ts';
import type { HealthTimings } from '#features/health/service/health-service.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { valueOf } from '#platform/rpc/serve.ts';
import type { OpenedLab } from './open-lab.ts';
import type { Platform } from './open-platform.ts';
import { targetServices, type TargetExtension } from './target-services.ts';

/** How many of the newest timeline events a diagnosis searches for changes. */
const MAX_EVENTS = 5_000;

export type OpenedServers = ReturnType<typeof openServers>;

export interface ServersOptions {
  /** The system's keychain, unless a test provides its own. */
  keychain?: Keychain | undefined;
  /** The durations of the lab's health checks, so that tests can make them short. */
  healthTimings?: HealthTimings | undefined;
}

/**
 * Opens the services that work on any NATS servers, such as those for streams and consumers. The lab gets one set of
 * them, and so does each connection that is used.
 */
export function openServers(
  { options, workspace, stores, project, journal, router, ends }: Platform,
  { lab, account, listener }: OpenedLab,
  serversOptions: ServersOptions & { extensions: readonly TargetExtension[] },
) {
  const { entries, env = process.env } = options;
  const { extensions } = serversOptions;
  const logs = logSource(lab, 'all');
  const clientLinks = () => clientLinksOf(lab);
  const registry = new ConnectionRegistry({
    dir: options.workspaceDir,
    env,
    keychain: serversOptions.keychain,
    edges: () => edgesOf(lab),
  });
  const remotes = ends.use(
    new RemoteTargets({
      registry,
      entries,
      extensions,
      journal,
      store: workspace.lab,
      files: workspace.files,
      shared: router.everywhere,
      lab: { target: lab, extras: account, login: () => account.loginHelp() },
      isLabServer: (server) => isLabServer(lab, server),
      onBug: router.onBug,
    }),
  );
  const { served, streams, names, live, playground, publish, secrets } = targetServices(
    {
      target: lab,
      entries,
      extensions,
      listener,
      healthTimings: serversOptions.healthTimings,
      journal,
      extras: account,
      store: workspace.lab,
      files: workspace.files,
      log: logs,
      past: {
        changes: (range) => router.hostFor('app').call('history.changes', range),
        events: async (range) => stores.timeline.range({ ...range, limit: MAX_EVENTS }).events,
        faults: () => valueOf(router.source('fault.injections', null)),
      },
      clientUrls: () => clientLinks().map(({ url }) => url),
      clientLinks: () =>
        clientLinks()
          .filter(({ node }) => lab.run.servers.some((server) => server.node === node))
          .map(({ node, url }) => ({ node, address: new URL(url).host })),
      open: (id) => remotes.open(id),
    },
    ends,
  );
  router.onBegin(() => remotes.holdWatched());
  lab.storage.onReplaced(() => streams.forget());
  router.add(served);
  router.addEverywhere({ ...registry.served, ...new CopyService({ lab, publish, remotes, journal }).served });
  const state: TargetState = { kind: 'lab', ...(project !== null && { workspace: workspace.files.root }) };
  router.add({
    'site.state': { spec: contract['site.state'], handler: () => new Cell<TargetState>(state) },
    'site.servers': { spec: contract['site.servers'], handler: () => new Cell(null) },
  });
  return { remotes, streams, names, live, playground, publish, secrets, logs, clientLinks };
}

/** Returns, for each node of the running lab, the URL of the link through which clients connect to it. */
function clientLinksOf(lab: LabService): { node: string; url: string }[] {
  lab.requireRunning();
  return lab.status.nodes.flatMap((node) => {
    const ports = lab.status.block.nodes[node];
    return ports ? [{ node, url: `nats://127.0.0.1:${ports.client}` }] : [];
  });
}

function edgesOf({ runOrNull, status }: LabService): LabEdge[] {
  if (runOrNull === null) return [];
  const { logins } = runOrNull;
  return status.sites.flatMap(({ name, kind, nodes: [node = ''] }) => {
    const ports = status.block.nodes[node];
    if (kind !== 'edge' || !ports) return [];
    const [url, address] = [`nats://127.0.0.1:${ports.client}`, `127.0.0.1:${ports.directClient}`];
    return [{ name, url, address, logins }];
  });
}
