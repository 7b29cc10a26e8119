import { join } from 'node:path';
import type { ConnectionId } from '#basics/nats/connection.ts';
import type { AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
import { labError } from '#broker/cluster/lab/model/errors.ts';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { usualReplicasOf } from '#broker/cluster/lab/model/topology.ts';
import { targetServices, type TargetExtension } from '#core/target-services.ts';
import { NO_LOGIN_HELP, type LoginHelp } from '#features/codegen/model/login/login-help.ts';
import { contract, type Contract, type Host, type InputOf } from '#features/contracts.ts';
import type { ReportingTarget } from '#features/health/service/alert-service.ts';
import { PUBLISH_TEMPLATES_KEY } from '#features/message/service/store-keys.ts';
import type { AccountEditor } from '#features/target/service/account-editor.ts';
import { AT_ONCE_FOR_COMMAND } from '#features/target/service/remote-poller.ts';
import type { OpenedTarget, Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { createHost } from '#platform/rpc/create-host.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { CoreEntries } from '#platform/workspace/entries.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import type { WorkspaceFiles } from '#platform/workspace/paths.ts';
import { linkedProject } from '#platform/workspace/project-folder.ts';
import { connection as connectionPart } from '../contract/connection.ts';
import { connectionError } from '../model/errors.ts';
import type { ConnectionRegistry } from './connection-registry.ts';
import { remoteContract } from './remote-contract.ts';
import { RemoteHistory } from './remote-history.ts';
import { RemoteTarget } from './remote-target.ts';
import { SystemView } from './system-view.ts';

const SERVERS = { 'site.servers': connectionPart['site.servers'], 'site.help': connectionPart['site.help'] };

interface RemoteTargetOptions {
  registry: ConnectionRegistry;
  store: TargetStore;
  journal: Journal;
  files: WorkspaceFiles;
  entries: CoreEntries;
  /** The lab as a target; `null` in a process without a lab. */
  lab: { target: Target; extras: { readonly present: AccountExtras }; login(): LoginHelp } | null;
  /** Whether a connection is to the lab of this workspace, by the id of the server that it has reached. */
  isLabServer(server: InputOf<'lab.hasServer'>): Promise<boolean>;
  /** Edits the mappings and users of the servers. Only for a process that serves one connection. */
  extras?: AccountEditor | undefined;
  /** The handlers that all targets share: settings, templates, connections. */
  shared: Partial<Served<Contract>>;
  extensions: readonly TargetExtension[];
  onBug(name: string, error: unknown): void;
}

interface Opened {
  target: RemoteTarget;
  served: Partial<Served<Contract>>;
  own: ReadonlySet<string>;
  close(): Promise<void>;
}

/** Creates a host for each connection that a window or a command uses, from the same services as the lab's host. */
export class RemoteTargets {
  readonly #options: RemoteTargetOptions;
  readonly #opened = new Map<ConnectionId, Opened>();
  /** The health status of each connection that has been opened. */
  readonly reporting = new Cell<readonly ReportingTarget[]>([]);

  constructor(options: RemoteTargetOptions) {
    this.#options = options;
  }

  /**
   * Stays connected to the servers that the user has marked as watched. Call it once, after all services are created.
   */
  holdWatched(): void {
    const { registry, onBug } = this.#options;
    const held = new Map<ConnectionId, () => void>();
    const follow = (): void => {
      const wanted = new Set(registry.list.value.flatMap(({ id, isWatched }) => (isWatched ? [id] : [])));
      for (const [id, release] of held) if (!wanted.has(id) && held.delete(id)) release();
      for (const id of wanted) {
        try {
          if (!held.has(id)) held.set(id, this.targetOf(id).hold());
        } catch (error) {
          onBug('connection.setWatched', error);
        }
      }
    };
    registry.list.tap(follow);
  }

  /** @throws JetlabError `connection-unknown` */
  hostFor(id: ConnectionId, actor: Actor): Host {
    const { target, served, own } = this.#opened.get(id) ?? this.#open(id);
    const { onBug } = this.#options;
    const host = createHost(remoteContract(target, served, { isCommandLine: actor === 'cli' }), {
      actor,
      onBug,
      admit: async (name) => {
        if (own.has(name)) await target.ready();
      },
    });
    const held = (stop: () => void): (() => void) => {
      const release = target.hold();
      return () => {
        stop();
        release();
      };
    };
    return {
      call: async (name, ...rest) => {
        if (own.has(name)) await this.#admit(target, contract[name].effect === 'write');
        return host.call(name, ...rest);
      },
      watch: (...what) => held(host.watch(...what)),
      follow: (...what) => held(host.follow(...what)),
    };
  }

  /** @throws JetlabError `connection-unknown` */
  targetOf(id: ConnectionId): RemoteTarget {
    return (this.#opened.get(id) ?? this.#open(id)).target;
  }

  /**
   * Connects to the servers of a connection, or to the lab if `id` is `null`.
   *
   * @throws JetlabError with the reason if they cannot be reached
   */
  async open(id: ConnectionId | null): Promise<OpenedTarget> {
    if (id === null) {
      const { lab, files } = this.#options;
      if (lab === null) throw labError('lab-not-running', { workspace: files.root });
      lab.target.requireRunning();
      return { target: lab.target, extras: lab.extras.present, release: () => undefined };
    }
    const target = this.targetOf(id);
    const release = target.hold();
    try {
      await target.ready();
      return { target, extras: null, release };
    } catch (error) {
      release();
      throw error;
    }
  }

  /**
   * Connects to the servers of a connection, and resolves when they respond.
   *
   * @throws JetlabError with the reason if they cannot be reached
   */
  async ready(id: ConnectionId): Promise<void> {
    await this.targetOf(id).ready();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#opened.values()].map((item) => item.close()));
  }

  /** @throws JetlabError `connection-unknown`, `read-only` */
  async #admit(target: RemoteTarget, writes: boolean): Promise<void> {
    const { registry } = this.#options;
    const { id } = target.state.value.connection;
    const connection = registry.find(id);
    await target.isNow(connection);
    if (!writes || connection.mayChange) return;
    // Servers that cannot be reached are not the lab.
    await target.ready().catch(() => undefined);
    await this.#identify(target);
    if (registry.find(id).mayChange) return;
    const name = id.startsWith('context/') ? connection.label : `own/${connection.label}`;
    throw connectionError('read-only', { connection: connection.label, name });
  }

  /** Finds out whether the connection is to the lab. That can change with each reconnect. */
  async #identify(target: RemoteTarget): Promise<void> {
    const { serverId } = target;
    const { id, urls } = target.state.value.connection;
    const isLab = serverId !== null && (await this.#options.isLabServer({ id: serverId, urls }));
    if (serverId === target.serverId) this.#options.registry.noteServer(id, isLab);
  }

  #open(id: ConnectionId): Opened {
    const { registry, store, files, entries, shared, extensions } = this.#options;
    const forCommand = this.#options.lab === null ? { atOnce: AT_ONCE_FOR_COMMAND } : {};
    const target = new RemoteTarget(registry.find(id), () => registry.accessTo(id), forCommand);
    if (linkedProject(files.root) !== null) target.state.set({ ...target.state.value, workspace: files.root });
    const ends = new AsyncDisposableStack();
    const dir = join(files.root, 'sites', id);
    const history = ends.use(
      new RemoteHistory(
        { target, file: join(dir, 'history.db'), onTrouble: (error) => this.#options.onBug('history', error) },
        this.#options.lab !== null,
      ),
    );
    const services = targetServices(
      {
        target,
        extensions,
        entries,
        extras: this.#options.extras ?? null,
        log: null,
        past: {
          changes: async (range) =>
            history.exists ? history.served['history.changes'].handler(range, { actor: 'app' }) : null,
          events: async () => [],
        },
        clientUrls: () => [],
        open: (other) => this.open(other),
        store: new TargetMemory(store),
        journal: this.#options.journal.on(registry.find(id).label),
        files: { ...files, root: dir, snapshots: join(dir, 'snapshots'), backups: join(dir, 'backups') },
      },
      ends,
    );
    const system = new SystemView({
      target,
      system: () => {
        const other = registry.systemOf(id);
        return other === null ? null : { id: other, access: () => registry.accessTo(other) };
      },
    });
    target.insight = system;
    let identified: string | null = null;
    const unsubscribes = [
      target.state.tap(() => {
        if (target.serverId === identified) return;
        identified = target.serverId;
        registry.noteServer(id, false);
        // A command asks only before a change.
        if (this.#options.lab !== null) void this.#identify(target);
      }),
      registry.list.subscribe((list) => {
        const now = list.find((item) => item.id === id);
        if (now !== undefined) void target.isNow(now);
      }),
      registry.onAccess((changed, what) => {
        if (changed === id && what === 'login') void target.reconnect();
        if (changed === id || changed === registry.systemOf(id)) void system.changed();
      }),
    ];
    const opened: Opened = {
      target,
      served: {
        ...services.served,
        ...history.served,
        ...shared,
        ...serve(SERVERS, {
          'site.servers': () => system.servers,
          'site.help': () => ({
            ...registry.helpFor(id, this.#options.lab?.login() ?? NO_LOGIN_HELP),
            replicas: usualReplicasOf(target.state.value, { nodes: [] }),
          }),
        }),
      },
      own: new Set(Object.keys(services.served)),
      close: async () => {
        this.#opened.delete(id);
        unsubscribes.forEach((leave) => leave());
        await system.reset();
        await target.close();
        target.watch.close();
        await ends.disposeAsync();
      },
    };
    this.#opened.set(id, opened);
    const report = services.served['health.report'].handler(null);
    this.reporting.set([...this.reporting.value, { id, report }]);
    return opened;
  }
}

/**
 * The store in which services keep their data about remote servers. Templates are saved in the lab's store, because all
 * targets share the same templates. All other values are kept in memory only.
 */
class TargetMemory implements TargetStore {
  readonly #lab: TargetStore;
  readonly #values = new Map<string, unknown>();

  constructor(lab: TargetStore) {
    this.#lab = lab;
  }

  read: TargetStore['read'] = (key) =>
    key.name === PUBLISH_TEMPLATES_KEY.name ? this.#lab.read(key) : ((this.#values.get(key.name) as never) ?? null);

  write: TargetStore['write'] = (key, value) => {
    if (key.name === PUBLISH_TEMPLATES_KEY.name) this.#lab.write(key, value);
    else this.#values.set(key.name, value);
  };
}
