import { isDiskFull } from '#basics/errors/workspace-errors.ts';
import { labError } from '../lab/model/errors.ts';
import type { LogLine } from '../lab/model/node.ts';
import { ServerProcess } from '../server/server-process.ts';
import type { ServerSignal } from '../server/server-signal.ts';
import { MonitorProxy } from './monitor-proxy.ts';
import { NodeLog } from './node-log.ts';
import { identifyProcess } from './process-identity.ts';
import type { NodeExit, ServerSpec } from './protocol.ts';
import { removeRunFile, writeRunFile, type RunFile, type RunningServer } from './run-file.ts';

/** Time between SIGTERM and SIGKILL at shutdown. */
const END_GRACE_MS = 1_000;

type Owners = Pick<RunFile, 'brokerHost' | 'parent'>;

interface OwnedServersOptions {
  runFile: string;
  /** This process and the one that started it. */
  owners: Owners;
  onExit(exit: NodeExit): void;
  onLine(line: LogLine): void;
}

/** The servers that this process started, at most one for each node. Signals are sent only to these servers. */
export class OwnedServers {
  readonly #options: OwnedServersOptions;
  readonly #processes = new Map<string, ServerProcess>();
  readonly #running = new Map<string, RunningServer>();
  readonly #monitors = new Map<string, MonitorProxy>();
  readonly #logs = new Map<string, NodeLog>();
  #owners: Owners;
  #ending = false;

  constructor(options: OwnedServersOptions) {
    this.#options = options;
    this.#owners = options.owners;
    this.#writeRunFile();
  }

  /** Starts a server, and resolves as soon as its process exists. The caller must check whether the server is ready. */
  async spawn(spec: ServerSpec): Promise<{ pid: number }> {
    if (this.#ending) throw labError('broker-host-gone', { reason: 'it is ending' });
    if (this.#processes.has(spec.node)) {
      throw labError('node-wrong-state', { node: spec.node, action: 'start', state: 'running' });
    }
    const log = this.#logOf(spec);
    const monitor = await MonitorProxy.open(spec);
    const server = await ServerProcess.spawn({
      program: spec.program,
      args: ['-c', spec.configPath],
      cwd: spec.dir,
      onLine: (parsed, raw) => {
        monitor.noteLine(parsed.text);
        this.#options.onLine(log.add(parsed, raw));
      },
    }).catch((error: unknown) => {
      monitor.close();
      throw error;
    });
    this.#monitors.set(spec.node, monitor);
    this.#processes.set(spec.node, server);
    void this.#record(spec, server.pid);
    void server.exited.then((exit) => this.#ended({ node: spec.node, ...exit }));
    if (this.#ending) server.signal('kill');
    return { pid: server.pid };
  }

  /** @throws JetlabError `node-wrong-state` if the node has no process. */
  signal(node: string, how: ServerSignal): void {
    const server = this.#processes.get(node);
    if (!server) throw labError('node-wrong-state', { node, action: how, state: 'not running' });
    server.signal(how);
  }

  noteServerId(node: string, pid: number, serverId: string): void {
    const running = this.#running.get(node);
    if (running?.pid !== pid) return;
    running.serverId = serverId;
    running.monitorPort = this.#monitors.get(node)?.serverPort ?? running.monitorPort;
    this.#writeRunFile();
  }

  /**
   * Records the start times of this process and its parent in the run file. This is a separate step, because looking
   * them up is slow on some systems.
   */
  noteOwners(owners: Owners): void {
    this.#owners = owners;
    if (!this.#ending) this.#writeRunFile();
  }

  /** Returns the log lines of these nodes that are still in memory, sorted by time. */
  heldLines(nodes: ReadonlySet<string>): LogLine[] {
    const lines = [...this.#logs].flatMap(([node, log]) => (nodes.has(node) ? log.ring.items() : []));
    return lines.sort((a, b) => a.at - b.at || a.seq - b.seq);
  }

  /**
   * Stops every server with SIGCONT (in case it is paused), then SIGTERM, and SIGKILL a second later. Then deletes the
   * run file.
   */
  async endAll(): Promise<void> {
    this.#ending = true;
    const servers = [...this.#processes.values()];
    for (const server of servers) {
      if (process.platform !== 'win32') server.signal('cont');
      server.signal('term');
    }
    const force = setTimeout(() => servers.forEach((server) => server.signal('kill')), END_GRACE_MS);
    await Promise.all(servers.map((server) => server.exited));
    clearTimeout(force);
    for (const log of this.#logs.values()) log.close();
    removeRunFile(this.#options.runFile);
  }

  #ended(exit: NodeExit): void {
    this.#monitors.get(exit.node)?.close();
    this.#monitors.delete(exit.node);
    this.#processes.delete(exit.node);
    this.#running.delete(exit.node);
    if (!this.#ending) this.#writeRunFile();
    this.#options.onExit(exit);
  }

  /**
   * Records a server in the run file. Looking up the start time is slow on macOS and Windows, so the file is first
   * written without it. The pid is then on record even if Jetlab crashes during the look-up.
   */
  async #record(spec: ServerSpec, pid: number): Promise<void> {
    const running: RunningServer = {
      node: spec.node,
      pid,
      startTime: null,
      serverId: null,
      monitorPort: spec.ports.monitor,
      monitorPath: spec.monitorPath,
      program: spec.program,
      configPath: spec.configPath,
    };
    this.#running.set(spec.node, running);
    if (process.platform !== 'linux') this.#writeRunFile();
    const identity = await identifyProcess(pid);
    running.startTime = identity?.startTime ?? null;
    if (this.#running.get(spec.node) === running && !this.#ending) this.#writeRunFile();
  }

  #writeRunFile(): void {
    const servers = [...this.#running.values()];
    try {
      writeRunFile(this.#options.runFile, { version: 1, ...this.#owners, servers });
    } catch (error) {
      // A full disk is ignored: the run file is needed only after a crash, so failing to write it must not stop the
      // servers.
      if (!isDiskFull(error)) throw error;
    }
  }

  #logOf(spec: ServerSpec): NodeLog {
    const known = this.#logs.get(spec.node);
    if (known) return known;
    const log = new NodeLog(spec.node, spec.dir);
    this.#logs.set(spec.node, log);
    return log;
  }
}
