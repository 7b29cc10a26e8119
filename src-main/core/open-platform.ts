import { explainLimit } from '#broker/cluster/limits/model/explain-limit.ts';
import type { ClusterTimings } from '#broker/index.ts';
import { recoverPorts, savePorts } from '#features/cluster/service/lab-ports.ts';
import { readLastTheme } from '#features/settings/service/last-theme.ts';
import { noWindow } from '#features/settings/service/no-window.ts';
import { SettingsStore } from '#features/settings/service/settings-store.ts';
import { serveTemplates } from '#features/stream/service/serve-templates.ts';
import { TimelineStore } from '#features/timeline/service/timeline-store.ts';
import { Router } from '#platform/rpc/router.ts';
import { AppLog } from '#platform/workspace/app-log.ts';
import { blameFullDisk } from '#platform/workspace/disk-space.ts';
import type { CoreEntries } from '#platform/workspace/entries.ts';
import { Journal } from '#platform/workspace/journal.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { linkedProject, linkProject } from '#platform/workspace/project-folder.ts';
import { Workspace } from '#platform/workspace/workspace.ts';

/** The options that a host passes to the core. Each group of services in the core reads the options that it needs. */
export interface PlatformOptions {
  workspaceDir: string;
  /** The `jetlab.yaml` of the workspace, if the host was started in its folder. */
  project?: string | null;
  cacheDir: string;
  /** The folder of the nats-server that a packaged app includes. */
  bundledDir?: string | undefined;
  entries: CoreEntries;
  /** The folder of the built user interface; `null` if there is no build. */
  rendererDir: string | null;
  hostKind: 'desktop' | 'web' | 'cli';
  version: string;
  /** The first port to try when the port setting is Automatic; 4222 by default. */
  firstPort?: number;
  /** Whether the lab may start with the host. If `false`, it stays off until requested, whatever the settings say. */
  startsLab?: boolean;
  env?: Record<string, string | undefined>;
  /** Resolves when the environment of this process is that of the user's shell. Programs start only then. */
  shellReady?: Promise<void>;
  timings?: Partial<ClusterTimings>;
  /** With `quick`, a killed leader is replaced at once, and not after the servers' election timeout of 4 to 9 s. */
  elections?: 'quick';
}

/** The parts of the core that all services build on: the workspace, the log, and the router where they register. */
export interface Platform {
  options: PlatformOptions;
  workspace: Workspace;
  /** The stores that several features read. */
  stores: { settings: SettingsStore; timeline: TimelineStore };
  /** The `jetlab.yaml` of the workspace; `null` if it belongs to no project. */
  project: string | null;
  journal: Journal;
  log: AppLog;
  router: Router;
  /** The stack that closes everything that the core has opened, in reverse order. */
  ends: AsyncDisposableStack;
}

/** @throws JetlabError `lab-already-running`, `workspace-not-writable`, `database-too-new` */
export function openPlatform(options: PlatformOptions, ends: AsyncDisposableStack): Platform {
  const workspace = ends.adopt(Workspace.open(options.workspaceDir, recoverPorts), (opened) => opened.close());
  ends.defer(() => savePorts(workspace));
  const { database, writes } = workspace;
  if (options.project) linkProject(options.workspaceDir, options.project);
  const stores = {
    settings: new SettingsStore(database, readLastTheme(options.workspaceDir)),
    timeline: new TimelineStore(database, { writes }),
  };
  const log = new AppLog(workspaceFiles(options.workspaceDir).hostLog);
  const { version, hostKind: kind } = options;
  log.write('info', 'host started', { version, pid: process.pid, node: process.version, kind });
  ends.defer(() => log.write('info', 'host ended', { pid: process.pid }));
  const router = new Router(
    (name, error) =>
      log.write('error', `${name} failed`, { stack: error instanceof Error ? error.stack : String(error) }),
    (error) => explainLimit(blameFullDisk(error, options.workspaceDir), workspace.setup.read('access')?.limits),
  );
  router.addEverywhere({ ...serveTemplates(workspace.lab), ...noWindow });
  const journal = new Journal(workspace.files.journal, 'host');
  return { options, workspace, stores, journal, project: linkedProject(options.workspaceDir), log, router, ends };
}
