import type { ConnectionId } from '#domain/connection/connection.ts';
import { JetlabError } from '#domain/errors.ts';
import type { ClientActor } from '#domain/lab/node.ts';
import type { Batch } from '../contract/contract.ts';
import type { Host } from '../contract/index.ts';
import { workspaceFiles } from '../core/ground/workspace/paths.ts';
import type { ControlLine } from './control-line.ts';
import { openLine } from './open-line.ts';

/** The host of another process. Reconnects by itself, even if the host has restarted on another port. */
export interface ControlClient extends Host {
  /** The host of a connection to other servers, in the same process. */
  hostOf(site: ConnectionId): Host;
  /** `false` when the connection is lost, `true` when it is back. Then all watches start again. */
  onConnection(tell: (isConnected: boolean) => void): () => void;
  close(): void;
}

type OnRefused = (error: JetlabError) => void;
type Watch = { name: string; params: unknown; site?: ConnectionId; onRefused: OnRefused | undefined } & (
  { onValue: (value: unknown) => void } | { onBatch: (batch: Batch<unknown>, restarted: boolean) => void }
);

const RECONNECT_MS = 250;

/**
 * Connects to the running host of a workspace through its run file. The host must prove that it knows the token of the
 * file, because another program may use the port of an old file. Throws `lab-not-running`.
 *
 * @param options.waitMs how long to wait for a host that is still opening its control server
 */
export async function connectControl(
  workspaceDir: string,
  options: { as?: ClientActor; waitMs?: number } = {},
): Promise<ControlClient> {
  const runFile = workspaceFiles(workspaceDir).runFile;
  const connect = (): Promise<ControlLine | null> => openLine(runFile, options.as ?? 'app');
  let line = await connect();
  if (options.waitMs !== undefined) {
    const deadline = performance.now() + options.waitMs;
    while (line === null && performance.now() < deadline) {
      await pause(50);
      line = await connect();
    }
  }
  if (line === null) throw new JetlabError('lab-not-running', { workspace: workspaceDir });
  return new ReconnectingHost(line, connect) as unknown as ControlClient;
}

class ReconnectingHost {
  readonly #connect: () => Promise<ControlLine | null>;
  readonly #watches = new Map<number, Watch>();
  readonly #listeners = new Set<(isConnected: boolean) => void>();
  #line: ControlLine | null = null;
  #nextWatch = 0;
  #isClosed = false;

  constructor(line: ControlLine, connect: () => Promise<ControlLine | null>) {
    this.#connect = connect;
    this.#use(line);
  }

  hostOf(site: ConnectionId): Host {
    const host = {
      call: (name: string, input: unknown) => this.call(name, input, site),
      watch: (name: string, params: unknown, onValue: (value: unknown) => void, onRefused?: OnRefused) =>
        this.#add({ name, params, onValue, onRefused, site }),
      follow: (
        name: string,
        params: unknown,
        onBatch: (batch: Batch<unknown>, restarted: boolean) => void,
        onRefused?: OnRefused,
      ) => this.#add({ name, params, onBatch, onRefused, site }),
    };
    return host as unknown as Host;
  }

  async call(name: string, input: unknown, site?: ConnectionId): Promise<unknown> {
    if (this.#line === null) throw new JetlabError('host-disconnected', {});
    const output = await this.#line.call(name, input, site);
    // The host cannot know that this window belongs to another process.
    return name === 'app.info' && typeof output === 'object' ? { ...output, attached: true } : output;
  }

  watch(name: string, params: unknown, onValue: (value: unknown) => void, onRefused?: OnRefused): () => void {
    return this.#add({ name, params, onValue, onRefused });
  }

  follow(
    name: string,
    params: unknown,
    onBatch: (batch: Batch<unknown>, restarted: boolean) => void,
    onRefused?: OnRefused,
  ): () => void {
    return this.#add({ name, params, onBatch, onRefused });
  }

  onConnection(tell: (isConnected: boolean) => void): () => void {
    this.#listeners.add(tell);
    return () => void this.#listeners.delete(tell);
  }

  close(): void {
    this.#isClosed = true;
    this.#watches.clear();
    this.#line?.close();
    this.#line = null;
  }

  #add(watch: Watch): () => void {
    const id = this.#nextWatch++;
    this.#watches.set(id, watch);
    this.#line?.watch(id, watch.name, watch.params, watch.site);
    return () => {
      if (this.#watches.delete(id)) this.#line?.unwatch(id);
    };
  }

  #use(line: ControlLine): void {
    this.#line = line;
    line.onValue = (id, value) => {
      const watch = this.#watches.get(id);
      if (watch !== undefined && 'onValue' in watch) watch.onValue(value);
    };
    line.onBatch = (id, batch, restarted) => {
      const watch = this.#watches.get(id);
      if (watch !== undefined && 'onBatch' in watch) watch.onBatch(batch, restarted);
    };
    line.onRefused = (id, error) => {
      this.#watches.get(id)?.onRefused?.(error);
    };
    line.onLost = () => {
      if (this.#isClosed) return;
      this.#line = null;
      this.#tell(false);
      void this.#reconnect();
    };
    for (const [id, watch] of this.#watches) line.watch(id, watch.name, watch.params, watch.site);
  }

  async #reconnect(): Promise<void> {
    while (!this.#isClosed) {
      const line = await this.#connect();
      if (line !== null) {
        if (this.#isClosed) line.close();
        else {
          this.#use(line);
          this.#tell(true);
        }
        return;
      }
      await pause(RECONNECT_MS);
    }
  }

  #tell(isConnected: boolean): void {
    for (const listener of [...this.#listeners]) listener(isConnected);
  }
}

/** Does not keep the process running. */
function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
