import type { ConnectionId } from '#basics/nats/connection.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { Host } from '#features/contracts.ts';
import { OPTIONAL_FEATURES } from '#features/services.ts';
import { TARGET_EXTENSIONS } from '#features/target-extensions.ts';
import { openLabTools, type LabToolOptions } from './open-lab-tools.ts';
import { openLab } from './open-lab.ts';
import { openPlatform, type Platform, type PlatformOptions } from './open-platform.ts';
import { openServers, type ServersOptions } from './open-servers.ts';
import { failureReporter } from './report-failure.ts';

export type CoreOptions = PlatformOptions & ServersOptions & LabToolOptions;

export interface Core {
  /** The API through which this process's own window or terminal uses the services. */
  host: Host;
  /**
   * Returns the same API for another kind of caller, such as the command line. The timeline shows `actor` as the author
   * of the actions. With `target`, the API works on that connection instead of the lab.
   */
  hostFor(actor: Actor, target?: ConnectionId): Host;
  /** Resolves when the lab is ready for work, and rejects if it fails. Starts the lab if it is off. */
  labReady(): Promise<void>;
  /**
   * Resolves when a client has asked this host to shut down (`jetlab down`). The caller of `createCore` must then call
   * `close`.
   */
  shutdownAsked: Promise<Actor>;
  /**
   * Called when the operating system reports that the computer slept between these times, in milliseconds since the
   * epoch.
   */
  slept(from: number, to: number): void;
  log: Platform['log'];
  /** Logs and shows an error that nothing has handled. */
  reportFailure(error: Error): void;
  /** Stops the load, servers and links, then releases the workspace. */
  close(): Promise<void>;
}

/**
 * Creates the core: all services of Jetlab, without a window. Throws `lab-already-running`, `workspace-not-writable`,
 * `database-too-new`.
 */
export async function createCore(options: CoreOptions): Promise<Core> {
  // Disposed in reverse order: each service closes before the services that it uses.
  const ends = new AsyncDisposableStack();
  try {
    const core = await openServices(options, ends);
    let closing: Promise<void> | null = null;
    return { ...core, close: () => (closing ??= ends.disposeAsync()) };
  } catch (error) {
    await ends.disposeAsync();
    throw error;
  }
}

/** Opens the basic services in the order of their dependencies, then adds the features on top of them. */
async function openServices(options: CoreOptions, ends: AsyncDisposableStack): Promise<Omit<Core, 'close'>> {
  const { keychain, healthTimings, serveMetrics } = options;
  const shutdown = Promise.withResolvers<Actor>();
  const platform = openPlatform(options, ends);
  const opened = openLab(platform);
  const servers = openServers(platform, opened, { extensions: TARGET_EXTENSIONS, keychain, healthTimings });
  const tools = await openLabTools(platform, opened, servers, { serveMetrics, shutdown: shutdown.resolve });
  for (const open of OPTIONAL_FEATURES) open({ ...platform, ...opened, ...servers, ...tools });

  const { router, stores, log } = platform;
  const { lab, recordings, sleeps } = opened;
  const reportFailure = failureReporter(log, lab);
  router.begin();
  recordings.record({
    source: (name) => (name === 'consumer.list' ? router.source(name, { stream: null }) : router.source(name, null)),
    logs: servers.logs,
  });
  if (options.startsLab !== false && stores.settings.read().startWithApp) lab.start(null).catch(() => undefined);
  const hostFor = (actor: Actor, target?: ConnectionId): Host =>
    target === undefined ? router.hostFor(actor) : servers.remotes.hostFor(target, actor);
  return {
    host: hostFor(options.hostKind === 'cli' ? 'cli' : 'app'),
    hostFor,
    labReady: () => lab.start(null),
    shutdownAsked: shutdown.promise,
    slept: (from, to) => sleeps.slept(from, to),
    log,
    reportFailure,
  };
}
