import { Emitter } from '#basics/emitter.ts';
import type { ConnectionId } from '#basics/nats/connection.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { ClientActor } from '#broker/cluster/lab/model/node.ts';
import type { Host } from '#features/contracts.ts';
import { messagesOf } from '../protocol/long-frame.ts';
import { WireClient } from '../protocol/wire-client.ts';
import { workspaceFiles } from '../workspace/paths.ts';
import type { LoopbackSocket } from './loopback-socket.ts';
import { openLine, parseFrame } from './open-line.ts';

/**
 * A client for a host that runs in another process. It reconnects automatically, even if the host has restarted on
 * another port.
 */
export interface ControlClient extends Host {
  /** Returns the host's API for a saved connection to servers outside the lab. */
  hostOf(target: ConnectionId): Host;
  /**
   * Adds a listener that gets `false` when the connection is lost, and `true` when it is back. After a reconnect, all
   * subscriptions start again.
   */
  onConnection(notify: (isConnected: boolean) => void): () => void;
  close(): void;
}

const RECONNECT_MS = 250;

/**
 * Connects to the running host of a workspace. Its port and token are in the workspace's run file. The host must prove
 * that it knows the token, because the file may be stale and another program may have the port by now.
 *
 * @param options.version the version of Jetlab that the host must have, because the contract changes with it
 * @param options.waitMs how long to wait for a host that is still opening its control server
 * @param options.ownsWork the host stops the work that this client has started when the connection closes, for any
 * reason
 * @throws JetlabError `lab-not-running`, `lab-other-version`
 */
export async function connectControl(
  workspaceDir: string,
  options: { as?: ClientActor; version?: string | undefined; waitMs?: number; ownsWork?: boolean } = {},
): Promise<ControlClient> {
  const runFile = workspaceFiles(workspaceDir).runFile;
  const client = { as: options.as ?? 'app', ownsWork: options.ownsWork ?? false };
  const silence: { silentPid?: number } = {};
  const connect = () => openLine(runFile, client, (pid) => (silence.silentPid = pid));
  let line = await connect();
  if (options.waitMs !== undefined) {
    const deadline = performance.now() + options.waitMs;
    while (line === null && performance.now() < deadline) {
      await new Promise((resolve) => setTimeout(resolve, 50));
      line = await connect();
    }
  }
  if (line === null) throw labError('lab-not-running', { workspace: workspaceDir, ...silence });
  const { version = line.version } = options;
  if (line.version !== version) {
    line.socket.close();
    throw labError('lab-other-version', { workspace: workspaceDir, running: line.version, own: version });
  }
  return reconnecting(line.socket, async () => {
    const next = await connect();
    if (next?.version === version) return next.socket;
    next?.socket.close();
    return null;
  });
}

function reconnecting(first: LoopbackSocket, connect: () => Promise<LoopbackSocket | null>): ControlClient {
  const listeners = new Emitter<[isConnected: boolean]>();
  let line = first;
  let isClosed = false;
  const wire = new WireClient((frame) => {
    if (line.isOpen) for (const message of messagesOf(frame)) line.send(message);
  });

  function adopt(next: LoopbackSocket): void {
    line = next;
    line.onText = (text) => {
      const frame = parseFrame(text);
      if (frame !== null) wire.receive(frame);
    };
    line.onClose = () => {
      wire.lost();
      if (isClosed) return;
      listeners.emit(false);
      void reconnect();
    };
    wire.opened();
    listeners.emit(true);
  }

  async function reconnect(): Promise<void> {
    const next = isClosed ? null : await connect();
    if (isClosed) next?.close();
    else if (next === null) setTimeout(() => void reconnect(), RECONNECT_MS);
    else adopt(next);
  }

  adopt(first);
  return {
    ...wire.hostOf(null),
    hostOf: (target) => wire.hostOf(target),
    onConnection: (listener) => listeners.on(listener),
    close() {
      isClosed = true;
      line.close();
    },
  };
}
