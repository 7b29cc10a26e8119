import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { JetlabError } from '#basics/errors/errors.ts';
import { forkNode } from '#basics/node/forked/forked-process.ts';
import { version } from '#core/version.ts';
import { connectControl, type ControlClient } from '#platform/control/connect-control.ts';
import type { FromHost, HostStart, ToHost } from './host-messages.ts';
import type { LaunchOptions } from './launch-options.ts';

/** How long to retry connecting to the host of another process, which opens its port a moment after its start. */
const ATTACH_TIMEOUT_MS = 5_000;

export interface ConnectedHost {
  host: ControlClient;
  /** Whether this app has started the host. The host of another process keeps running after the app has quit. */
  isOwn: boolean;
}

/**
 * Starts the host of a workspace as a child process. If another process already runs that lab (`jetlab up --detach`,
 * a browser), the app uses its host instead.
 */
export class HostProcess {
  /** Rejects with the reason if there is no host. */
  readonly connected: Promise<ConnectedHost>;
  /** Called if the app's own host ends without being asked by the app: by `jetlab down` (`null`), or by a crash. */
  onEnd: (crash: string | null) => void = () => {};
  readonly #options: LaunchOptions;
  #child: ChildProcess | null = null;

  constructor(options: LaunchOptions) {
    this.#options = options;
    this.connected = this.start().then(async (isOwn) => ({
      isOwn,
      host: await connectControl(options.workspaceDir, { as: 'app', version, waitMs: ATTACH_TIMEOUT_MS }),
    }));
  }

  /** Resolves with `false` if the workspace has a host already. Connections find a new host by themselves. */
  start(): Promise<boolean> {
    const { hostEntry, workspaceDir, project, firstPort } = this.#options;
    const start: HostStart = { workspaceDir, project, firstPort };
    const child = forkNode(hostEntry, [JSON.stringify(start)], { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
    this.#child = child;
    return new Promise((resolve, reject) => {
      let isReady = false;
      child.on('error', reject);
      child.once('message', (message: FromHost) => {
        isReady = message.t === 'ready';
        if (message.t === 'ready' || message.error.code === 'lab-already-running') resolve(isReady);
        else reject(JetlabError.fromData(message.error));
      });
      child.once('close', (code, signal) => {
        if (this.#child !== child) return;
        this.#child = null;
        const how = signal ?? `exit code ${code}`;
        if (isReady) this.onEnd(code === 0 ? null : how);
        else reject(new Error(`The host has ended with ${how}.`));
      });
    });
  }

  /** The host of another process notices sleep by itself. */
  slept(from: number, to: number): void {
    if (this.#child?.connected) this.#child.send({ slept: [from, to] } satisfies ToHost);
  }

  /** Ends the app's own host with its cluster. */
  async close(): Promise<void> {
    const child = this.#child;
    this.#child = null;
    if (child === null || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, 'exit');
    if (child.connected) child.disconnect();
    await ended;
  }
}
