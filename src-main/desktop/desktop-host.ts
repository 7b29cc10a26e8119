import { isJetlabError } from '#basics/errors/errors.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { startHost } from '#core/start-host.ts';
import { version } from '#core/version.ts';
import type { Host } from '#features/contracts.ts';
import { connectControl } from '#platform/control/connect-control.ts';
import type { LaunchOptions } from './launch-options.ts';

export interface DesktopHost {
  host: Host;
  /** Returns the API for a connection to servers outside the lab. */
  hostOf(target: ConnectionId): Host;
  /** Whether the host runs in this process. A host in another process keeps running after the window closes. */
  isOwn: boolean;
  /**
   * Resolves when a client asks this host to stop (`jetlab down`). Never resolves if the window uses the lab of another
   * process.
   */
  shutdownAsked: Promise<unknown>;
  /** Reports when the host of another process is lost, and when it is back. A host in this process is never lost. */
  onConnection: (notify: (isConnected: boolean) => void) => void;
  /**
   * Called when the system reports that the computer slept. A host in another process is not notified, because it
   * notices sleep by itself.
   */
  slept(from: number, to: number): void;
  close(): Promise<void>;
}

/**
 * How long to retry connecting to another process's host. A host that has just started opens its control server a
 * moment later.
 */
const ATTACH_TIMEOUT_MS = 5_000;

/**
 * Starts a host in this process. If another process already runs the workspace's lab (`jetlab up --detach`, a browser),
 * connects to that one instead; that lab keeps running when this window closes.
 */
export async function openHost(options: LaunchOptions): Promise<DesktopHost> {
  const { workspaceDir, project, cacheDir, bundledDir, entries, rendererDir, firstPort } = options;
  try {
    const running = await startHost({
      workspaceDir,
      project,
      cacheDir,
      entries,
      rendererDir,
      version,
      bundledDir,
      ...(firstPort === undefined ? {} : { firstPort }),
      hostKind: 'desktop',
      port: 0,
    });
    return {
      host: running.core.host,
      hostOf: (target) => running.core.hostFor('app', target),
      isOwn: true,
      shutdownAsked: running.core.shutdownAsked,
      onConnection: () => {},
      slept: running.core.slept,
      close: () => running.close(),
    };
  } catch (error) {
    if (!isJetlabError(error, 'lab-already-running')) throw error;
    const attached = await connectControl(workspaceDir, { as: 'app', version, waitMs: ATTACH_TIMEOUT_MS });
    const never = new Promise<never>(() => undefined);
    return {
      host: attached,
      hostOf: (target) => attached.hostOf(target),
      isOwn: false,
      shutdownAsked: never,
      onConnection: (notify) => void attached.onConnection(notify),
      slept: () => {},
      close: async () => attached.close(),
    };
  }
}
