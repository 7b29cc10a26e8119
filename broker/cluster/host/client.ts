import type { ChildProcess } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import module from 'node:module';
import { join } from 'node:path';
import { Emitter } from '#basics/emitter.ts';
import { commandError } from '#basics/errors/command-errors.ts';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { forkNode } from '#basics/node/forked/forked-process.ts';
import { labError } from '../lab/model/errors.ts';
import type { LogLine } from '../lab/model/node.ts';
import type { ClientListeners, LinkMode, LinkSpec, LinkStats, PortLogin } from '../link/index.ts';
import type { Refusal } from '../link/model/listeners.ts';
import type { ServerSignal } from '../server/server-signal.ts';
import {
  FromBrokerHost,
  LinkStatsList,
  Spawned,
  systemNow,
  type AnyRequest,
  type NodeExit,
  type Request,
  type ServerSpec,
} from './protocol.ts';

/**
 * Time limit for the broker host's ready message, long enough for a busy machine. If the broker host exits early, the
 * launch fails at once.
 */
const LAUNCH_DEADLINE_MS = 30_000;
/** Time limit for the broker host to answer a request, so that a frozen broker host cannot freeze the lab. */
const ANSWER_DEADLINE_MS = 10_000;
/** The share of that time within which the broker host must begin. The rest is for the work and the way back. */
const START_SHARE = 0.8;

/**
 * The host's handle to the servers and links of the broker host. Every promise rejects with `broker-host-gone` when
 * the broker host exits.
 */
export interface ClusterHost {
  readonly pid: number;
  /** Sends a request for the `Observer`. One that times out, or whose signal aborts, is cancelled. */
  askObserver(request: AnyRequest, wait?: Wait): Promise<unknown>;
  /**
   * Opens all of these links, or none if one fails.
   *
   * @throws JetlabError `port-in-use`, which names the program that uses the port
   */
  openLinks(specs: LinkSpec[]): Promise<void>;
  /** Closes the links with these ids, or all links if `links` is left out. */
  closeLinks(links?: string[]): Promise<void>;
  setLinkMode(id: string, mode: LinkMode): Promise<void>;
  /** Replaces the ports of a client link. @throws JetlabError `port-in-use`, `address-not-local` */
  setListeners(id: string, listeners: ClientListeners): Promise<void>;
  /** Opens ports that log their clients in, and stops serving all others. Returns the ports of each login. */
  setLoginPorts(logins: PortLogin[]): Promise<number[][]>;
  /** While blocked, every client link resets its connections, on all of its ports and whatever its mode. */
  setClientsBlocked(isBlocked: boolean): Promise<void>;
  /** Calls the listener whenever a link refuses a client. Returns a function that unsubscribes. */
  onRefusal(listener: (refusal: Refusal) => void): () => void;
  linkStats(): Promise<LinkStats[]>;
  spawnServer(spec: ServerSpec): Promise<{ pid: number }>;
  /** @throws JetlabError `unsupported-here` if the platform does not have the signal. */
  signalServer(node: string, how: ServerSignal): Promise<void>;
  /**
   * Saves the server id from /varz in the run file, which lists the lab's processes. After a crash, the next start
   * recognises the leftover server by this id.
   */
  noteServerId(node: string, pid: number, serverId: string): Promise<void>;
  onExit(listener: (exit: NodeExit) => void): () => void;
  /**
   * Calls the listener with the log lines that are in memory, and then with new ones, in batches every 100 ms. The
   * returned function unsubscribes.
   */
  followLog(nodes: string[], listener: (lines: LogLine[], dropped: number) => void): () => void;
  /** Adds a listener for an unexpected exit of the broker host. */
  onClosed(listener: (reason: string) => void): () => void;
  /** Adds a listener for errors that nothing in the broker host has handled. It keeps running. */
  onFailure(listener: (error: JetlabError) => void): () => void;
  /** Stops the servers, closes the links, and ends the broker host. The servers get one second to stop gracefully. */
  close(): Promise<void>;
}

export interface Wait {
  /** How long the request may wait in the broker host, beyond the usual time for an answer. */
  waitsMs?: number;
  signal?: AbortSignal | undefined;
}

export interface LaunchOptions {
  /** The file of the forked process: broker/observe/host/main.ts, or its built version. */
  entry: string;
  runFile: string;
  /** The folder for broker-host.log, which gets the broker host's own stdout and stderr. */
  logDir: string;
  launchDeadlineMs?: number;
  answerDeadlineMs?: number;
  /** Files and folders that the broker host deletes after its servers have ended, even if its parent was killed. */
  temporary?: readonly string[];
  /**
   * Whether the broker host keeps this process alive. With `false`, this process can exit without closing the broker
   * host, which then exits too.
   */
  keepsParent?: boolean;
}

/** Starts the broker host and waits until it accepts requests. */
export async function launchClusterHost(options: LaunchOptions): Promise<ClusterHost> {
  mkdirSync(options.logDir, { recursive: true });
  const log = openSync(join(options.logDir, 'broker-host.log'), 'a', 0o600);
  const child = forkNode(options.entry, [options.runFile, String(process.pid), ...(options.temporary ?? [])], {
    // Lets the broker host use this process's compile cache.
    env: { NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'] ?? module.getCompileCacheDir() },
    serialization: 'advanced',
    stdio: ['ignore', log, log, 'ipc'],
  });
  closeSync(log);
  const client = new ClusterHostClient(child, options.answerDeadlineMs ?? ANSWER_DEADLINE_MS);
  await client.ready(options.launchDeadlineMs ?? LAUNCH_DEADLINE_MS);
  if (options.keepsParent === false) {
    child.unref();
    child.channel?.unref();
  }
  return client;
}

interface Waiting {
  resolve(value: unknown): void;
  reject(error: Error): void;
  release(): void;
}

class ClusterHostClient implements ClusterHost {
  readonly #child: ChildProcess;
  readonly #answerDeadlineMs: number;
  readonly #waiting = new Map<number, Waiting>();
  readonly #exitListeners = new Emitter<[exit: NodeExit]>();
  readonly #refusalListeners = new Emitter<[refusal: Refusal]>();
  readonly #closedListeners = new Emitter<[reason: string]>();
  readonly #failureListeners = new Emitter<[error: JetlabError]>();
  readonly #logListeners = new Map<number, (lines: LogLine[], dropped: number) => void>();
  readonly #isReady = Promise.withResolvers<void>();
  readonly #hasEnded = Promise.withResolvers<void>();
  #nextId = 1;
  #goneBecause: string | null = null;
  #closing = false;

  constructor(child: ChildProcess, answerDeadlineMs: number) {
    this.#child = child;
    this.#answerDeadlineMs = answerDeadlineMs;
    child.on('message', (message) => this.#take(message));
    child.once('error', (error) => this.#ended(error.message));
    child.once('exit', (code, signal) => this.#ended(signal ? `signal ${signal}` : `exit code ${code}`));
    this.#isReady.promise.catch(() => undefined);
  }

  get pid(): number {
    return this.#child.pid ?? -1;
  }

  async ready(deadlineMs: number): Promise<void> {
    const deadline = setTimeout(() => {
      this.#child.kill('SIGKILL');
      this.#ended(`it was not ready within ${deadlineMs / 1000} s`);
    }, deadlineMs);
    await this.#isReady.promise.finally(() => clearTimeout(deadline));
  }

  async openLinks(specs: LinkSpec[]): Promise<void> {
    await this.#ask({ do: 'open-links', specs });
  }

  async closeLinks(links?: string[]): Promise<void> {
    await this.#ask({ do: 'close-links', ...(links && { links }) });
  }

  async setLinkMode(link: string, mode: LinkMode): Promise<void> {
    await this.#ask({ do: 'set-link-mode', link, mode });
  }

  async setListeners(link: string, listeners: ClientListeners): Promise<void> {
    await this.#ask({ do: 'set-listeners', link, listeners });
  }

  async setLoginPorts(logins: PortLogin[]): Promise<number[][]> {
    return (await this.#ask({ do: 'set-login-ports', logins })) as number[][];
  }

  async setClientsBlocked(isBlocked: boolean): Promise<void> {
    await this.#ask({ do: 'set-clients-blocked', isBlocked });
  }

  onRefusal(listener: (refusal: Refusal) => void): () => void {
    return this.#refusalListeners.on(listener);
  }

  async linkStats(): Promise<LinkStats[]> {
    return LinkStatsList.parse(await this.#ask({ do: 'link-stats' }));
  }

  askObserver(request: AnyRequest, wait?: Wait): Promise<unknown> {
    return this.#send(request, wait);
  }

  async spawnServer(spec: ServerSpec): Promise<{ pid: number }> {
    return Spawned.parse(await this.#ask({ do: 'spawn-server', spec }));
  }

  async signalServer(node: string, how: ServerSignal): Promise<void> {
    await this.#ask({ do: 'signal-server', node, how });
  }

  async noteServerId(node: string, pid: number, serverId: string): Promise<void> {
    await this.#ask({ do: 'note-server-id', node, pid, serverId });
  }

  onExit(listener: (exit: NodeExit) => void): () => void {
    return this.#exitListeners.on(listener);
  }

  followLog(nodes: string[], listener: (lines: LogLine[], dropped: number) => void): () => void {
    const follower = this.#nextId++;
    this.#logListeners.set(follower, listener);
    this.#ask({ do: 'follow-log', follower, nodes }).catch(() => undefined);
    return () => {
      if (!this.#logListeners.delete(follower)) return;
      this.#ask({ do: 'unfollow-log', follower }).catch(() => undefined);
    };
  }

  onClosed(listener: (reason: string) => void): () => void {
    return this.#closedListeners.on(listener);
  }

  onFailure(listener: (error: JetlabError) => void): () => void {
    return this.#failureListeners.on(listener);
  }

  async close(): Promise<void> {
    if (this.#goneBecause !== null) return;
    this.#closing = true;
    this.#ask({ do: 'close' }).catch(() => undefined);
    const force = setTimeout(() => this.#child.kill('SIGKILL'), this.#answerDeadlineMs);
    await this.#hasEnded.promise.finally(() => clearTimeout(force));
  }

  #ask(request: Request): Promise<unknown> {
    return this.#send(request);
  }

  #send(request: AnyRequest, { waitsMs = 0, signal }: Wait = {}): Promise<unknown> {
    if (signal?.aborted) return Promise.reject(commandError('host-disconnected', {}));
    if (this.#goneBecause !== null) {
      return Promise.reject(labError('broker-host-gone', { reason: this.#goneBecause }));
    }
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      const cancel = (error: Error): void => {
        if (this.#settle(id) === undefined) return;
        this.#child.send({ t: 'cancel', id }, () => undefined);
        reject(error);
      };
      const withinMs = this.#answerDeadlineMs + waitsMs;
      const what = `The broker host's answer to ${request.do}`;
      const timeOut = () =>
        cancel(labError('not-ready-in-time', { what, seconds: withinMs / 1000, lastSeen: 'no answer' }));
      // If this process was the busy one, the answer is there but not read yet.
      const deadline = setTimeout(() => setImmediate(timeOut), withinMs);
      const onAbort = () => cancel(commandError('host-disconnected', {}));
      signal?.addEventListener('abort', onAbort);
      const release = (): void => {
        clearTimeout(deadline);
        signal?.removeEventListener('abort', onAbort);
      };
      this.#waiting.set(id, { resolve, reject, release });
      const startBy = systemNow() + START_SHARE * this.#answerDeadlineMs;
      this.#child.send({ t: 'ask', id, request, startBy }, (error) => {
        if (error) this.#settle(id)?.reject(labError('broker-host-gone', { reason: error.message }));
      });
    });
  }

  #settle(id: number): Waiting | undefined {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    waiting?.release();
    return waiting;
  }

  #take(raw: unknown): void {
    const parsed = FromBrokerHost.safeParse(raw);
    if (!parsed.success) {
      this.#child.kill('SIGTERM');
      this.#ended(`it sent an answer that is not valid: ${parsed.error.message}`);
      return;
    }
    const message = parsed.data;
    switch (message.t) {
      case 'ready':
        return this.#isReady.resolve();
      case 'done':
        return this.#settle(message.id)?.resolve(message.value);
      case 'refused':
        return this.#settle(message.id)?.reject(JetlabError.fromData(message.error as ErrorData));
      case 'failure':
        this.#failureListeners.emit(JetlabError.fromData(message.error as ErrorData));
        return;
      case 'exit':
        this.#exitListeners.emit(message.exit);
        return;
      case 'refusal':
        this.#refusalListeners.emit(message.refusal);
        return;
      case 'log':
        return this.#logListeners.get(message.follower)?.(message.lines, message.dropped);
    }
  }

  #ended(reason: string): void {
    if (this.#goneBecause !== null) return;
    this.#goneBecause = reason;
    const gone = labError('broker-host-gone', { reason });
    this.#isReady.reject(gone);
    for (const id of Array.from(this.#waiting.keys())) this.#settle(id)?.reject(gone);
    this.#hasEnded.resolve();
    if (this.#closing) return;
    this.#closedListeners.emit(reason);
  }
}
