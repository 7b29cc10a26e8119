import { homedir } from 'node:os';
import { join } from 'node:path';
import { Emitter } from '#basics/emitter.ts';
import { commandError } from '#basics/errors/command-errors.ts';
import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import { connectionId } from '#basics/nats/connection-name.ts';
import type { Connection, ConnectionId } from '#basics/nats/connection.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import type { Destination, LoginHelp } from '#features/codegen/model/login/login-help.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { serve } from '#platform/rpc/serve.ts';
import { connection as connectionPart } from '../contract/connection.ts';
import { connectionError } from '../model/errors.ts';
import { SECRET_WORDS, type ConnectionDraft, type OwnConnection } from '../model/own-connection.ts';
import { parseAddresses } from './addresses.ts';
import { destinationOf } from './destination-of.ts';
import { examine } from './examine/examine.ts';
import { systemKeychain, type Keychain } from './keychain.ts';
import { describeContext, idOf, readLogin } from './login-of.ts';
import { listContexts, type ContextFields, type ContextFile } from './nats-contexts.ts';
import { describeOwn, fieldsOf, pastedConnection } from './own-login.ts';
import { isAllowed, scopeOf } from './permission.ts';
import { RegistryFile } from './registry-file.ts';
import type { Access } from './remote-target.ts';
import { Secrets } from './secrets.ts';

/** How often to reread the context files, which other programs can change. */
const READ_EVERY_MS = 3_000;
/** How long the test of a connection may take. */
const TEST_MS = 5_000;

/** An edge of the running lab. It has a JetStream of its own, so windows open it like other servers. */
export interface LabEdge {
  name: string;
  /** The URL of the port for applications. */
  url: string;
  /** The server's own address, which bypasses the proxy. */
  address: string;
  logins: { account: Login; system: Login };
}

/** Appended to the connection id of an edge, this suffix selects the edge's system account login. */
const SYSTEM = '@system';

/**
 * Lists and manages every connection to servers outside the lab's cluster: contexts of the `nats` CLI, connections made
 * in Jetlab, and the edges of the lab.
 */
export class ConnectionRegistry {
  readonly list: Cell<Connection[]>;
  readonly served;
  readonly #file: RegistryFile;
  readonly #secrets: Secrets;
  readonly #env: Record<string, string | undefined>;
  readonly #edges: () => readonly LabEdge[];
  readonly #accessListeners = new Emitter<[id: ConnectionId, what: 'login' | 'system']>();
  readonly #now: () => number;
  /** The connections whose present server is one of the lab. */
  readonly #toLab = new Set<ConnectionId>();
  #reading: NodeJS.Timeout | undefined;

  /**
   * @param options.dir the workspace folder. CLI commands that run without a host read the connections from the same
   * folder
   */
  constructor(options: {
    dir: string;
    env: Record<string, string | undefined>;
    keychain?: Keychain | undefined;
    edges?: () => readonly LabEdge[];
    now?: () => number;
  }) {
    this.#now = options.now ?? Date.now;
    this.#edges = options.edges ?? (() => []);
    this.#file = new RegistryFile(join(options.dir, 'connections.json'));
    this.#secrets = new Secrets(options.keychain ?? systemKeychain, options.dir);
    this.#env = options.env;
    this.#scopeOldPermissions();
    this.list = new Cell(this.#read(), { onWatched: (isWatched) => this.#watched(isWatched) });
    const {
      'site.state': _state,
      'site.account': _account,
      'site.servers': _servers,
      'site.help': _help,
      ...part
    } = connectionPart;
    this.served = serve(part, {
      'connection.list': () => this.list,
      'connection.setMayChange': ({ id, mayChange, confirm, forMs }) => {
        if (mayChange) requireConfirmed(confirm, this.find(id).label);
        this.setMayChange(id, mayChange, forMs);
      },
      'connection.setWatched': ({ id, isWatched }) => {
        this.find(id);
        this.#file.change([[id, { ...this.#file.read().get(id), isWatched }]]);
        this.list.set(this.#read());
      },
      'connection.setSystem': ({ id, system }) => {
        this.find(id);
        if (system !== null) this.find(system);
        this.#file.change([[id, { ...this.#file.read().get(id), system: system ?? undefined }]]);
        this.#notifyAccess(id, 'system');
      },
      'connection.examine': async ({ id }) => test(await this.accessTo(id)),
      'connection.form': async ({ id }) => ({
        own: id === null ? null : this.#own(id),
        hasSecret: id !== null && (await this.#secrets.read(id)) !== null,
        hasKeychain: await this.#secrets.hasKeychain(),
      }),
      'connection.readPasted': ({ text }) => {
        const { found, secret } = pastedConnection(text);
        return { found, hasSecret: secret !== null };
      },
      'connection.examineDraft': async (draft) => {
        const { own, secret } = await this.#settled(draft);
        return test(await readLogin(fieldsOf(own, secret)));
      },
      'connection.save': async (draft) => ({ id: await this.#save(draft) }),
      'connection.remove': async ({ id }) => {
        this.#own(id);
        this.#file.change([[id, null]]);
        await this.#secrets.remove(id);
        this.#notifyAccess(id);
      },
      'connection.giveSecret': ({ id, secret }) => this.giveSecret(id, secret),
    });
  }

  /** @throws JetlabError `connection-unknown` */
  find(id: ConnectionId): Connection {
    return known(
      id,
      this.#read().find((item) => item.id === id),
    );
  }

  /** @param forMs how long changes stay allowed; without it, until they are forbidden */
  setMayChange(id: ConnectionId, mayChange: boolean, forMs?: number): void {
    const fields = this.#fields().get(id);
    const allowedFor = mayChange && fields ? scopeOf(fields) : undefined;
    const mayChangeUntil = mayChange && forMs !== undefined ? this.#now() + forMs : undefined;
    this.#file.change([[id, { ...this.#file.read().get(id), mayChange, allowedFor, mayChangeUntil }]]);
    this.list.set(this.#read());
  }

  /** Records whether the server that a connection has reached is one of the lab. */
  noteServer(id: ConnectionId, isLab: boolean): void {
    if (isLab === this.#toLab.has(id)) return;
    if (isLab) this.#toLab.add(id);
    else this.#toLab.delete(id);
    this.list.set(this.#read());
  }

  /**
   * Reads a connection's current addresses and login from its files.
   *
   * @throws JetlabError `secret-needed`, or why the login cannot be read
   */
  async accessTo(id: ConnectionId): Promise<Access> {
    if (id.startsWith('edge/')) {
      const [name, account] = id.endsWith(SYSTEM)
        ? [id.slice(0, -SYSTEM.length), 'system' as const]
        : [id, 'account' as const];
      const edge = known(
        id,
        this.#edges().find((edge) => `edge/${edge.name}` === name),
      );
      return { addresses: [edge.address], login: edge.logins[account] };
    }
    if (id.startsWith('own/')) {
      const own = this.#own(id);
      const wanted = SECRET_WORDS[own.way];
      const secret = wanted === undefined ? null : await this.#secrets.read(id);
      if (wanted !== undefined && secret === null) {
        throw connectionError('secret-needed', { connection: own.name, secret: wanted });
      }
      return readLogin(fieldsOf(own, secret));
    }
    const { problem, fields } = known(
      id,
      this.#contexts().find((file) => idOf(file) === id),
    );
    if (problem !== null) throw connectionError('context-unreadable', { problem });
    return readLogin(fields);
  }

  /**
   * How a program connects to these servers.
   *
   * @param lab the login help of the lab, which also applies to its edges
   */
  helpFor(id: ConnectionId, lab: LoginHelp): Destination {
    if (id.startsWith('edge/')) {
      const [name] = id.slice('edge/'.length).split(SYSTEM);
      const edge = this.#edges().find((edge) => edge.name === name);
      return { servers: [known(id, edge).url], login: lab };
    }
    const to = destinationOf(known(id, this.#fields().get(id)));
    // A command names its servers beside its context, and would so drop a login that is part of the context's URL.
    const contextOf = (wanted: ConnectionId) =>
      this.#contexts().find((file) => idOf(file) === wanted && !file.fields.url?.includes('@'))?.name;
    const [context, system] = [contextOf(id), this.systemOf(id)];
    if (context === undefined) return to;
    return { ...to, context, ...(system !== null && { systemContext: contextOf(system) ?? null }) };
  }

  /**
   * Returns the connection that provides the system account login for the connection `id`. That is the user's choice,
   * or for an edge its own system login; otherwise `null`.
   */
  systemOf(id: ConnectionId): ConnectionId | null {
    return this.#file.read().get(id)?.system ?? (id.startsWith('edge/') ? `${id}${SYSTEM}` : null);
  }

  /**
   * Stores the secret of a connection made in Jetlab, in the keychain if there is one.
   *
   * @throws JetlabError `login-refused` if the servers do not accept it
   */
  async giveSecret(id: ConnectionId, secret: string): Promise<void> {
    const { works, servers } = await test(await readLogin(fieldsOf(this.#own(id), secret)));
    const refusal = servers.find(({ problem }) => problem?.code === 'login-refused')?.problem;
    if (!works && refusal) throw JetlabError.fromData(refusal as ErrorData);
    await this.#secrets.write(id, secret);
    this.#notifyAccess(id);
  }

  /**
   * Calls `notify` with `login` when a connection's addresses or login were changed in Jetlab, and with `system` when
   * another connection was chosen for its system account login.
   */
  onAccess(notify: (id: ConnectionId, what: 'login' | 'system') => void): () => void {
    return this.#accessListeners.on(notify);
  }

  #own(id: ConnectionId): OwnConnection {
    return known(id, this.#file.read().get(id)?.own);
  }

  async #save(draft: ConnectionDraft): Promise<ConnectionId> {
    const { replaces } = draft;
    if (replaces !== null) this.#own(replaces);
    const { own, secret } = await this.#settled(draft);
    // Read the login once before saving, to refuse a missing file or a mistyped seed.
    await readLogin(fieldsOf(own, secret));
    const id = connectionId('own', own.name);
    const entries = this.#file.read();
    const isTaken = [...entries.keys()].some((item) => item !== replaces && item.toLowerCase() === id.toLowerCase());
    if (isTaken) throw connectionError('connection-exists', { name: own.name });
    const before = replaces === null ? undefined : entries.get(replaces);
    const isSameUrl = before?.own?.url === own.url;
    // Another secret can be the login of another account. An edit never ends the choice to only read.
    const keepsPermission = before?.mayChange === false || (isSameUrl && draft.secret === null);
    const { mayChange, allowedFor, mayChangeUntil, system, isWatched } = before ?? {};
    const kept = {
      ...(keepsPermission && { mayChange, allowedFor, mayChangeUntil }),
      ...(isSameUrl && { system, isWatched }),
    };
    this.#file.change([...(replaces ? [[replaces, null] as [ConnectionId, null]] : []), [id, { ...kept, own }]]);
    if (replaces !== null && (replaces !== id || secret === null)) await this.#secrets.remove(replaces);
    if (secret !== null) await this.#secrets.write(id, secret);
    this.#notifyAccess(id);
    return id;
  }

  /** Separates the form's connection from its secret, so that no secret is written to the file. */
  async #settled({ own, secret, replaces }: ConnectionDraft): Promise<{ own: OwnConnection; secret: string | null }> {
    const { urls, user, password = '', token } = parseAddresses(own.url);
    const url = urls.join(', ');
    if (user !== undefined) return { own: { ...own, url, way: 'password', user }, secret: password };
    if (token !== undefined) return { own: { ...own, url, way: 'token' }, secret: token };
    const settled = { ...own, url };
    if (SECRET_WORDS[own.way] === undefined) return { own: settled, secret: null };
    if (secret !== null) {
      return { own: settled, secret: secret.from === 'typed' ? secret.text : pastedConnection(secret.text).secret };
    }
    const isSame = replaces !== null && this.#own(replaces).way === own.way;
    return { own: settled, secret: isSame ? await this.#secrets.read(replaces) : null };
  }

  #notifyAccess(id: ConnectionId, what: 'login' | 'system' = 'login'): void {
    this.list.set(this.#read());
    this.#accessListeners.emit(id, what);
  }

  #read(): Connection[] {
    const [entries, contexts] = [this.#file.read(), this.#contexts()];
    const fields = this.#fields(entries, contexts);
    const described = [
      ...[...entries].flatMap(([id, { own }]) => (own ? [describeOwn(id, own)] : [])),
      ...contexts.map(describeContext),
    ].map((item): Connection => {
      const entry = entries.get(item.id);
      if (isAllowed(entry, fields.get(item.id) ?? {}, this.#now()))
        return { ...item, mayChange: true, unlocked: { until: entry?.mayChangeUntil ?? null } };
      return this.#toLab.has(item.id) ? { ...item, isLab: true, mayChange: entry?.mayChange !== false } : item;
    });
    return [...this.#edges().map(describeEdge), ...described].map((item) =>
      entries.get(item.id)?.isWatched ? { ...item, isWatched: true } : item,
    );
  }

  /** The settings of each connection but the edges. A secret of one made in Jetlab is only a placeholder. */
  #fields(entries = this.#file.read(), contexts = this.#contexts()): Map<ConnectionId, ContextFields> {
    return new Map([
      ...[...entries].flatMap(([id, { own }]) =>
        own ? [[id, fieldsOf(own, SECRET_WORDS[own.way] ?? null)] as const] : [],
      ),
      ...contexts.map((file) => [idOf(file), file.fields] as const),
    ]);
  }

  /** A permission of Jetlab 0.1 does not say what it was given for. It holds for the connection as it is now. */
  #scopeOldPermissions(): void {
    const old = [...this.#file.read()].filter(([, { mayChange, allowedFor }]) => mayChange && allowedFor === undefined);
    if (old.length === 0) return;
    const fields = this.#fields();
    try {
      this.#file.change(old.map(([id, entry]) => [id, { ...entry, allowedFor: scopeOf(fields.get(id) ?? {}) }]));
    } catch {
      // On a full disk, these connections stay read-only until the next start.
    }
  }

  #contexts(): ContextFile[] {
    return listContexts(this.#env, this.#env['HOME'] || homedir());
  }

  #watched(isWatched: boolean): void {
    clearInterval(this.#reading);
    if (!isWatched) return;
    this.list.set(this.#read());
    this.#reading = setInterval(() => this.list.set(this.#read()), READ_EVERY_MS).unref();
  }
}

function describeEdge({ name, url }: LabEdge): Connection {
  return {
    id: `edge/${name}`,
    label: name,
    description: 'an edge of the lab, with a JetStream of its own',
    colour: null,
    urls: [url],
    login: 'none',
    isSelected: false,
    mayChange: true,
    problem: null,
  };
}

function known<T>(id: ConnectionId, found: T | undefined): T {
  if (found === undefined) throw commandError('connection-unknown', { id });
  return found;
}

function test({ addresses, login }: Access) {
  return examine(addresses, login, { withinMs: TEST_MS });
}
