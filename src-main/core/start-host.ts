import { outliveErrors } from '#basics/node/process/index.ts';
import { serveMetrics } from '#features/metrics/service/metrics-server.ts';
import { startControlServer, type ControlServer } from '#platform/control/control-server.ts';
import { openPageServer, type PageServer } from '#platform/control/page-server.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { createCore, type Core, type CoreOptions } from './core.ts';

interface HostOptions extends Omit<CoreOptions, 'serveMetrics'> {
  port: number;
  /**
   * An already open HTTP server for the user interface, to use instead of a new one. It stays open if the start fails.
   */
  pages?: PageServer | null;
}

export interface RunningHost {
  core: Core;
  control: ControlServer;
  /** Closes the control server first, then the core. You can call it twice. */
  close(): Promise<void>;
}

/**
 * Starts a complete host: the core, and the loopback server for the command line and other windows. If `createCore` or
 * `openPageServer` throws, this closes everything that it has opened and rethrows the error.
 */
export async function startHost(options: HostOptions): Promise<RunningHost> {
  const core = await createCore({ ...options, serveMetrics });
  const outliving = outliveErrors(core.reportFailure);
  const { runFile, lastAddress } = workspaceFiles(options.workspaceDir);
  const { hostKind, version, rendererDir, port } = options;
  let control: ControlServer;
  try {
    const pages = options.pages ?? (await openPageServer({ rendererDir, port, lastAddress }));
    control = startControlServer(pages, { hostFor: core.hostFor, runFile, lastAddress, hostKind, version });
  } catch (error) {
    outliving[Symbol.dispose]();
    await core.close();
    throw error;
  }
  let closing: Promise<void> | null = null;
  return {
    core,
    control,
    close() {
      closing ??= control
        .close()
        .then(() => core.close())
        .finally(() => outliving[Symbol.dispose]());
      return closing;
    },
  };
}
